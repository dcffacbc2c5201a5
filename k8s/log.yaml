# Three NATS servers, which order the commits.
apiVersion: v1
kind: Service
metadata:
  name: htkv-log
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: htkv-log }
  ports:
    - { name: client, port: 4222 }
    - { name: route, port: 6222 }
---
# Never scale this one: its pods are the voters of the log.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: htkv-log
spec:
  serviceName: htkv-log
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: htkv-log }
  template:
    metadata:
      labels: { app: htkv-log }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          # With fewer than three machines, a pod stays pending instead of sharing one.
          minDomains: 3
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: htkv-log }
      containers:
        - name: nats
          image: nats
          command: [sh, /etc/nats/start-log.sh]
          args: [--config, /etc/nats/nats.conf, --pid, /data/nats.pid]
          env:
            - { name: SERVER_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: LOG, valueFrom: { secretKeyRef: { name: htkv, key: log-password } } }
            - { name: ROUTE, valueFrom: { secretKeyRef: { name: htkv, key: route-password } } }
            # NATS parses the value of a variable as configuration: unquoted, a password like 1e5 would be a number.
            - { name: LOG_PASSWORD, value: '"$(LOG)"' }
            - { name: ROUTE_PASSWORD, value: '"$(ROUTE)"' }
            - { name: ROUTE_0, value: '"nats://route:$(ROUTE)@htkv-log-0.htkv-log:6222"' }
            - { name: ROUTE_1, value: '"nats://route:$(ROUTE)@htkv-log-1.htkv-log:6222"' }
            - { name: ROUTE_2, value: '"nats://route:$(ROUTE)@htkv-log-2.htkv-log:6222"' }
            - { name: GOMEMLIMIT, value: 800MiB }
          # Ready means that its copy of the log is current. A rolling update waits for the pods that it has replaced, but not for others.
          readinessProbe:
            httpGet: { path: /healthz, port: 8222 }
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet: { path: '/healthz?js-enabled-only=true', port: 8222 }
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # Lame duck mode transfers leadership, which spares the nodes an election.
            preStop:
              exec: { command: [nats-server, --signal, ldm=/data/nats.pid] }
          resources:
            requests: { cpu: 250m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/nats }
            - { name: data, mountPath: /data }
      volumes:
        - { name: config, configMap: { name: htkv-log } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: htkv-log
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: htkv-log }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: htkv-log
spec:
  podSelector:
    matchLabels: { app: htkv-log }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: htkv } } }]
      ports: [{ port: 4222 }]
    - from: [{ podSelector: { matchLabels: { app: htkv-log } } }]
      ports: [{ port: 6222 }]
