# The nodes, which hold the data and serve HTTP. Their number is in kustomization.yaml.
apiVersion: v1
kind: Service
metadata:
  name: htkv
spec:
  selector: { app: htkv }
  ports: [{ name: http, port: 8080 }]
---
# Reaches each node, also one that is not ready: for its health checks while the log is down.
apiVersion: v1
kind: Service
metadata:
  name: htkv-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: htkv }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: htkv
spec:
  serviceName: htkv-nodes
  # With OrderedReady, an empty first pod would wait for ever to copy the replica of a later one.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: { app: htkv }
  template:
    metadata:
      labels: { app: htkv }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # The image says `USER node`, and the kubelet checks only numbers.
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: htkv }
      containers:
        - name: htkv
          image: htkv-server
          envFrom:
            - configMapRef: { name: htkv }
            # The variables of a cold tier and of a continuous backup, if there are any.
            - secretRef: { name: htkv-bucket, optional: true }
          env:
            - { name: CLUSTER_NODE, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: CLUSTER_PASSWORD, valueFrom: { secretKeyRef: { name: htkv, key: log-password } } }
            - { name: HTKV_MASTER_KEY, valueFrom: { secretKeyRef: { name: htkv, key: master-key } } }
            # Only while the master key is being replaced.
            - name: HTKV_OLD_MASTER_KEY
              valueFrom: { secretKeyRef: { name: htkv, key: old-master-key, optional: true } }
            - { name: DATA_DIR, value: /data/store }
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
          # Answers from the first second on, however long the node takes to copy a replica.
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            timeoutSeconds: 5
            failureThreshold: 12
          lifecycle:
            # Serves until the Service has stopped sending requests.
            preStop: { sleep: { seconds: 5 } }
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
        # For the temporary replica of `init`.
        - { name: temporary, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 100Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: htkv
spec:
  maxUnavailable: 1
  # Otherwise a guard that is not ready would hold up the drain that has made it so. This also applies to the nodes:
  # one that is not ready is evicted at once.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchExpressions: [{ key: app, operator: In, values: [htkv, htkv-guard] }]
