# (umask 077; openssl rand -hex 32 > master.key)
# sudo chown 1000 master.key    # on Linux: the image runs as user 1000, and Compose keeps the owner of the file
# docker compose run --rm htkv init --master-key-file /run/secrets/master_key
# docker compose up -d
services:
  htkv:
    build:
      context: ../../..
      dockerfile: apps/htkv-server/deploy/Dockerfile
    command: --master-key-file /run/secrets/master_key
    # Continuous backup and cold tier: passed on from the shell or .env, if set. See docs/reference/configuration.md.
    environment:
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
