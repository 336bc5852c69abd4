/** Reads and validates the state that a replica persisted before it restarted (see `persistence.ts`). */
import { readConfiguration } from '../configuration.ts';
import type { Entry, LogIndex, StorageRow, Term } from '../replica.ts';
import type { LogStart } from '../status.ts';
import { formatBallot } from './ballots.ts';
import { isNonNegativeInteger } from './messages.ts';
import { SlotLog } from './slots.ts';
import type { PaxosSnapshotMetadata } from './learner-state.ts';

interface RestoredReplica {
  readonly promise: Term;
  readonly log: SlotLog;
  readonly snapshot: PaxosSnapshotMetadata | null;
  /** Every slot up to this one was known to be chosen. */
  readonly chosenTo: LogIndex;
}

type Fields = { readonly [field: string]: unknown };

/**
 * Restores a replica's persistent state. The rows may be in any order.
 *
 * @throws Error that names the row if one is missing or malformed.
 */
export function restoreReplica(rows: readonly StorageRow[]): RestoredReplica {
  const log = new SlotLog();
  const slots: StorageRow[] = [];
  let promise = 0;
  let chosenTo = 0;
  let mark: { readonly snapshot: PaxosSnapshotMetadata; readonly start: LogStart } | null = null;
  for (const row of rows) {
    if (row.space === 'log') slots.push(row);
    else if (row.space === 'meta' && row.key === 0) promise = readPromise(row.value);
    else if (row.space === 'chosen' && row.key === 0) chosenTo = readChosen(row.value);
    else if (row.space === 'snapshot' && row.key === 0) mark = readSnapshot(row.value);
    else throw new Error(`Row ${row.space}/${row.key} is not a Paxos row`);
  }
  if (mark !== null) log.restartAt(mark.start);
  for (const row of slots.sort((left, right) => left.key - right.key)) restoreSlot(row, log);
  const snapshot = mark?.snapshot ?? null;
  return { promise, log, snapshot, chosenTo: Math.max(chosenTo, snapshot?.index ?? 0) };
}

/**
 * Checks that no slot, in the log or in the snapshot, was accepted in a ballot above the promise, which would mean
 * that the stored promise is out of date. Also checks that no value is newer than the ballot that proposed it.
 *
 * @throws Error if there is such a slot.
 */
export function assertNoSlotAbovePromise({ promise, log, snapshot }: RestoredReplica): void {
  const check = (row: string, ballot: Term = 0): void => {
    if (ballot > promise)
      throw new Error(
        `Row meta/0 holds the promise ${formatBallot(promise)}, but row ${row} was accepted in the higher ballot ${formatBallot(ballot)}`,
      );
  };
  check('snapshot/0', snapshot?.ballot);
  for (const { first, term, ballot = term } of log.runs) {
    if (term > ballot) throw new Error(`Row log/${first} is malformed`);
    check(`log/${first}`, ballot);
  }
}

function readPromise(value: unknown): Term {
  const { term } = fieldsOf(value, 'meta/0');
  if (!isNonNegativeInteger(term))
    throw new Error('Row meta/0 is malformed: it needs a term field with the highest promise');
  return term;
}

function readChosen(value: unknown): LogIndex {
  if (!isNonNegativeInteger(value)) throw new Error('Row chosen/0 is malformed: it needs a slot number');
  return value;
}

function readSnapshot(value: unknown): { snapshot: PaxosSnapshotMetadata; start: LogStart } {
  const { index, term, hash, ballot, configuration, start } = fieldsOf(value, 'snapshot/0');
  const from = fieldsOf(start, 'snapshot/0');
  const isSound =
    isNonNegativeInteger(index) &&
    isNonNegativeInteger(term) &&
    isNonNegativeInteger(hash) &&
    isNonNegativeInteger(ballot) &&
    isNonNegativeInteger(from['index']) &&
    isNonNegativeInteger(from['term']) &&
    isNonNegativeInteger(from['hash']) &&
    from['index'] <= index;
  if (!isSound)
    throw new Error(
      'Row snapshot/0 is malformed: it needs index, term, hash, ballot and the start of the log',
    );
  return {
    snapshot: { index, term, hash, ballot, configuration: readConfiguration(configuration) },
    start: { index: from['index'], term: from['term'], hash: from['hash'] } as LogStart,
  };
}

function restoreSlot({ key: index, value }: StorageRow, log: SlotLog): void {
  const name = `log/${index}`;
  const { ballot, term, kind, data, id } = fieldsOf(value, name);
  if (index <= log.start.index)
    throw new Error(`Row ${name} should have been deleted: the log starts after slot ${log.start.index}`);
  const isSound =
    isNonNegativeInteger(ballot) &&
    isNonNegativeInteger(term) &&
    term > 0 &&
    (kind === 'command' || kind === 'no-op') &&
    typeof data === 'string' &&
    (id === undefined || typeof id === 'string');
  if (!isSound) throw new Error(`Row ${name} is malformed`);
  const entry: Entry = id === undefined ? { index, term, kind, data } : { index, term, kind, data, id };
  log.put({ entry, ballot, chosen: false, durable: true });
}

function fieldsOf(value: unknown, name: string): Fields {
  if (typeof value !== 'object' || value === null)
    throw new Error(`Row ${name} is malformed: it is not an object`);
  return value as Fields;
}
