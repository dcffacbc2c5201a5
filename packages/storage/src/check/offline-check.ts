/**
 * Checks every byte of a store from outside, without changing anything, and reports what is invalid and
 * where. The files are checked as those of a store in use are (`online-check.ts`); only the manifest
 * determines what belongs to the store, and the newest record of a key is its last one in the log.
 */
import { CodedError } from '@htkv/base';

import { counted } from '../base/counted.ts';
import { isShortage } from '../base/failure.ts';
import { finished } from '../base/steps.ts';
import { recoverManifest } from '../damage/recover-manifest.ts';
import { readRemains, type LogDamage } from '../damage/segment-remains.ts';
import { AddressSpace } from '../format/address.ts';
import { storeFileName } from '../format/file-names.ts';
import { SegmentState, type ManifestEntry } from '../format/manifest.ts';
import { recordKey } from '../format/record.ts';
import { chainStart } from '../format/segment-header.ts';
import type { StoreDirectory } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { OrderReader } from '../index/ordered/order-reader.ts';
import { damageAt, damageOf, isMissing, type CheckContext, type Damage } from '../segment/checked-file.ts';
import { needsManifest } from '../segment/directory-scan.ts';
import { validateTail, type ScanEnd } from '../segment/group-scanner.ts';
import { checkCheckpoint, checkSavedOrder } from './check-checkpoint.ts';
import {
  checkSegment,
  checkValue,
  separatedValueOf,
  type CheckedRecord,
  type SegmentCheckContext,
  type SegmentExtentSeen,
} from './check-segment.ts';
import { MissingValues } from '../damage/missing-values.ts';
import { readSegment } from './segment-reading.ts';
import { scanOf, inspectStore, type InspectedFile } from './store-inspection.ts';

/**
 * `damage`: the store has lost data, or refuses to open. `note`: no acknowledged write is affected, for
 * example if a crash cut a write short.
 */
export interface CheckFinding {
  readonly severity: 'damage' | 'note';
  readonly path: string;
  /** Offset in the file, in bytes. */
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
  /** The readable keys of the damaged records. Later writes may have replaced these records. */
  readonly keys?: readonly { readonly key: Uint8Array; readonly system: true | undefined }[];
  /** An upper bound on the number of damaged records whose keys are unreadable, or `Infinity` if unknown. */
  readonly unnamedRecords?: number;
}

type NamedDamage = Damage & Pick<CheckFinding, 'keys'>;

/** Progress of a check, and the findings of its last step. */
export interface CheckStep {
  readonly path: string;
  readonly doneBytes: number;
  readonly totalBytes: number;
  readonly findings: readonly CheckFinding[];
}

export interface CheckTotals {
  readonly files: number;
  readonly bytes: number;
  readonly groups: number;
  readonly records: number;
  readonly values: number;
}

/** Checks a store, one file per step. Throws the same errors as {@link inspectStore}. O(bytes). */
export function* checkStore(
  fileSystem: FileSystem,
  directory: string,
): Generator<CheckStep, CheckTotals, undefined> {
  const { manifest, files, damagedManifest, manifestPath } = inspectStore(fileSystem, directory);
  const totalBytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const totals = { files: 0, bytes: 0, groups: 0, records: 0, values: 0 };
  let findings: CheckFinding[] = [];
  const reportAs =
    (severity: CheckFinding['severity']): ((damage: NamedDamage) => void) =>
    ({ path, offset, expected, actual, keys }) =>
      void findings.push({ severity, path, offset, expected, actual, ...(keys && { keys }) });
  const step = (path: string, bytes: number): CheckStep => {
    totals.files += 1;
    totals.bytes += bytes;
    const found = findings;
    findings = [];
    return { path, doneBytes: totals.bytes, totalBytes, findings: found };
  };

  const isLeftover = damagedManifest !== undefined && isInterruptedManifest({ fileSystem, directory }, files);
  if (damagedManifest !== undefined)
    reportAs(isLeftover ? 'note' : 'damage')(damageOf(damagedManifest, directory));
  if (manifest === undefined) {
    if (!isLeftover) reportAs('damage')(damageAt(directory, 0, 'a valid manifest', 'none'));
    yield step(directory, 0);
    return totals;
  }
  for (const { kind, path } of files) {
    if (kind === 'foreign')
      reportAs('damage')(damageAt(path, 0, 'files of this store only', 'an unrelated file'));
  }
  yield step(manifestPath ?? directory, 0);

  const { storeId } = manifest.identity;
  const context = { fileSystem, directory, storeId, found: reportAs('damage') };
  const addresses = new AddressSpace(manifest.alignmentLog2);
  const log = new LogCheck({ ...context, addresses, pageBytes: 2 ** manifest.pageLog2 }, totals);
  for (const entry of manifest.segments) {
    const isOpen = entry.state === SegmentState.active && !manifest.clean;
    const seen = isOpen ? extentOfOpen(entry, fileSystem, directory, reportAs('note')) : entry;
    const file = files.find(({ kind, id }) => kind === 'segment' && id === entry.segmentId);
    const path = fileSystem.join(directory, storeFileName('segment', entry.segmentId));
    log.check(seen ?? entry);
    if (
      seen === undefined ||
      findings.some((finding) => finding.path === path && finding.severity === 'damage')
    )
      addCosts(findings, unlessDamaged(() => readRemains(context, manifest, entry).damages) ?? []);
    yield step(path, file?.bytes ?? 0);
  }
  for (const damage of log.missing.failures) context.found(damage);
  for (const { kind, id = 0, path, bytes } of files) {
    const isSegment = kind === 'segment' && manifest.segments.some(({ segmentId }) => segmentId === id);
    if (isSegment) continue;
    if (kind === 'checkpoint' && id === manifest.checkpointId) {
      // Only a note: the log is complete without it.
      checkSavedIndex({ ...context, found: reportAs('note') }, id);
    } else if (kind === 'segment' || (kind === 'value' && !log.values.has(id))) {
      reportAs('note')(damageAt(path, 0, 'a file that the store uses', 'an unused file'));
    }
    yield step(path, bytes);
  }
  return totals;
}

/** Whether the invalid newest manifest is one that a crash interrupted: nothing in the directory depends on it. */
function isInterruptedManifest(store: StoreDirectory, files: readonly InspectedFile[]): boolean {
  const scan = scanOf(files);
  if (!needsManifest(scan)) return true;
  return unlessDamaged(() => recoverManifest(store, scan).damage === undefined) === true;
}

/** Adds what each damage of a segment has cost to the last finding that begins at or before it, or else as a finding. */
function addCosts(findings: CheckFinding[], damages: readonly LogDamage[]): void {
  for (const { path, offset, expected, actual, record, stretch } of damages) {
    const isInFile = (finding: CheckFinding): boolean =>
      finding.path === path && finding.severity === 'damage';
    let index = findings.findLastIndex((finding) => isInFile(finding) && finding.offset <= offset);
    if (index < 0) index = findings.findIndex(isInFile);
    if (index < 0) index = findings.push({ severity: 'damage', path, offset, expected, actual }) - 1;
    const { keys = [], unnamedRecords = 0 } = findings[index]!;
    findings[index] = {
      ...findings[index]!,
      ...(record && { keys: [...keys, { key: record.key.slice(), system: record.head.system }] }),
      ...(stretch && { unnamedRecords: unnamedRecords + stretch.records }),
    };
  }
}

/** Checks segments, in log order, and the separate values of their records. */
class LogCheck {
  readonly #context: Omit<SegmentCheckContext, 'onRecord'>;
  readonly #totals: { groups: number; records: number; values: number };
  /** Ids of the values that records refer to. */
  readonly values: Set<number> = new Set();
  readonly missing: MissingValues<Damage> = new MissingValues();

  constructor(
    context: Omit<SegmentCheckContext, 'onRecord'>,
    totals: { groups: number; records: number; values: number },
  ) {
    this.#context = context;
    this.#totals = totals;
  }

  check(seen: SegmentExtentSeen): void {
    const onRecord = (record: CheckedRecord): void => this.#checkRecord(record, seen.slot);
    this.#totals.groups += finished(checkSegment({ ...this.#context, onRecord }, seen));
  }

  #checkRecord(record: CheckedRecord, slot: number): void {
    const { head: header, bytes, at } = record;
    this.#totals.records += 1;
    const key = recordKey(bytes, at, header);
    this.missing.replace(key, header.system);
    const value = separatedValueOf(record, slot, this.#context.addresses);
    if (value === undefined) return;
    this.values.add(value.pointer.valueId);
    this.#totals.values = this.values.size;
    const found = (damage: Damage): void => {
      const named: NamedDamage = { ...damage, keys: [{ key: key.slice(), system: header.system }] };
      // A missing file only matters if no newer record of the key follows.
      if (isMissing(damage)) this.missing.add(key, header.system, named);
      else this.#context.found(named);
    };
    finished(checkValue({ ...this.#context, found }, value));
  }
}

/**
 * How far the log reaches in the segment that was being written to, which is further than the manifest says.
 * After everything proven durable, there may be a write that was cut short. If there is damage, the segment
 * counts up to the last group, so that checking it finds the damage. Undefined if the file cannot be read in one piece.
 */
function extentOfOpen(
  entry: ManifestEntry,
  fileSystem: FileSystem,
  directory: string,
  note: CheckContext['found'],
): SegmentExtentSeen | undefined {
  const { segmentId } = entry;
  const reading = unlessDamaged(() => readSegment(fileSystem, directory, segmentId));
  if (reading === undefined) return undefined;
  const { path, seed, bytes, walk } = reading;
  const [first] = walk.broken;
  const end: ScanEnd =
    first === undefined ? walk.end : { ...walk.end, ...first, end: first.start, kind: 'bad' };
  const groups = walk.groups.filter((group) => group.end <= end.end);
  const verdict = unlessDamaged(() =>
    validateTail({ path, seed, segmentId }, bytes, entry.bytes, groups, end),
  );
  if (verdict === undefined) {
    const last = walk.end;
    return last.end > entry.bytes ? { ...entry, bytes: last.end, chain: last.chain } : entry;
  }
  const torn = `${counted(verdict.tornBytes, 'bytes')} of an interrupted write`;
  if (verdict.tornBytes > 0) note(damageAt(path, end.end, 'the end of the log', torn));
  return { ...entry, bytes: end.end, chain: groups.at(-1)?.trailer.chain ?? chainStart(bytes) };
}

/** Undefined if `read` finds damage, which the check of the segment finds again and reports. */
function unlessDamaged<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof CodedError) || error.code === 'STORAGE_FORMAT_UNSUPPORTED' || isShortage(error))
      throw error;
    return undefined;
  }
}

/** Checks a checkpoint and the ordered index beside it, unless a writer has replaced them by newer ones meanwhile. */
function checkSavedIndex(context: CheckContext, checkpointId: number): void {
  const found = (damage: Damage): void => void (isMissing(damage) || context.found(damage));
  finished(checkCheckpoint({ ...context, found }, checkpointId));
  const order = new OrderReader(context, checkpointId);
  if (order.exists) finished(checkSavedOrder(order, found));
}
