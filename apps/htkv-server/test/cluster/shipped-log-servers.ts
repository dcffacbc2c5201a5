/** Three log servers with `k8s/nats.conf`, which the compose file uses too. Only addresses and the directory are changed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freePorts } from '@htkv/development/free-ports';
import { NATS_SERVER } from '@htkv/development/nats-servers';
import { onTestFinished } from 'vitest';

import { freshDirectory } from '../program.ts';

/** NATS would take it for a number without the quotes that the manifests add. */
export const CREDENTIALS = { CLUSTER_USER: 'htkv', CLUSTER_PASSWORD: '1e5' };

/** Resolves with their URLs, perhaps before they listen. */
export async function startShippedLogServers(): Promise<string[]> {
  const directory = freshDirectory();
  const shipped = readFileSync(join(import.meta.dirname, '../../../../k8s/nats.conf'), 'utf8');
  const ports = await freePorts(6);
  const [forClients, forRoutes] = [ports.slice(0, 3), ports.slice(3)];
  const routes = forRoutes.map((port, index) => [`ROUTE_${index}`, `"nats://route:r@127.0.0.1:${port}"`]);
  return forClients.map((port, index) => {
    const file = join(directory, `${index}.conf`);
    const config = shipped
      .replace('port: 4222\nhttp_port: 8222', `listen: "127.0.0.1:${port}"`)
      .replace('port: 6222', `listen: "127.0.0.1:${forRoutes[index]}"`)
      .replace('/data', JSON.stringify(join(directory, String(index))));
    if (/port: \d/.test(config)) throw new Error('expected no port on all addresses');
    writeFileSync(file, config);
    const env = { SERVER_NAME: `log-${index}`, LOG_PASSWORD: '"1e5"', ROUTE_PASSWORD: '"r"' };
    const server = spawn(NATS_SERVER!, ['--config', file], {
      env: { ...env, ...Object.fromEntries(routes) },
      stdio: 'ignore',
    });
    onTestFinished(async () => void (server.kill('SIGKILL') && (await once(server, 'exit'))));
    return `nats://127.0.0.1:${port}`;
  });
}
