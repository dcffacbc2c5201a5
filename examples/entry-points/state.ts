export * from '@htkv/state';
