/** The routines of one store's schema. Keys, values and the names in them are always parameters. */
import type { Parameter, Row } from '../base/wire.ts';
import { checkedSchema } from '../schema/schema-sql.ts';
import type { CallTerms, Database } from './database.ts';

/** A procedure is listed with the number of its results, for each of which a call passes null. */
const RESULTS_OF_PROCEDURES = { commit: 5, await: 1, settle: 2, tidy: 1 };

/** Each also exists for a past state, whose position and time are then its last arguments. */
export type StateRoutine = 'get' | 'page' | 'keys' | 'count';

export type Routine =
  | keyof typeof RESULTS_OF_PROCEDURES
  | StateRoutine
  | `past_${StateRoutine}`
  | ('links' | 'state' | 'check' | 'changes' | 'stats');

export class Routines {
  readonly database: Database;
  readonly schema: string;
  readonly #texts = new Map<Routine, string>();

  constructor(database: Database, schema: string) {
    this.database = database;
    this.schema = checkedSchema(schema);
  }

  /** `values` are the arguments after `store`. */
  call(routine: Routine, values: readonly Parameter[], terms?: CallTerms): Promise<readonly Row[]> {
    const all = [this.schema, ...values];
    return this.database.call(this.#texts.get(routine) ?? this.#write(routine, all.length), all, terms);
  }

  #write(routine: Routine, count: number): string {
    const results = (RESULTS_OF_PROCEDURES as Partial<Record<Routine, number>>)[routine];
    const list = Array.from({ length: count + (results ?? 0) }, (_, at) =>
      at < count ? `$${at + 1}` : 'null',
    );
    const text = `${results === undefined ? 'select * from' : 'call'} "${this.schema}".htkv_${routine}(${list.join(', ')})`;
    this.#texts.set(routine, text);
    return text;
  }
}
