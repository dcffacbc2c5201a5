/** A backup of a tiered store only has pointers, so a restored store is whole only if their objects are still in the bucket. */
import { errorCode, type SingleNodeEngine } from '@htkv/engine';

import { withBucket, type Bucket } from '../arguments/bucket.ts';
import type { CommandContext } from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { say } from '../context/say.ts';
import { folderAt } from '../context/store-folder.ts';
import { printDamages, type Damage } from '../terminal/lost-keys.ts';

/** Prints the missing objects, and returns the number of damages; undefined if the check could not run. */
export async function checkRestoredObjects(
  context: CommandContext,
  target: string | SingleNodeEngine,
  values: number | 'some',
  bucket: Bucket | undefined,
): Promise<number | undefined> {
  const summary = `${values} of the values are in object storage`;
  const notChecked = async (reason: string): Promise<undefined> => {
    await say(context, `${summary}, and were NOT checked: ${reason}; check them with htkvctl tier verify`);
  };
  if (bucket === undefined) return notChecked('the bucket or its credentials are not set');
  const verify = (engine: SingleNodeEngine): Promise<readonly Damage[]> =>
    withBucket(engine, bucket, async ({ tier }) => (await tier.verify({ quick: true })).damages);
  const damages: Damage[] = [];
  try {
    if (typeof target !== 'string') damages.push(...(await verify(target)));
    else
      for (const dataDir of folderAt(target)?.stores ?? [target])
        damages.push(...(await readStore(dataDir, verify)));
  } catch (error) {
    // The store is restored all the same, which matters most while the bucket is down.
    if (errorCode(error)?.startsWith('TIERING_') !== true) throw error;
    return notChecked(`${(error as Error).message} (${errorCode(error)})`);
  }
  await printDamages(context.stderr, damages);
  if (damages.length === 0) await say(context, `${summary}, and all their objects are there`);
  return damages.length;
}
