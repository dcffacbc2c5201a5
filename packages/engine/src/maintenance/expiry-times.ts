/** A store that was opened from a checkpoint has to read its log for the expiry times. Long work does that first, in slices. */
import type { LogStore } from '@htkv/storage/internal';
import { Slices, type SliceClock } from '@htkv/store/internal';

/** No promise if the first slice suffices. It ends early if the store is closed. */
export function learnExpiryTimes(store: LogStore, time: SliceClock): Promise<void> | undefined {
  const slices = new Slices(time);
  const learn = (): Promise<void> | undefined => {
    while (!store.hasEnded && store.compactor.learnExpiryTimes())
      if (slices.isOver) return slices.pause().then(learn);
    return undefined;
  };
  return learn();
}
