# An idle pod with the volume of htkv-0, in which to run htkvctl while the nodes are stopped.
# See "Restore" in docs/operate/kubernetes.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: htkv-restore
spec:
  serviceName: htkv-restore
  replicas: 0
  selector:
    matchLabels: { app: htkv-restore }
  template:
    metadata:
      labels: { app: htkv-restore }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: htkv
          image: htkv-server
          command: [sh, -c, 'trap "exit 0" TERM; sleep infinity & wait']
          envFrom:
            - secretRef: { name: htkv-bucket, optional: true }
          env:
            - { name: HTKV_MASTER_KEY, valueFrom: { secretKeyRef: { name: htkv, key: master-key } } }
            - name: HTKV_OLD_MASTER_KEY
              valueFrom: { secretKeyRef: { name: htkv, key: old-master-key, optional: true } }
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: temporary, mountPath: /tmp }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: data-htkv-0 } }
        - { name: temporary, emptyDir: {} }
