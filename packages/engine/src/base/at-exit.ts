/**
 * Runs tasks when the program of this thread ends: by `process.exit`, by an uncaught error, or because no work
 * is left. All engines share one listener; there is none while no engine is open.
 */

const tasks = new Set<() => void>();

/** Runs `task` when the thread's program ends; the result cancels it. The task must be synchronous. */
export function atExit(task: () => void): () => void {
  if (tasks.size === 0) process.on('exit', runTasks);
  tasks.add(task);
  return () => {
    tasks.delete(task);
    if (tasks.size === 0) process.off('exit', runTasks);
  };
}

function runTasks(): void {
  for (const task of tasks) {
    try {
      task();
    } catch (error) {
      // A thrown error would keep other listeners from being called. The process still prints a warning at this
      // point.
      process.emit('warning', error as Error);
    }
  }
}
