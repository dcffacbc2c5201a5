export * from '@htkv/replication';
