export * from '@htkv/namespaces';
