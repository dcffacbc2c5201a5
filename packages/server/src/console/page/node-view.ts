/** The nodes of a cluster, kept up to date. Administrators remove absent members here. */
import { button, element, isConfirmed, table } from './elements.ts';
import { keepUpdated } from './keep-updated.ts';
import { askJson } from './server.ts';

interface Cluster {
  readonly nodes: readonly {
    readonly node: string;
    readonly state: string;
    readonly position: number;
    readonly valuesElsewhere: number;
  }[];
  readonly absent: readonly string[];
}

const INTERVAL_MS = 2000;

export async function nodeView(isAdmin: boolean, signal: AbortSignal): Promise<HTMLElement> {
  const rows = element('tbody');
  const state = element('p', { className: 'quiet', role: 'status' });
  // The row of an absent member is kept, so that its button keeps the focus.
  const absentRows = new Map<string, HTMLElement>();
  const update = async (): Promise<void> => {
    const { nodes, absent } = await askJson<Cluster>('cluster');
    for (const [name, row] of absentRows) {
      if (absent.includes(name)) continue;
      row.remove();
      absentRows.delete(name);
    }
    for (const row of rows.querySelectorAll('.running')) row.remove();
    rows.prepend(...nodes.map(runningRow));
    for (const name of absent.filter((each) => !absentRows.has(each))) {
      const action = isAdmin ? button('Remove', () => remove(name, update), { className: 'danger' }) : '';
      absentRows.set(name, rows.appendChild(rowOf('absent', [name, 'absent', '', '', action])));
    }
  };
  await keepUpdated(update, state, INTERVAL_MS, signal);
  return element(
    'section',
    {},
    state,
    table(['Node', 'State', 'Position', 'Values on other nodes', ''], rows),
  );
}

async function remove(name: string, update: () => Promise<void>): Promise<void> {
  if (!(await isConfirmed(`Remove ${name}? The other nodes take over its values.`, 'Remove'))) return;
  await askJson(`cluster/nodes/${encodeURIComponent(name)}`, 'DELETE');
  await update();
}

function runningRow({ node, state, position, valuesElsewhere }: Cluster['nodes'][number]): HTMLElement {
  return rowOf('running', [node, state, position.toLocaleString(), valuesElsewhere.toLocaleString(), '']);
}

function rowOf(className: string, cells: readonly (Node | string)[]): HTMLElement {
  return element('tr', { className }, ...cells.map((cell) => element('td', {}, cell)));
}
