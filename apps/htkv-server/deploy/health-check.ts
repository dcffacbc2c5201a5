/** The health check of the image: exits with 0 if the server that this environment describes is healthy, and else with 1. */
import * as http from 'node:http';
import * as https from 'node:https';

const { HTTP_HOST = '', HTTP_PORT, TLS_CERT_FILE } = process.env;
const host =
  { '': '127.0.0.1', '*': '127.0.0.1', '0.0.0.0': '127.0.0.1', '::': '::1' }[HTTP_HOST] ?? HTTP_HOST;
// The certificate is for the public name of the server, and the request has no secret.
const options = { host, port: HTTP_PORT || 8080, path: '/health', agent: false, rejectUnauthorized: false };

(TLS_CERT_FILE ? https : http)
  .get(options, (response) => {
    process.exitCode = response.statusCode === 200 ? 0 : 1;
    response.pipe(process.stdout);
  })
  .on('error', (error) => {
    process.exitCode = 1;
    process.stderr.write(`${error.message}\n`);
  });
