# Three log servers and three nodes, at the ports 8081 to 8083 of this machine. In this folder:
#   for name in HTKV_MASTER_KEY LOG_PASSWORD ROUTE_PASSWORD; do echo "$name=$(openssl rand -hex 32)"; done > .env
#   docker compose up -d
#   docker compose exec node-1 node dist/htkv-server.js init
name: htkv-cluster

x-log: &log
  image: nats:2.15.3-alpine
  entrypoint: [sh, /etc/nats/start-log.sh]
  command: --config /etc/nats/nats.conf
  configs:
    - { source: nats, target: /etc/nats/nats.conf }
    - { source: start, target: /etc/nats/start-log.sh }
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
  CLUSTER_CREATE: from-data
  CLUSTER_USER: htkv
  CLUSTER_PASSWORD: ${LOG_PASSWORD:?}
  HTKV_MASTER_KEY: ${HTKV_MASTER_KEY:?}
  HTKV_OLD_MASTER_KEY: ${HTKV_OLD_MASTER_KEY:-}
  # Continuous backup and cold tier: passed on from the shell or .env, if set. See docs/reference/configuration.md.
  AWS_ACCESS_KEY_ID:
  AWS_SECRET_ACCESS_KEY:
  AWS_SESSION_TOKEN:
  BACKUP_INTERVAL:
  BACKUP_KEEP:
  BACKUP_PRUNE:
  BACKUP_RESTORE:
  BACKUP_URL:
  DISK_MAX_SIZE_GB:
  DISK_MIGRATION_AGE_HOURS:
  S3_ADDRESSING:
  S3_BUCKET:
  S3_CONDITIONAL_WRITES:
  S3_CREDENTIALS:
  S3_ENCRYPTION:
  S3_ENDPOINT:
  S3_KMS_KEY_ID:
  S3_PREFIX:
  S3_REGION:
  TIER_CACHE_SIZE:
  TIER_ERASE_WITHIN:
  TIER_INTERVAL:
  TIER_KEEP:
  TIER_KEEP_GARBAGE:
  TIER_NAMESPACES:
  TIER_OBJECT_SIZE:
  TIER_READ_TIMEOUT:
  TIER_RETURN_AT_READ:
  TIER_VALUE_MIN:
  TIER_WRITE_TIMEOUT:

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
  start:
    file: ../../../../k8s/start-log.sh

volumes:
  log-1:
  log-2:
  log-3:
  node-1:
  node-2:
  node-3:
