# Three log servers and three nodes, at the ports 8081 to 8083 of this machine. In this folder:
#   for name in HTKV_MASTER_KEY LOG_PASSWORD ROUTE_PASSWORD; do echo "$name=$(openssl rand -hex 32)"; done > .env
#   docker compose up -d
#   docker compose exec node-1 node dist/htkv-server.js init
name: htkv-cluster

x-log: &log
  image: nats:2.15.3-alpine
  command: --config /etc/nats/nats.conf
  configs: [{ source: nats, target: /etc/nats/nats.conf }]
  read_only: true
  restart: unless-stopped

# NATS parses the value of a variable as configuration: unquoted, a password like 1e5 would be a number.
x-log-environment: &log-environment
  LOG_PASSWORD: '"${LOG_PASSWORD:?}"'
  ROUTE_PASSWORD: '"${ROUTE_PASSWORD:?}"'
  ROUTE_0: '"nats://route:${ROUTE_PASSWORD}@log-1:6222"'
  ROUTE_1: '"nats://route:${ROUTE_PASSWORD}@log-2:6222"'
  ROUTE_2: '"nats://route:${ROUTE_PASSWORD}@log-3:6222"'

x-node: &node
  build:
    context: ../../../..
    dockerfile: apps/htkv-server/deploy/Dockerfile
  # For the temporary replica of `init`.
  tmpfs: /tmp
  read_only: true
  # A node that cannot continue exits, and repairs itself when it starts.
  restart: unless-stopped

x-node-environment: &node-environment
  CLUSTER_SERVERS: nats://log-1:4222,nats://log-2:4222,nats://log-3:4222
  CLUSTER_USER: htkv
  CLUSTER_PASSWORD: ${LOG_PASSWORD:?}
  HTKV_MASTER_KEY: ${HTKV_MASTER_KEY:?}
  HTKV_OLD_MASTER_KEY: ${HTKV_OLD_MASTER_KEY:-}

services:
  log-1:
    <<: *log
    environment: { <<: *log-environment, SERVER_NAME: log-1 }
    volumes: ['log-1:/data']
  log-2:
    <<: *log
    environment: { <<: *log-environment, SERVER_NAME: log-2 }
    volumes: ['log-2:/data']
  log-3:
    <<: *log
    environment: { <<: *log-environment, SERVER_NAME: log-3 }
    volumes: ['log-3:/data']
  node-1:
    <<: *node
    environment: { <<: *node-environment, CLUSTER_NODE: node-1 }
    ports: ['127.0.0.1:8081:8080']
    volumes: ['node-1:/data']
  node-2:
    <<: *node
    environment: { <<: *node-environment, CLUSTER_NODE: node-2 }
    ports: ['127.0.0.1:8082:8080']
    volumes: ['node-2:/data']
  node-3:
    <<: *node
    environment: { <<: *node-environment, CLUSTER_NODE: node-3 }
    ports: ['127.0.0.1:8083:8080']
    volumes: ['node-3:/data']

configs:
  nats:
    file: ../../../../k8s/nats.conf

volumes:
  log-1:
  log-2:
  log-3:
  node-1:
  node-2:
  node-3:
