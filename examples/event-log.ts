/**
 * An event log, and a view of it that is kept up to date: it notes how far it has read, so it goes on there after a restart, and
 * counts no event twice.
 *
 *     node examples/event-log.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';

interface Payment {
  readonly account: string;
  readonly cents: number;
}

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-events-'));
let engine = await SingleNodeEngine.open({ dataDir });
const decoder = new TextDecoder();

/** Numbers and events are one step: a reader never finds event 8 before event 7, and then passes 7. */
async function append(...payments: readonly Payment[]): Promise<void> {
  await engine.transaction((tx) => {
    const count = Number(tx.getString('events') ?? 0);
    for (const [index, payment] of payments.entries()) {
      tx.put(`event:${String(count + index).padStart(12, '0')}`, JSON.stringify(payment));
    }
    tx.put('events', String(count + payments.length));
  });
}

/** Adds the new events to the balances. Balances and position change together, so a crash cannot part them. */
async function catchUp(): Promise<number> {
  const position = engine.getString('view:position');
  const events = engine.entries({ prefix: 'event:', gt: position }).toArray();
  const last = events.at(-1)?.[0];
  if (last === undefined) return 0;
  await engine.transaction((tx) => {
    for (const [, event] of events) {
      const { account, cents } = JSON.parse(decoder.decode(event)) as Payment;
      const balance = Number(tx.getString(`view:balance:${account}`) ?? 0);
      tx.put(`view:balance:${account}`, String(balance + cents));
    }
    tx.put('view:position', last);
  });
  return events.length;
}

await append({ account: 'ada', cents: 7000 }, { account: 'grace', cents: 3000 });
console.log(`new events: ${await catchUp()}`);
await append({ account: 'ada', cents: -2500 });

await engine.close();
engine = await SingleNodeEngine.open({ dataDir });
console.log(`new events after a restart: ${await catchUp()}, and then: ${await catchUp()}`);
for (const [key, balance] of engine.entries({ prefix: 'view:balance:' })) {
  console.log(`${decoder.decode(key)} => ${decoder.decode(balance)}`);
}

await engine.close();
console.log(`The store is in ${dataDir}`);
