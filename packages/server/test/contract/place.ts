/** A store in one location, its handles, and a way to kill whatever has it open. */
import { cpSync, lstatSync } from 'node:fs';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { startPostgres } from '@htkv/development/postgres-server';
import { openLocation } from '@htkv/engine/internal';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { serveStore } from '@htkv/server';

import type { LOCATIONS } from '../locations.ts';

export type Location = (typeof LOCATIONS)[number];

export interface Handles {
  readonly db: Database;
  /** Another connection. In memory, it is the same handle. */
  readonly other: Database;
  readonly reader: Database;
}

export interface Place extends AsyncDisposable {
  handles: Handles;
  /** Loses what a crash at the time of this call would. It replaces the handles that a crash would end. */
  kill(): Promise<void>;
}

const SMALL = { memoryBudget: 2 ** 23, ballastBytes: 0 } as const;

export function placeAt(location: Location): Promise<Place> {
  if (location === 'memory') return inMemory();
  if (location === 'PostgreSQL') return inPostgres();
  return location === 'a server' ? onServer() : inDirectory(location === 'the owner');
}

async function inMemory(): Promise<Place> {
  const db = await open(':memory:');
  return {
    handles: { db, other: db, reader: db },
    kill: async () => undefined,
    [Symbol.asyncDispose]: () => db.close(),
  };
}

async function inDirectory(isOwner: boolean): Promise<Place> {
  let directory = freshDirectory();
  const connect = async (): Promise<Handles> => {
    const { db, other, reader } = await handlesOf(directory, SMALL);
    return isOwner ? { db, other, reader } : { db: other, other: db, reader };
  };
  const place: Place = {
    handles: await connect(),
    async kill() {
      directory = filesLeftIn(directory);
      await closeAll(place.handles);
      place.handles = await connect();
    },
    [Symbol.asyncDispose]: () => closeAll(place.handles),
  };
  return place;
}

async function onServer(): Promise<Place> {
  let dataDir = freshDirectory();
  const start = async (port: number) => {
    const engine = await openLocation({ dataDir, ...SMALL });
    const server = await serveStore({ port, logLevel: 'silent', store: engine });
    return { url: server.url, stop: () => server.close().then(() => engine.close()) };
  };
  let server = await start(0);
  const handles = await handlesOf(server.url, {});
  return {
    handles,
    async kill() {
      dataDir = filesLeftIn(dataDir);
      await server.stop();
      server = await start(Number(new URL(server.url).port));
    },
    [Symbol.asyncDispose]: () => closeAll(handles).then(server.stop),
  };
}

async function inPostgres(): Promise<Place> {
  const server = await startPostgres();
  const handles = await handlesOf(server.newStoreUrl(), {});
  return {
    handles,
    kill: () => server.stop('SIGQUIT').then(() => server.start()),
    [Symbol.asyncDispose]: () => closeAll(handles).then(() => server[Symbol.asyncDispose]()),
  };
}

/** Handles with different options do not share a connection. */
async function handlesOf(location: string, options: OpenOptions): Promise<Handles> {
  return {
    db: await open(location, options),
    other: await open(location, { ...options, timeoutMs: 60_000 }),
    reader: await open(location, { ...options, readOnly: true }),
  };
}

async function closeAll({ db, other, reader }: Handles): Promise<void> {
  await Promise.all([reader, other, db].map((handle) => handle.close()));
}

/** A copy of the files as a killed process would leave them. */
function filesLeftIn(directory: string): string {
  const copy = freshDirectory();
  const filter = (path: string): boolean =>
    !/LOCK|\.htkv-|\.tmp$/.test(path.slice(directory.length)) &&
    lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  cpSync(directory, copy, { recursive: true, filter });
  return copy;
}
