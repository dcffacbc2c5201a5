/**
 * A shop in three collections: no e-mail address twice, no sale without stock, and a customer's orders page by page.
 *
 *     node examples/shop.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { collection } from '@htkv/documents';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { z } from 'zod';

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-shop-'));
const store = await SingleNodeEngine.open({ dataDir });

const customers = await collection(store, 'customers', {
  schema: z.object({ email: z.email() }),
  indexes: { email: { of: (customer) => customer.email.toLowerCase(), unique: true } },
});
const products = await collection(store, 'products', {
  schema: z.object({ sku: z.string(), stock: z.int().min(0), tags: z.array(z.string()).default([]) }),
  key: (product) => product.sku,
  indexes: { tag: { each: (product) => product.tags } },
});
const orders = await collection(store, 'orders', {
  schema: z.object({ customer: z.string(), sku: z.string(), placed: z.date() }),
  indexes: { customer: (order) => [order.customer, order.placed], placed: (order) => order.placed },
});

/** The id of the customer with this address, who may be new. */
async function signUp(email: string): Promise<string> {
  try {
    return await customers.add({ email });
  } catch (error) {
    const known = customers.keyOf(error);
    if (errorCode(error) !== 'DOCUMENTS_NOT_UNIQUE' || known === undefined) throw error;
    return known;
  }
}

/** The order and the new stock are written together, or neither is. */
async function buy(customer: string, sku: string, day: string): Promise<void> {
  try {
    await orders.transaction(async (tx) => {
      await products.in(tx).update(sku, (product) => ({ ...product, stock: product.stock - 1 }));
      await tx.add({ customer, sku, placed: new Date(day) });
    });
  } catch (error) {
    if (errorCode(error) !== 'DOCUMENTS_INVALID') throw error;
    console.log(`${sku} is sold out`);
  }
}

await products.putMany([
  { sku: 'tea', stock: 3, tags: ['drink', 'hot'] },
  { sku: 'mug', stock: 5 },
]);
const ada = await signUp('ada@example.com');
console.log(`the same customer: ${ada === (await signUp('Ada@example.com'))}`);
for (const day of ['2026-01-05', '2026-02-01', '2026-02-01', '2026-02-02']) await buy(ada, 'tea', day);

let cursor: string | undefined;
do {
  const page = await orders.by.customer.page({ prefix: [ada], reverse: true, limit: 2, cursor });
  console.log(page.items.map((order) => `${order.sku} on ${order.placed.toDateString()}`));
  cursor = page.cursor;
} while (cursor !== undefined);

console.log(`since February: ${await orders.by.placed.count({ gte: new Date('2026-02-01') })}`);
console.log('drinks:', await products.by.tag.keys({ eq: 'drink' }).toArray());

await store.close();
console.log(`The store is in ${dataDir}`);
