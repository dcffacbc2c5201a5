export * from '@htkv/auth';
