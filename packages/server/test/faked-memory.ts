/** A container's memory limit for one test, in which the test decides what there is room for. */
import { processMemory } from '@htkv/storage/internal';
import { onTestFinished, vi } from 'vitest';

type Purpose = Parameters<typeof processMemory.hasRoomFor>[0];

export interface FakedMemory {
  refused: readonly Purpose[];
  roomBytes: number;
}

/** Call it before a store is opened, which makes the account read the limit. */
export function fakedMemory(bytes: number = 512 * 2 ** 20): FakedMemory {
  const memory: FakedMemory = { refused: [], roomBytes: bytes };
  const spies = [
    vi.spyOn(processMemory.meter, 'memoryLimit').mockReturnValue(bytes),
    vi.spyOn(processMemory.meter, 'fatalLimit').mockReturnValue({ bytes, roomBytes: () => memory.roomBytes }),
    vi.spyOn(processMemory, 'hasRoomFor').mockImplementation((purpose) => !memory.refused.includes(purpose)),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return memory;
}
