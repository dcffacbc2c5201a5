/**
 * Opens a tier where `@aws-sdk/client-s3` is not installed, and prints the code of the error. Whatever else of the package is used
 * must not need it.
 */
import { registerHooks } from 'node:module';

registerHooks({
  resolve: (specifier, context, next) => {
    if (specifier !== '@aws-sdk/client-s3') return next(specifier, context);
    throw Object.assign(new Error(`no ${specifier}`), { code: 'ERR_MODULE_NOT_FOUND' });
  },
});
const { openS3 } = await import('../../src/s3/s3-objects.ts');
const credentials = { accessKeyId: 'id', secretAccessKey: 'secret' };
await openS3(
  { endpoint: 'https://s3.example', region: 'r', bucket: 'b', credentials },
  { readTimeoutMs: 1, writeTimeoutMs: 1 },
).catch((error: unknown) => {
  process.stdout.write((error as { code: string }).code);
});
