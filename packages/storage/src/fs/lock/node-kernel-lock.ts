/**
 * A lock that the kernel releases when its holder dies, without native code: on Linux an abstract unix
 * socket, a name that exists only as long as a socket is bound to it.
 *
 * Binding happens inside `listen`, so success is known when it returns; only the reason of a failure comes
 * later, as an event. The name is valid within one network namespace. Any local user may bind any name, so
 * another user can prevent the lock from being taken, but never make two processes hold it.
 *
 * On Windows a named pipe is such a name. Why it could not be taken is not known in time, so it refuses no writer by itself, and is
 * only evidence for `lock-verdict.ts`.
 *
 * `node:net` is loaded only when a lock is taken, since readers need none.
 */
import { closeSync, constants, openSync, readFileSync } from 'node:fs';
import { errorCode } from '@htkv/base';

/** A name that is held until `release`, or until the thread that took it ends in any way. */
export interface KernelLock {
  release(): void;
}

/**
 * Takes the lock `name` (ASCII letters, digits, `-`, at most 100 bytes). Returns `'busy'` if it is taken, in
 * this process or another, and `'unavailable'` if the platform has no such lock or refuses it.
 */
export function acquireKernelLock(name: string): KernelLock | 'busy' | 'unavailable' {
  if (process.platform === 'win32') return acquirePipe(`\\\\.\\pipe\\${name}`);
  if (process.platform !== 'linux') return 'unavailable';
  // If the kernel does not list its sockets, binding must have failed because the name is taken.
  return bind(`\0${name}`) ?? (probeKernelLock(name) === 'free' ? 'unavailable' : 'busy');
}

function acquirePipe(path: string): KernelLock | 'unavailable' {
  const [first, second] = [bind(path), bind(path)];
  // Only a name that is refused a second time counts. Wine grants it twice.
  if (first !== undefined && second === undefined) return first;
  first?.release();
  second?.release();
  return 'unavailable';
}

function bind(path: string): KernelLock | undefined {
  const { createServer } = process.getBuiltinModule('node:net');
  const server = createServer((connection) => connection.destroy());
  // Receives the reason of a failure after this call returned; without a listener, the event would end the
  // process.
  server.on('error', () => {});
  // Exclusive: otherwise, in a worker of `node:cluster`, the primary would bind instead, and share the socket
  // with all workers.
  server.listen({ path, exclusive: true });
  if (!server.listening) return undefined;
  server.unref();
  return { release: () => void server.close() };
}

/**
 * Whether the lock `name` is taken, without taking it; `'unavailable'` if the kernel does not list its
 * sockets.
 */
export function probeKernelLock(name: string): 'busy' | 'free' | 'unavailable' {
  let sockets: string;
  try {
    sockets = readFileSync('/proc/net/unix', 'latin1');
  } catch {
    return 'unavailable';
  }
  // The kernel prints the zero bytes of a name as @, and some versions of the runtime pad the name with them.
  const bound = new RegExp(` @${name}@*$`, 'm');
  return bound.test(sockets) ? 'busy' : 'free';
}

/** From `<sys/fcntl.h>`; Node passes it on, but does not name it. */
const O_EXLOCK = 0x20;

/** The system calls that {@link acquireFlock} needs. */
export interface FlockCalls {
  open(path: string, flags: number): number;
  close(descriptor: number): void;
}

/**
 * On macOS, the counterpart of Linux's abstract socket: a `flock` on the directory itself, which `open` takes there by a
 * flag. Unlike the lock of `node-file-lock.ts`, it stays when its process copies the directory, so finding it free proves
 * that a holder which had it is gone, whichever process has its pid now.
 *
 * It is only evidence for `lock-verdict.ts`, and refuses no writer by itself: other programs lock directories too.
 *
 * Locks the directory `path`; `'unavailable'` if it is locked, or its file system has no such locks.
 */
export function acquireFlock(
  path: string,
  calls: FlockCalls = { open: openSync, close: closeSync },
): KernelLock | 'unavailable' {
  const attempt = (): number | 'busy' | 'unavailable' => {
    try {
      return calls.open(path, constants.O_RDONLY | constants.O_NONBLOCK | O_EXLOCK);
    } catch (error) {
      return errorCode(error) === 'EAGAIN' ? 'busy' : 'unavailable';
    }
  };
  const descriptor = attempt();
  if (typeof descriptor !== 'number') return 'unavailable';
  // A file system may ignore the flag. Only a lock that refuses a second one counts.
  const second = attempt();
  if (second === 'busy') return { release: () => calls.close(descriptor) };
  if (typeof second === 'number') calls.close(second);
  calls.close(descriptor);
  return 'unavailable';
}
