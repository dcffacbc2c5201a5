/** The Queues page: live counts, and the dead jobs of one queue. */
import { hexOfText } from './bytes.ts';
import { button, element, isConfirmed, notify, shownTime, table } from './elements.ts';
import { jsonView, previewOf } from './json-view.ts';
import { keepUpdated } from './keep-updated.ts';
import type { KeySpace } from './key-space.ts';
import { Pager } from './pager.ts';

const COUNTS = ['waiting', 'delayed', 'running', 'dead'] as const;
const UPDATE_MS = 1000;

interface Queue extends Readonly<Record<(typeof COUNTS)[number], number>> {
  readonly name: string;
  readonly folder: string;
  /** Set if counting stopped at this number. */
  readonly limit?: number;
}

interface DeadJob {
  readonly id: string;
  readonly attempts: number;
  readonly error: string;
  readonly code?: string;
  readonly failedAt: number;
  readonly data: unknown;
}

/** `linked` is the name in the URL. */
export async function queueView(space: KeySpace, linked: string, signal: AbortSignal): Promise<HTMLElement> {
  const state = element('p', { role: 'alert' });
  const empty = element('p', { className: 'quiet' }, 'No queues have jobs.');
  const rows = element('tbody');
  const panel = element('section', { className: 'dead-jobs' });
  let jobs: Pager<DeadJob> | undefined;
  let names = '';
  const update = async (): Promise<void> => {
    await queues.refresh();
    await jobs?.refresh();
  };
  const rowOf = (queue: Queue): HTMLElement => {
    const choose = (): Promise<void> => {
      history.replaceState(undefined, '', space.linkToName('queues', queue.name));
      return (jobs = showDeadJobs(panel, space, queue, update)).refresh();
    };
    const name = element('td', { className: 'key' }, button(queue.name, choose, { className: 'link' }));
    return element('tr', {}, name, ...COUNTS.map(() => element('td')));
  };
  const queues = new Pager<Queue>(
    (query) => space.readForConsole('queues', query),
    (items) => {
      // Replacing the rows for each new count would swallow clicks.
      const latest = items.map(({ folder }) => folder).join('');
      if (latest !== names) rows.replaceChildren(...items.map(rowOf));
      names = latest;
      for (const [index, queue] of items.entries()) showCounts(rows.rows[index]!, queue);
      empty.hidden = items.length > 0;
      const first = items.find(({ name }) => name === linked) ?? items.find(({ dead }) => dead > 0);
      if (first !== undefined) jobs ??= showDeadJobs(panel, space, first, update);
    },
  );
  await keepUpdated(update, state, UPDATE_MS, signal);
  const counts = table(['Queue', 'Waiting', 'Delayed', 'Running', 'Dead'], rows);
  return element(
    'div',
    {},
    element('section', { className: 'queues' }, counts, empty, queues.root),
    state,
    panel,
  );
}

function showCounts({ cells }: HTMLTableRowElement, queue: Queue): void {
  for (const [index, count] of COUNTS.entries()) {
    cells[index + 1]!.textContent = queue[count].toLocaleString() + (queue[count] === queue.limit ? '+' : '');
    cells[index + 1]!.classList.toggle('danger', count === 'dead' && queue.dead > 0);
  }
}

function showDeadJobs(
  panel: HTMLElement,
  space: KeySpace,
  { name, folder }: Queue,
  update: () => Promise<void>,
): Pager<DeadJob> {
  const change = async (action: 'retry' | 'discard', ids: readonly string[]): Promise<void> => {
    const subject = ids.length === 1 ? `job ${ids[0]}` : `${ids.length} jobs`;
    if (action === 'discard' && !(await isConfirmed(`Discard ${subject}? This cannot be undone.`, 'Discard')))
      return;
    const count = await space.changeDeadJobs(action, name, ids);
    const done = `${count} ${count === 1 ? 'job' : 'jobs'} ${action === 'retry' ? 'queued again' : 'discarded'}.`;
    notify(
      count === ids.length ? done : `${done} ${ids.length - count} had already been retried or discarded.`,
    );
    await update();
  };
  const actionsFor = (ids: readonly string[], suffix = ''): HTMLElement | string => {
    if (!space.mayWrite(hexOfText(folder))) return '';
    const retry = button(`Retry${suffix}`, () => change('retry', ids));
    const discard = button(`Discard${suffix}`, () => change('discard', ids), { className: 'danger' });
    return element('div', { className: 'actions' }, retry, discard);
  };
  const [forAll, list] = [element('div'), element('div')];
  const pager = new Pager<DeadJob>(
    (query) => space.readForConsole('dead-jobs', { name, ...query }),
    (items) => {
      const ids = items.map(({ id }) => id);
      const rows = element('tbody', {}, ...items.map((job) => jobRow(job, actionsFor([job.id]))));
      forAll.replaceChildren(ids.length > 1 ? actionsFor(ids, ` these ${ids.length}`) : '');
      list.replaceChildren(
        ids.length === 0
          ? element('p', { className: 'quiet' }, 'No dead jobs.')
          : table(['Id', 'Failed', 'Attempts', 'Error', 'Data', ''], rows),
      );
    },
  );
  const heading = element('h2', {}, `Dead jobs in ${name}`);
  panel.replaceChildren(element('div', { className: 'row' }, heading, forAll, pager.root), list);
  return pager;
}

function jobRow(
  { id, failedAt, attempts, error, code, data }: DeadJob,
  actions: HTMLElement | string,
): HTMLElement {
  const details = element('details', {}, element('summary', {}, previewOf(data)));
  details.addEventListener('toggle', () => details.append(jsonView(data)), { once: true });
  return element(
    'tr',
    {},
    element('td', { className: 'key' }, id),
    element('td', {}, shownTime(failedAt)),
    element('td', {}, String(attempts)),
    element('td', { className: 'key' }, code === undefined ? error : `${error} (${code})`),
    element('td', { className: 'key' }, details),
    element('td', {}, actions),
  );
}
