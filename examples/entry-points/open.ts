export * from '@htkv/open';
