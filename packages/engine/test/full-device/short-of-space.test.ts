/**
 * Proves, beside another program that takes the free space of a simulated device, that garbage is freed before a write is
 * refused, and that restarts leave the ballast as it was.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { MemoryFileSystem } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const MIB = 2 ** 20;
const BLOCK = 4096;

const freeOn = ({ disk }: SimulatedMachine): number => disk.capacity - disk.usedBytes;

function write({ disk }: SimulatedMachine, path: string, bytes: number): void {
  const file = disk.create(path);
  try {
    file.write(new Uint8Array(bytes), 0);
  } catch (error) {
    disk.remove(path);
    throw error;
  } finally {
    file.close();
  }
}

function takeSpace(machine: SimulatedMachine, left = 0): void {
  if (freeOn(machine) === left) return;
  write(machine, `/data/other-${machine.disk.list('/data').length}`, freeOn(machine) - left);
}

/** The lock takes a block, and keeps it for the next holder, as the real one does on a full device. */
function open(machine: SimulatedMachine): SingleNodeEngine {
  const { disk, faults } = machine;
  faults.lock = (directory) => {
    if (disk.list(directory).includes('LOCK.spare')) disk.remove(`${directory}/LOCK.spare`);
    write(machine, `${directory}/LOCK.new`, BLOCK);
    for (const name of disk.list(directory)) if (name.startsWith('LOCK')) disk.remove(`${directory}/${name}`);
    write(machine, `${directory}/LOCK`, BLOCK);
    const release = (): void => {
      disk.remove(`${directory}/LOCK`);
      write(machine, `${directory}/LOCK.spare`, BLOCK);
    };
    return { release };
  };
  return machine.open({ memoryBudget: MIB });
}

async function filled(valueBytes: number): Promise<[SimulatedMachine, SingleNodeEngine, string[]]> {
  const disk = new MemoryFileSystem(BLOCK);
  disk.capacity = 8 * MIB;
  const machine = new SimulatedMachine({ disk, isManual: true });
  const engine = open(machine);
  const keys = Array.from({ length: (3 * MIB) / valueBytes }, (_, index) => `key ${index}`);
  for (const key of keys) engine.putSync(key, new Uint8Array(valueBytes));
  await machine.runFor(1000);
  return [machine, engine, keys];
}

test.for([
  [BLOCK, 'before'],
  [BLOCK, 'after'],
  [MIB / 4, 'before'],
  [MIB / 4, 'after'],
] as const)('deleted values of %i bytes are freed if space gets short %s that', async ([bytes, when]) => {
  const [machine, engine, keys] = await filled(bytes);
  if (when === 'before') takeSpace(machine, 56 * BLOCK);
  for (const key of keys.filter((_, index) => index % 3 === 0)) engine.deleteSync(key);
  await machine.runFor(1000);
  if (when === 'after') {
    takeSpace(machine, 56 * BLOCK);
    await machine.runFor(6000);
  }
  expect(freeOn(machine)).toBeGreaterThan(MIB);
  expect(engine.stats().space.timesFull).toBe(0);
  engine.closeSync();
});

test.for(['close', 'kill'])('restarts after a %s do not use up the ballast', async (how) => {
  let [machine, engine] = await filled(BLOCK);
  const sizes: number[] = [];
  for (let start = 0; start < 8; start += 1) {
    if (how === 'close') engine.closeSync();
    else machine = machine.afterKill();
    takeSpace(machine);
    engine = open(machine);
    takeSpace(machine);
    await machine.runFor(500);
    sizes.push(engine.stats().space.ballastBytes);
  }
  expect(sizes.slice(2)).toEqual(sizes.slice(2).fill(sizes[1]!));
  expect(await machine.runUntil(engine.delete('key 0'))).toBe('removed');
  engine.closeSync();
});
