/** What the owner of a store needs in order to keep track of its damage. Any thread may use it without the writer lock. */
import { errorCode, type CodedError } from '@htkv/base';

import { isDamage } from '../base/failure.ts';
import type { IndexContext } from '../index/index-context.ts';
import { damageOf, type Damage } from '../segment/checked-file.ts';
import { StoreCheck, type CheckState } from './online-check.ts';
import { ScrubFile } from './scrub-file.ts';

export type ResumableCheck = StoreCheck & { readonly state: CheckState };

export class StoreChecks {
  readonly #context: IndexContext;
  readonly scrubFile: ScrubFile;
  /** Gets the errors with which this thread fails to read a record or a value. It must not read the store. */
  onFailure: ((error: unknown, during: 'read' | 'compaction') => void) | undefined;
  /** Gets the first record of each segment that ranges omit, in a store that tolerates damage. No call fails over those. */
  onOmitted: ((error: CodedError) => void) | undefined;

  constructor(context: IndexContext) {
    this.#context = context;
    this.scrubFile = new ScrubFile(context);
    context.reader.onFailure = (error) => this.onFailure?.(error, 'read');
    context.walk.onOmitted = (error) => this.onOmitted?.(error);
  }

  /** Begins a check that reports each damage as it finds it, or resumes one, also of an earlier process. */
  begin(onFound: (damage: Damage) => void, resumed?: CheckState): ResumableCheck {
    return new StoreCheck(this.#context).continuing(onFound, resumed);
  }

  /** The damage that an error shows: wrong bytes, or bytes that the device cannot read. */
  damageIn(error: unknown): Damage | undefined {
    if (!isDamage(error)) return undefined;
    const isUnreadable = error.code === 'STORAGE_IO';
    const damage = damageOf(error, this.#context.directory);
    return isUnreadable ? { ...damage, actual: 'an unreadable file: EIO' } : damage;
  }

  /** Whether the file exists, or is a segment of the log and so has to. */
  hasFile(path: string): boolean {
    const { fileSystem, segments } = this.#context;
    if (segments.list().some((segment) => segment.path === path)) return true;
    try {
      fileSystem.open(path, 'read').close();
      return true;
    } catch (error) {
      return errorCode(error) !== 'ENOENT';
    }
  }

  get oldestSegment(): { readonly segmentId: number; readonly createdAt: number } | undefined {
    return this.#context.segments.list()[0];
  }
}
