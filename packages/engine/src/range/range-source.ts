/** The entries that ranges read: those of a store, without expired ones. */
import type {
  CollectedEntries,
  EntryParts,
  KeyRange,
  KeyReads,
  StoredEntry,
  StoredHead,
} from '@htkv/storage';

/** What an iteration reads from. */
export interface RangeSource {
  collect(range: KeyRange, reverse: boolean, limit: number, wanted: EntryParts): CollectedEntries;
  /** Brings the ordered index closer to being complete, and returns whether it is. */
  advanceOrder(): boolean;
  /** Whether an expiry time has passed. */
  readonly hasExpired: (expiresAt: number) => boolean;
  /** Throws once nothing may be returned any more. */
  requireOpen(): void;
  /** The entry of the key if it is present now. */
  liveEntry(key: Uint8Array): StoredEntry | undefined;
  /** As {@link liveEntry}, with an empty value. */
  liveHead(key: Uint8Array): StoredEntry | undefined;
}

/** Functions of the engine that the store does not have. */
interface EngineState {
  /** Throws unless the engine is open. */
  readonly requireOpen: () => void;
  /** Whether an expiry time has passed. */
  readonly hasExpired: (expiresAt: number) => boolean;
}

const NO_VALUE = new Uint8Array();

export function rangeSourceOf(store: KeyReads, { requireOpen, hasExpired }: EngineState): RangeSource {
  const isLive = ({ deleted, expiresAt }: StoredHead): boolean =>
    !deleted && (expiresAt === undefined || !hasExpired(expiresAt));
  return {
    collect: (range, reverse, limit, wanted) => {
      requireOpen();
      return store.collectEntries(range, reverse, limit, wanted);
    },
    advanceOrder: () => {
      requireOpen();
      return store.advanceOrder();
    },
    requireOpen,
    hasExpired,
    liveEntry: (key) => {
      const entry = store.read(key);
      return entry !== undefined && isLive(entry) ? entry : undefined;
    },
    liveHead: (key) => {
      const head = store.head(key);
      return head !== undefined && isLive(head) ? { ...head, value: NO_VALUE } : undefined;
    },
  };
}
