/** Proves that the member list has the lowest protocol among the members, that new records wait for it, and that a node below it stops. */
import type { ClusterOptions, ClusterStore } from '@htkv/cluster';
import { commitCommand } from '@htkv/store/internal';
import { encodeCommand } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';
import { expect, test } from 'vitest';

import { encodeEntry } from '../src/log/entry.ts';
import { decodeJson, encodeJson } from '../src/log/json-message.ts';
import type { Log } from '../src/log/log.ts';
import { PROTOCOL } from '../src/peers/protocol.ts';
import { EMPTY_BATCH } from '../src/replica/replica.ts';
import { decodeForm, MEMBERS, setRecord } from '../src/replica/system-records.ts';
import { simulate, type SimulatedCluster } from './simulation/simulated-cluster.ts';

const IN_DEFAULT_MODE = [
  { type: 'set', key: 'a', value: '', ifAbsent: true },
  { type: 'set', key: 'b', value: '', version: 1_000 },
] as const;

/** Changes the number in the reports of a node. */
function reporting(
  cluster: SimulatedCluster,
  name: string,
  protocol: number | undefined,
): Partial<ClusterOptions> {
  const servers = cluster.host(name).log;
  const connect = async (...names: [string, string]): Promise<Log> => {
    const log = await servers.connect(...names);
    const serve: Log['serve'] = (subject, respond) =>
      log.serve(subject, async (request) => {
        const response = await respond(request);
        return subject === 'roll' ? encodeJson({ ...(decodeJson(response) as object), protocol }) : response;
      });
    return { ...log, serve };
  };
  return { log: { connect } };
}

/** Replaces the member list with one that has no number. */
async function logFirstList({ log }: SimulatedCluster, nodes: readonly string[]): Promise<void> {
  const connection = await log.connect('htkv', 'writer');
  connection.bind((await connection.state())!.id);
  const list = encodeCommand(commitCommand([setRecord(MEMBERS, { nodes, retired: [] })], {}));
  for (const [index, batch] of [EMPTY_BATCH, list].entries()) {
    const commits = [{ batch, requestId: undefined }];
    await connection.append(encodeEntry({ node: 'writer', epoch: 1, serial: index + 1, commits }), 1_000);
  }
  connection.close();
}

function listOf({ replica }: ClusterStore): Uint8Array {
  return replica.system('cluster').get(MEMBERS)!;
}

test('a new cluster has the protocol of its first member at once', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    expect(await a.commit(IN_DEFAULT_MODE)).toMatchObject({ applied: true });
  }));

test('the number rises when every member has reported a higher one, and new records wait for that', () =>
  simulate(async (cluster) => {
    const old = await cluster.open('old', reporting(cluster, 'old', undefined));
    await logFirstList(cluster, ['old']);
    const a = await cluster.open('a');
    const expectFirst = async (): Promise<void> => {
      await cluster.time.sleep(5_000);
      expect(decodeJson(firstForm(listOf(a), 'the list'))).toMatchObject({ nodes: ['a', 'old'] });
      await expect(a.commit(IN_DEFAULT_MODE)).rejects.toMatchObject({ code: 'ENGINE_UNSUPPORTED' });
      expect(await a.count()).toBe(0);
    };
    await expectFirst();
    await old.close();
    await expectFirst();

    await cluster.open('old');
    await cluster.time.sleep(5_000);
    expect(await a.commit(IN_DEFAULT_MODE)).toMatchObject({ applied: true });
    expect(decodeForm(listOf(a), 3)).toMatchObject({ protocol: PROTOCOL });
    // As a node of the first protocol reads it.
    expect(() => decodeForm(listOf(a), 2)).toThrow(
      expect.objectContaining({ code: 'STATE_RECORD_UNSUPPORTED' }),
    );
  }));

test('a node below the number stops, and cannot start or join', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a', reporting(cluster, 'a', PROTOCOL + 1));
    const refusal = {
      code: 'CLUSTER_OUTDATED_NODE',
      message: expect.stringContaining('upgrade this node') as string,
    };
    expect(await a.ended).toMatchObject(refusal);
    await a.close();
    for (const name of ['a', 'b']) await expect(cluster.open(name)).rejects.toMatchObject(refusal);
  }));
