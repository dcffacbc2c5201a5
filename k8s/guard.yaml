# Tells Kubernetes what only the cluster knows. This pod is ready while no member is absent and no value lacks a copy. It counts in the
# disruption budget of the nodes, so otherwise no ready node is evicted, and the nodes themselves stay in their Service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: htkv-guard
spec:
  replicas: 1
  selector:
    matchLabels: { app: htkv-guard }
  template:
    metadata:
      labels: { app: htkv-guard }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: guard
          image: htkv-server
          command: [node, --eval]
          args:
            - |
              process.on('SIGTERM', () => process.exit());
              require('node:http').createServer(async (_request, response) => {
                const health = await fetch('http://htkv:8080/health', { signal: AbortSignal.timeout(4000) })
                  .then((reply) => reply.json())
                  .catch(() => ({}));
                const isWhole = health.status && !health.membersAbsent && !health.copiesMissing;
                response.writeHead(isWhole ? 200 : 503).end();
              }).listen(8080);
          readinessProbe:
            httpGet: { path: /, port: 8080 }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1
            successThreshold: 3
          resources:
            requests: { cpu: 10m, memory: 128Mi }
            limits: { memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
