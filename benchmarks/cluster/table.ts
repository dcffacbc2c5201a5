/** The results of a run, and how the manual shows them. */
export interface RateRow {
  readonly call: string;
  readonly clients: number;
  /** The median of the rounds, for `htkv` and `etcd`. */
  readonly perSecond: Readonly<Record<string, number>>;
}

export interface ClusterResults {
  readonly machine: string;
  /** The version of etcd. */
  readonly etcd: string;
  readonly keys: number;
  readonly valueBytes: number;
  readonly rounds: number;
  readonly readLeases?: boolean;
  readonly rates: readonly RateRow[];
  /** The failover time of each round. */
  readonly failoverSeconds: Readonly<Record<string, readonly number[]>>;
}

export function tableOf({
  machine,
  etcd,
  keys,
  valueBytes,
  rounds,
  readLeases = false,
  rates,
  failoverSeconds,
}: ClusterResults): string {
  const rows = rates.map(({ call, clients, perSecond: { htkv = 0, etcd: theirs = 0 } }) => [
    `${call}, ${clients} ${clients === 1 ? 'client' : 'clients'}`,
    `${grouped(htkv)}/s`,
    `${grouped(theirs)}/s`,
    (htkv / theirs).toFixed(2),
  ]);
  const pauses = ['htkv', 'etcd'].map((name) => `${failoverSeconds[name]!.join(', ')} s`);
  return [
    `| | Hightower KV${readLeases ? ' with leases' : ''} | etcd ${etcd} | ratio |`,
    '|---|--:|--:|--:|',
    ...[...rows, ['no writes after the leader is killed', ...pauses, '']].map(
      (row) => `| ${row.join(' | ')} |`,
    ),
    '',
    `${grouped(keys)} keys with values of ${valueBytes} bytes; medians of ${rounds} rounds; ${machine}.`,
  ].join('\n');
}

function grouped(value: number): string {
  return value.toLocaleString('en-US');
}
