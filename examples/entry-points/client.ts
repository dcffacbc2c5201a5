export * from '@htkv/client';
