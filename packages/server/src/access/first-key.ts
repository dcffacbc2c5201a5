/**
 * Notices the first API key of a cluster, even if another node creates it. Otherwise a node with `trustsLocal` that received no
 * request while the key existed would still give its own machine full access after the key is revoked.
 */
import { isDeepStrictEqual } from 'node:util';

import type { SingleNodeEngine } from '@htkv/engine';
import { AUTH_KEYS, ResumingWatch } from '@htkv/store/internal';
import type { FastifyBaseLogger } from 'fastify';

import type { AccessControl } from './access-control.ts';

const text = new TextDecoder();

/** Closes `access` when an API key is written after the position `since`. Returns a function that stops watching. */
export function closeAtFirstKey(
  replica: SingleNodeEngine,
  access: AccessControl,
  since: number,
  log: Pick<FastifyBaseLogger, 'warn'>,
): () => void {
  const seen = userVersions(replica);
  const close = (): void => {
    access.close();
    watch.stop();
  };
  const watch = new ResumingWatch(
    replica,
    { prefix: AUTH_KEYS.prefix, since },
    {
      onChange: ({ type, key, version }) => {
        const name = text.decode(key);
        if (name.startsWith(AUTH_KEYS.apiKeys)) close();
        else if (type === 'delete') seen.delete(name);
        else if (isUserRecord(name)) seen.set(name, version);
      },
      onGap: async () => {
        if (await access.hasKeys()) return close();
        // Creating a key rewrites its owner's record. That is the only trace of a key that was also revoked in the gap.
        if (isDeepStrictEqual(seen, userVersions(replica))) return;
        log.warn(
          'requests now need a token, because user accounts changed while this node was out of sync with ' +
            'the cluster, and an API key may have been created. ' +
            'Create a key with htkv-server init --another-key, or restart with --trust-local',
        );
        close();
      },
    },
  );
  return () => watch.stop();
}

/** Includes the secret, which shows that there was a user even after that user is deleted. */
function isUserRecord(key: string): boolean {
  return key.startsWith(AUTH_KEYS.users) || key === AUTH_KEYS.secret;
}

function userVersions(replica: SingleNodeEngine): Map<string, number> {
  const ranges = [{ prefix: AUTH_KEYS.users }, { gte: AUTH_KEYS.secret, lte: AUTH_KEYS.secret }];
  const versions = ranges.flatMap((range) => replica.versions(range).toArray());
  return new Map(versions.map(([key, version]) => [text.decode(key), version]));
}
