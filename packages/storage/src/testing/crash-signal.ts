/**
 * Thrown by a test's hook to end a simulated process in the middle of a call. It is not an error of the
 * machine: code under test that catches and handles it has a defect, since it treats the end of its process
 * as a failure.
 */

/** Thrown by a test hook to simulate a process crash during a call. Code under test must not handle it. */
export class CrashSignal extends Error {
  constructor(message = 'the simulated process has ended') {
    super(message);
    this.name = 'CrashSignal';
  }
}
