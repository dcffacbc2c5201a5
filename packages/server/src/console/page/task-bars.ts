/** A progress bar for each running build, check and first backup. */
import { element, shownTime } from './elements.ts';

export interface Task {
  readonly kind: 'build' | 'check' | 'backup';
  readonly collection?: string;
  readonly index?: string;
  readonly done: number;
  readonly total: number;
  readonly advancedAt?: number;
}

export function taskBars(): HTMLElement {
  return element('div', { className: 'tasks', role: 'region', ariaLabel: 'Tasks', hidden: true });
}

export function showTasks(bars: HTMLElement, tasks: readonly Task[]): void {
  bars.hidden = tasks.length === 0;
  bars.replaceChildren(
    ...tasks.flatMap((task) => {
      const { done, total, advancedAt } = task;
      const share = total === 0 ? 0 : done / total;
      const lastStep = advancedAt === undefined ? '' : ` (last step: ${shownTime(advancedAt)})`;
      return [
        element('span', {}, titleOf(task), element('small', {}, lastStep)),
        element('progress', { value: share, ariaLabel: titleOf(task) }),
        element('strong', {}, `${Math.floor(share * 100)} %`),
        element('small', {}, `${done.toLocaleString()} of ${total.toLocaleString()}`),
      ];
    }),
  );
}

function titleOf({ kind, collection, index }: Task): string {
  if (kind === 'backup') return 'Uploading the first backup';
  return `${kind === 'build' ? 'Building' : 'Checking'} the index “${index}” of “${collection}”`;
}
