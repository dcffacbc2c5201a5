/**
 * A database adapter for Better Auth, on a database in any location. Copy this file into your project.
 *
 *     const db = await open('./data');
 *     const auth = betterAuth({ database: htkvAdapter(db) });
 *
 * Each model is a collection, with an index for each field that is unique, indexed or a reference. New indexes are built
 * when the program starts, so there are no migrations. After removing such a field, call `dropIndex` on its collection.
 */
import type { BetterAuthOptions } from '@better-auth/core';
import type { DBFieldAttribute } from '@better-auth/core/db';
import {
  createAdapterFactory,
  type AdapterFactoryCustomizeAdapterCreator,
  type CleanedWhere,
  type DBAdapter,
  type JoinConfig,
} from '@better-auth/core/db/adapter';
import type { Database, DatabaseTransaction } from 'hightower-kv';

type Id = string | number;
type Term = Id | boolean | Date;
type Row = { readonly id: Id } & Readonly<Record<string, unknown>>;
type Where = readonly CleanedWhere[];
type Fields = Readonly<Record<string, DBFieldAttribute>>;
type Table = Awaited<ReturnType<typeof openTable>>;
/** A collection, or the same in a transaction. */
type Rows = Table | ReturnType<Table['in']>;

/** The names of its collections start with `name`. */
export function htkvAdapter(db: Database, name = 'auth'): (options: BetterAuthOptions) => DBAdapter {
  return (options) => {
    const tables = new Tables(db, name);
    const adapterIn = (tx: DatabaseTransaction | undefined): DBAdapter =>
      createAdapterFactory({
        config: {
          adapterId: 'htkv',
          supportsJSON: true,
          supportsArrays: true,
          // The body runs again after a conflict. As with SQL, hooks may use the adapter outside the transaction.
          transaction:
            tx === undefined && ((body) => db.transaction((own) => own.outside(() => body(adapterIn(own))))),
        },
        adapter: methodsIn(db, tables, tx),
      })(options);
    return adapterIn(undefined);
  };
}

function methodsIn(
  db: Database,
  tables: Tables,
  tx: DatabaseTransaction | undefined,
): AdapterFactoryCustomizeAdapterCreator {
  return ({ schema, getDefaultModelName, getFieldName }) => {
    const tableOf = (model: string): Promise<Table> =>
      tables.of(model, schema[getDefaultModelName(model)]!.fields);
    const rowsOf = async (model: string): Promise<Rows> =>
      tx ? (await tableOf(model)).in(tx) : tableOf(model);

    /** Replaces the matching rows in one transaction, and returns the new ones. */
    const change = (
      model: string,
      where: Where,
      limit: number,
      changesOf: (row: Row) => object,
    ): Promise<Row[]> =>
      atomically(model, async (rows) => {
        const found = await find(rows, where, limit);
        const changed = found.map((row) => ({ ...row, ...changesOf(row) }));
        await Promise.all(
          found.filter(({ id }, at) => id !== changed[at]!.id).map(({ id }) => rows.delete(id)),
        );
        await rows.putMany(changed);
        return changed;
      });

    /** Deletes the matching rows in one transaction, and returns them. */
    const take = (model: string, where: Where, limit: number): Promise<Row[]> =>
      atomically(model, async (rows) => {
        const found = await find(rows, where, limit);
        await Promise.all(found.map(({ id }) => rows.delete(id)));
        return found;
      });

    const atomically = async (model: string, body: (rows: Rows) => Promise<Row[]>): Promise<Row[]> => {
      const table = await tableOf(model);
      return tx ? body(table.in(tx)) : db.transaction((own) => body(table.in(own)));
    };

    const remove = async (model: string, where: Where): Promise<number> => {
      const rows = await rowsOf(model);
      const { by, terms, filter } = planOf(rows, where);
      if (by === 'id') return (await take(model, where, Infinity)).length;
      // Unlike a transaction, `clear` has no limit on the number of rows.
      if (by === undefined) return rows.clear({ filter });
      const counts = await Promise.all(terms.map((eq) => by.clear({ eq, filter })));
      return counts.reduce((sum, count) => sum + count, 0);
    };

    /** The selected fields of a row, with the rows that are joined to it. */
    const resultOf = async (
      model: string,
      row: Row,
      select: string[] = [],
      join: JoinConfig = {},
    ): Promise<object> => {
      const names = select.map((field) => getFieldName({ model, field }));
      const result = Object.entries(row).filter(([name]) => names.length === 0 || names.includes(name));
      for (const [other, { on, relation, limit = 100 }] of Object.entries(join)) {
        const related = await find(await rowsOf(other), [equals(on.to, row[on.from] as Term)], limit);
        result.push([other, relation === 'one-to-one' ? (related[0] ?? null) : related]);
      }
      return Object.fromEntries(result);
    };

    // Better Auth's caller chooses the type of each result, hence `as never`.
    return {
      async create({ model, data }) {
        const row = { ...data, id: (data['id'] as Id | undefined) ?? (await tables.nextId(model)) };
        await (await rowsOf(model)).add(row);
        return row;
      },
      async findOne({ model, modelKey = model, where, select, join }) {
        const [row] = await find(await rowsOf(model), where, 1);
        return row === undefined ? null : ((await resultOf(modelKey, row, select, join)) as never);
      },
      async findMany({ model, modelKey = model, where = [], limit, offset = 0, sortBy, select, join }) {
        const rows = await find(await rowsOf(model), where, sortBy ? Infinity : offset + limit);
        if (sortBy) {
          const field = getFieldName({ model: modelKey, field: sortBy.field });
          rows.sort((a, b) => compare(a[field], b[field]) * (sortBy.direction === 'asc' ? 1 : -1));
        }
        const page = rows.slice(offset, offset + limit);
        return (await Promise.all(page.map((row) => resultOf(modelKey, row, select, join)))) as never;
      },
      async count({ model, where = [] }) {
        const rows = await rowsOf(model);
        const { by, filter } = planOf(rows, where);
        if (by !== undefined) return (await find(rows, where, Infinity)).length;
        return rows.count(where.length === 0 ? {} : { filter });
      },
      async update({ model, where, update }) {
        const [row = null] = where.length === 0 ? [] : await change(model, where, 1, () => update as object);
        return row as never;
      },
      async updateMany({ model, where, update }) {
        return (await change(model, where, Infinity, () => update)).length;
      },
      async incrementOne({ model, where, increment, set }) {
        const sumsOf = (row: Row) =>
          Object.entries(increment).map(([field, by]) => [field, Number(row[field] ?? 0) + by]);
        const [row = null] = await change(model, where, 1, (old) => ({
          ...Object.fromEntries(sumsOf(old)),
          ...set,
        }));
        return row as never;
      },
      async consumeOne({ model, where }) {
        const [row = null] = await take(model, where, 1);
        return row as never;
      },
      async delete({ model, where }) {
        if (where.length > 0) await remove(model, where);
      },
      deleteMany: ({ model, where }) => remove(model, where),
    };
  };
}

/** Opens each collection on its first use. */
class Tables {
  readonly #db: Database;
  readonly #name: string;
  readonly #open = new Map<string, Table>();

  constructor(db: Database, name: string) {
    this.#db = db;
    this.#name = name;
  }

  async of(model: string, fields: Fields): Promise<Table> {
    const table = this.#open.get(model) ?? (await openTable(this.#db, `${this.#name}.${model}`, fields));
    this.#open.set(model, table);
    return table;
  }

  /** For `generateId: 'serial'`. As with an SQL sequence, a transaction that fails leaves a gap. */
  async nextId(model: string): Promise<number> {
    const sequences = await this.#db.collection<{ last: number }>(`${this.#name}:sequences`);
    const { last } = await sequences.update(model, (old) => ({ last: old.last + 1 }), {
      initial: { last: 0 },
    });
    return last;
  }
}

function openTable(db: Database, name: string, fields: Fields) {
  const indexes = Object.entries(fields)
    .filter(([, { unique, index, references }]) => unique || index || references)
    .map(([field, { fieldName = field, unique = false }]) => {
      const of = (row: Row): Term | undefined => row[fieldName] as Term | undefined;
      return [fieldName, { of, unique }] as const;
    });
  return db.collection(name, { key: (row: Row) => row.id, indexes: Object.fromEntries(indexes) });
}

async function find(rows: Rows, where: Where, limit: number): Promise<Row[]> {
  const { by, terms, filter } = planOf(rows, where);
  if (by === undefined) return rows.values({ filter, limit }).toArray();
  const found =
    by === 'id'
      ? (await rows.getMany(terms as Id[])).filter((row): row is Row => row !== undefined && filter(row))
      : await Promise.all(terms.map((eq) => by.values({ eq, filter, limit }).toArray()));
  return found.flat().slice(0, limit);
}

interface Plan {
  /** The id or an index, where every match has one of `terms`. Undefined if all rows must be read. */
  readonly by: 'id' | Rows['by'][string] | undefined;
  readonly terms: readonly Term[];
  readonly filter: (row: Row) => boolean;
}

function planOf(rows: Rows, where: Where): Plan {
  const all = where.filter(({ connector }) => connector !== 'OR');
  const any = where.filter(({ connector }) => connector === 'OR');
  const exact = all.filter(
    ({ operator, mode, value }) =>
      (operator === 'eq' || operator === 'in') && mode !== 'insensitive' && value !== null,
  );
  const indexes = new Map(Object.entries(rows.by));
  const best = exact.find(({ field }) => field === 'id') ?? exact.find(({ field }) => indexes.has(field));
  return {
    by: best && (best.field === 'id' ? 'id' : indexes.get(best.field)),
    terms: [...new Set([best?.value ?? []].flat())],
    filter: (row) =>
      all.every((clause) => holds(row, clause)) &&
      (any.length === 0 || any.some((clause) => holds(row, clause))),
  };
}

function equals(field: string, value: Term): CleanedWhere {
  return { field, value, operator: 'eq', connector: 'AND', mode: 'sensitive' };
}

function holds(row: Row, { field, operator = 'eq', value, mode }: CleanedWhere): boolean {
  const comparable = (given: unknown): unknown => {
    if (given instanceof Date) return given.getTime();
    return mode === 'insensitive' && typeof given === 'string' ? given.toLowerCase() : (given ?? null);
  };
  const [left, right] = [comparable(row[field]), comparable(value)];
  const isListed = (): boolean => [value].flat().some((item) => comparable(item) === left);
  const tests: Record<NonNullable<CleanedWhere['operator']>, () => boolean> = {
    eq: () => left === right,
    ne: () => left !== right,
    in: isListed,
    not_in: () => !isListed(),
    lt: () => left !== null && compare(left, right) < 0,
    lte: () => left !== null && compare(left, right) <= 0,
    gt: () => left !== null && compare(left, right) > 0,
    gte: () => left !== null && compare(left, right) >= 0,
    contains: () => typeof left === 'string' && left.includes(right as string),
    starts_with: () => typeof left === 'string' && left.startsWith(right as string),
    ends_with: () => typeof left === 'string' && left.endsWith(right as string),
  };
  return tests[operator]();
}

/** Absent values come first. */
function compare(left: unknown, right: unknown): number {
  const [a, b] = [left ?? null, right ?? null] as [Term | null, Term | null];
  if (a === null || b === null) return Number(b === null) - Number(a === null);
  return Number(a > b) - Number(a < b);
}
