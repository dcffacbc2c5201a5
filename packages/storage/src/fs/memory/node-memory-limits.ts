/**
 * How much memory and address space this process may use. Containers and `ulimit` limit it, and the system
 * enforces that by refusing memory or ending the process, so the limits are read before memory is planned.
 */
import { readFileSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';

import {
  addressSpaceLeftIn,
  availableBytesIn,
  fatalLimitIn,
  freeSwapIn,
  mappableBytesIn,
  type FatalLimit,
} from './kernel-limits.ts';

/** Undefined unless a container limits the process. */
export function fatalLimit(): FatalLimit | undefined {
  const machineBytes = totalmem();
  const constrained = process.constrainedMemory();
  return fatalLimitIn(textOf, {
    machineBytes,
    // Without a limit, some runtimes report 0, and others the machine's memory or more.
    reportedBytes: constrained > 0 && constrained < machineBytes ? constrained : Infinity,
    residentBytes: () => process.memoryUsage.rss(),
  });
}

/** Bytes of memory that this process should use at most: its limit, or the machine's memory. */
export function memoryLimit(): number {
  return fatalLimit()?.bytes ?? totalmem();
}

/** Bytes of memory of the machine. */
export function machineMemory(): number {
  return totalmem();
}

/** The memory that the machine can provide without swapping; infinite where the system counts cached files as used. */
export function availableBytes(): number {
  return process.platform === 'win32' ? freemem() : availableBytesIn(textOf);
}

export function freeSwapBytes(): number {
  return freeSwapIn(textOf);
}

/** Bytes of address space that this process may still use; `Infinity` if there is no limit, or none is known. */
export function addressSpaceLeft(): number {
  return addressSpaceLeftIn(textOf);
}

/** Bytes of writable memory that this process may still map; `Infinity` if there is no limit, or none is known. */
export function mappableBytes(): number {
  return mappableBytesIn(textOf);
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Other systems have no such file, and this process may not be allowed to read it.
    return '';
  }
}
