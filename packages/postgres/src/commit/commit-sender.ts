/**
 * Sends the commits of a store in order, one group at a time. A group has a token, under which the database keeps its reply, so
 * sending it again after a lost connection applies it once.
 */
import { randomBytes } from 'node:crypto';

import { errorCode, type CodedError } from '@htkv/state';
import type { Commit } from '@htkv/store';
import { CommitGroups, realTime, type WaitingCommit, type RemoteClock } from '@htkv/store/internal';

import { isInSpan, numbersOf, type Parameter, type Row, type StoredKey } from '../base/wire.ts';
import { unreachable } from '../connection/failures.ts';
import type { Routines } from '../connection/routines.ts';
import { TOO_LATE } from '../schema/terms.ts';
import type { CommitPlan } from './commit-plan.ts';
import { GroupItems } from './group-items.ts';

export interface SenderContext {
  readonly routines: Routines;
  readonly clock: RemoteClock;
  /** Set while a commit must not be sent yet. Never rejects. */
  readonly barrier: Promise<unknown> | undefined;
  /** Makes a call that sets the clock. */
  readClock(): Promise<unknown>;
  onFlushed(sequence: number, isTidyDue: boolean): void;
}

interface Call {
  readonly plan: CommitPlan;
  readonly calledAt: number;
}

type Waiting = WaitingCommit<Call, Commit<number>>;

/** A group as it is sent, again and again. */
interface Request {
  readonly members: readonly Waiting[];
  readonly items: GroupItems;
  readonly values: readonly Parameter[];
}

/** Other processes wait while a group is applied. */
const GROUP_COMMITS_MAX = 512;
const GROUP_BYTES_MAX = 1_048_576;

export class CommitSender {
  readonly #context: SenderContext;
  readonly #groups = new CommitGroups<Call, Commit<number>>({
    commitsMax: GROUP_COMMITS_MAX,
    bytesMax: GROUP_BYTES_MAX,
    inFlightMax: 1,
    bytesOf: ({ plan }) => plan.bytes,
    send: async (group) => {
      for (const part of partsOf(group)) await this.#send(part);
    },
  });
  /** The tokens of one sender are consecutive, so their index grows at few places. */
  readonly #tokenPrefix = randomBytes(10);
  #groupCount = 0;
  /** Set from a group that has timed out until the next reply. */
  #outage: { readonly since: number; readonly cause: unknown } | undefined;

  constructor(context: SenderContext) {
    this.#context = context;
  }

  commit(plan: CommitPlan): Promise<Commit<number>> {
    return this.#groups.add({ plan, calledAt: realTime.now() });
  }

  /** Each commit has its own timeout, which counts from its call, but not while it waits behind groups that succeed. */
  async #send(group: readonly Waiting[]): Promise<void> {
    const { routines, barrier } = this.#context;
    const since = this.#outage?.since ?? realTime.now();
    const deadlineOf = ({ commit }: Waiting): number =>
      Math.max(commit.calledAt, since) + routines.database.timeoutMs;
    const withTimeLeft = (all: readonly Waiting[], error: unknown): Waiting[] => {
      const now = realTime.now();
      for (const each of all) if (deadlineOf(each) <= now) each.reject(error);
      return all.filter((each) => deadlineOf(each) > now);
    };
    if (barrier !== undefined) await barrier;
    let waiting = this.#outage === undefined ? group : withTimeLeft(group, unreachable(this.#outage.cause));
    // A request that may have been applied is repeated as it is. Any other is made again without those who have left.
    let unclear: Request | undefined;
    while (waiting.length > 0) {
      const request = unclear ?? this.#requestOf(waiting);
      const isLong = request.members[0]!.commit.plan.bytes > GROUP_BYTES_MAX;
      const terms = {
        isCommit: true,
        isLong,
        deadline: deadlineOf(waiting[0]!),
        mayBeApplied: unclear !== undefined,
      };
      const sentAt = realTime.now();
      try {
        return this.#settle(request, (await routines.call('commit', request.values, terms))[0]!, sentAt);
      } catch (error) {
        const { cause, details } = error as CodedError;
        const code = errorCode(error);
        if (code === 'POSTGRES_REFUSED' && details['state'] === TOO_LATE) {
          // This machine was suspended, or the clock of the database has jumped.
          await this.#context.readClock();
        } else if (
          realTime.now() >= terms.deadline &&
          /^CLIENT_(?:UNREACHABLE|COMMIT_UNKNOWN)$/.test(code!)
        ) {
          this.#outage = { since, cause };
          if (code === 'CLIENT_COMMIT_UNKNOWN') unclear = request;
          waiting = withTimeLeft(waiting, error);
        } else {
          for (const { reject } of waiting) reject(error);
          return;
        }
      }
    }
  }

  #requestOf(members: readonly Waiting[]): Request {
    const items = new GroupItems(members.map(({ commit }) => commit.plan));
    const token = Buffer.concat([this.#tokenPrefix], 16);
    token.writeUIntBE((this.#groupCount += 1), 10, 6);
    return { members, items, values: [token, this.#context.clock.earliest(), ...items.forCommit()] };
  }

  #settle({ members, items }: Request, reply: Row, sentAt: number): void {
    const [time, sequence, outcomes, versions, isTidyDue] = reply;
    this.#outage = undefined;
    this.#context.clock.observe(Number(time), sentAt);
    const results = items.results(numbersOf(outcomes), numbersOf(versions), Number(sequence));
    for (const [index, { resolve }] of members.entries()) resolve(results[index]!);
    this.#context.onFlushed(Number(sequence), isTidyDue === 't');
  }
}

/** The database checks a range in the state before the group, so a commit cannot follow one that writes to its range. */
function partsOf(group: readonly Waiting[]): (readonly Waiting[])[] {
  if (group.every(({ commit }) => commit.plan.ranges.length === 0)) return [group];
  const parts: Waiting[][] = [[]];
  let written: StoredKey[] = [];
  for (const waiting of group) {
    const { ranges, commands } = waiting.commit.plan;
    if (ranges.some(({ span }) => written.some((key) => isInSpan(key, span)))) {
      parts.push([]);
      written = [];
    }
    parts.at(-1)!.push(waiting);
    for (const { key } of commands) written.push(key);
  }
  return parts;
}
