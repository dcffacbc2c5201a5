/** The bucket of the second release's checks, behind a server that also lists its objects. `env` has the variables that name it. */
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';

import { serveBucket } from '../../5900646/lib/bucket.mjs';

export async function serveListedBucket() {
  const bucket = await serveBucket();
  const server = createServer((request, response) => {
    const { searchParams: query } = new URL(request.url, bucket.url);
    if (!query.has('list-type')) {
      const { method, headers, url: path } = request;
      return request.pipe(forward(bucket.url, { method, headers, path }, (given) => given.pipe(response.writeHead(given.statusCode))));
    }
    const keys = Array.from(bucket.objects.keys(), (path) => path.slice('/cold/'.length)).filter((key) => key.startsWith(query.get('prefix') ?? '') && key > (query.get('start-after') ?? ''));
    const items = keys.sort().map((key) => `<Contents><Key>${key}</Key><Size>${bucket.objects.get(`/cold/${key}`).length}</Size></Contents>`);
    return response.end(`<ListBucketResult>${items.join('')}</ListBucketResult>`);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { address, port } = server.address();
  const [url, credentials] = [`http://${address}:${port}`, { AWS_ACCESS_KEY_ID: 'me', AWS_SECRET_ACCESS_KEY: 'secret' }];
  return { url, credentials, env: { S3_ENDPOINT: url, S3_BUCKET: 'cold', S3_PREFIX: 'app/', ...credentials } };
}
