# openssl rand -hex 32 > master.key
# docker compose run --rm htkv init --master-key-file /run/secrets/master_key
# docker compose up -d
services:
  htkv:
    build:
      context: ../../..
      dockerfile: apps/htkv-server/deploy/Dockerfile
    command: --master-key-file /run/secrets/master_key
    # For continuous backup and the cold tier; taken from the shell, if it has them. docs/reference/configuration.md lists more.
    environment:
      - BACKUP_URL
      - BACKUP_INTERVAL
      - BACKUP_KEEP
      - BACKUP_PRUNE
      - BACKUP_RESTORE
      - S3_BUCKET
      - S3_ENDPOINT
      - S3_REGION
      - S3_PREFIX
      - S3_CREDENTIALS
      - S3_ADDRESSING
      - S3_CONDITIONAL_WRITES
      - S3_KMS_KEY_ID
      - AWS_ACCESS_KEY_ID
      - AWS_SECRET_ACCESS_KEY
      - AWS_SESSION_TOKEN
    ports: ['127.0.0.1:8080:8080']
    volumes: ['data:/data']
    secrets: [master_key]
    read_only: true
    restart: unless-stopped
volumes:
  data:
secrets:
  master_key:
    file: ./master.key
