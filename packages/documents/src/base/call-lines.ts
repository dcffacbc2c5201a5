/** The unfinished calls on one key, and how they pass their turn on. */
import { nextRank } from './schema-scope.ts';

/** Consecutive reads run together. So do the calls that go to the queue of their key, which keeps their order. */
export type CallKind = 'read' | 'queued read' | 'queued write' | 'write';

type PhaseKind = 'reads' | 'queued' | 'alone';

const PHASES: Record<CallKind, PhaseKind> = {
  read: 'reads',
  'queued read': 'queued',
  'queued write': 'queued',
  write: 'alone',
};

/** Consecutive calls on one key that may run together. */
interface Phase {
  readonly kind: PhaseKind;
  readonly line: Line;
  /** Those that have not ended, the oldest first. */
  readonly calls: Set<Call>;
  /** Those that wait for it to become the first. */
  readonly waiting: Call[];
  next: Phase | undefined;
}

export class Line {
  readonly name: string;
  first: Phase | undefined;
  last: Phase | undefined;
  writes = 0;

  constructor(name: string) {
    this.name = name;
  }

  enter(call: Call): void {
    const kind = PHASES[call.kind];
    let phase = this.first && this.last;
    if (phase?.kind !== kind || kind === 'alone') {
      const added: Phase = { kind, line: this, calls: new Set(), waiting: [], next: undefined };
      if (phase === undefined) this.first = added;
      else phase.next = added;
      this.last = phase = added;
    }
    phase.calls.add(call);
    if (isWrite(call.kind)) this.writes += 1;
    call.phases.push(phase);
    if (phase === this.first) return;
    call.blockers += 1;
    phase.waiting.push(call);
  }

  /** Adds the calls whose turn has come to `next`. */
  leave(call: Call, phase: Phase, next: Call[]): void {
    phase.calls.delete(call);
    if (isWrite(call.kind)) this.writes -= 1;
    while (this.first?.calls.size === 0) this.first = this.first.next;
    for (const waiting of this.first?.waiting.splice(0) ?? []) next.push(waiting);
  }

  /** The last phase's calls below `rank` that a call of this kind must follow. Earlier phases end before them. */
  olderThan(rank: number, kind: CallKind): Call[] {
    let found: Call[] = [];
    for (let phase = this.first; phase !== undefined; phase = phase.next) {
      const older: Call[] = [];
      for (const call of phase.calls) {
        if (call.rank >= rank) return older.length > 0 ? older : found;
        if (isWrite(kind) || isWrite(call.kind)) older.push(call);
      }
      if (older.length > 0) found = older;
    }
    return found;
  }
}

export class Call {
  readonly rank: number = nextRank();
  readonly kind: CallKind;
  readonly phases: Phase[] = [];
  /** How many things it is waiting for. */
  blockers = 0;
  /** Set while it waits. It gets the error of the last call before it. */
  begin: ((failure: unknown) => void) | undefined;
  /** Set if a call outside its lines waits for it. */
  end: PromiseWithResolvers<void> | undefined;

  constructor(kind: CallKind) {
    this.kind = kind;
  }
}

/** Undefined if there are none. */
export function whenEnded(calls: readonly Call[]): Promise<unknown> | undefined {
  if (calls.length === 0) return undefined;
  return Promise.all(calls.map((call) => (call.end ??= Promise.withResolvers()).promise));
}

/** The calls that may begin. One that ends at once adds to them, so that a long line needs no deep stack. */
const ready: [call: Call, failure: unknown][] = [];

export function unblock(calls: readonly Call[], failure: unknown): void {
  const isNested = ready.length > 0;
  for (const call of calls) if ((call.blockers -= 1) === 0) ready.push([call, failure]);
  if (isNested) return;
  for (const [call, before] of ready) call.begin?.(before);
  ready.length = 0;
}

function isWrite(kind: CallKind): boolean {
  return kind === 'write' || kind === 'queued write';
}
