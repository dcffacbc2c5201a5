# The manifests of k8s/ for a trial on one small machine. Its loss takes all copies of the data.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../../../k8s]
patches:
  - target: { kind: StatefulSet, name: htkv|htkv-log }
    patch: |
      - { op: remove, path: /spec/template/spec/topologySpreadConstraints }
      - { op: replace, path: /spec/template/spec/containers/0/resources/requests, value: { cpu: 50m, memory: 128Mi } }
