/** The rule that gives a write its fate. This module does no I/O. */
import type { OperationId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import type { FollowedEntry, IndexHistory } from './index-history.ts';
import type { Fate, WriteFate } from './write-fate.ts';

/** A write as its client knows it at one time. */
export type ClientWrite = Pick<
  WriteFate,
  | 'operation'
  | 'client'
  | 'call'
  | 'key'
  | 'value'
  | 'expected'
  | 'outcome'
  | 'error'
  | 'dueNs'
  | 'invokedNs'
  | 'completedNs'
>;

/** An entry that contains a write. A retry can add another. */
export interface Attempt {
  readonly entry: FollowedEntry;
  /** Another entry that was committed at the same index, unless this one was committed after it. */
  readonly rival: FollowedEntry | undefined;
}

/**
 * What the trace shows of the logs since a write began. `partial`: only the entries that left their node, as for another
 * system. `gapped`: events are missing or were discarded.
 */
export type LogEvidence = 'complete' | 'partial' | 'gapped';

export interface JudgedWrite {
  readonly write: WriteFate;
  /** The entries of the write that are committed and not lost, in log order. */
  readonly committed: readonly FollowedEntry[];
}

/** Returns the attempts of an operation, in log order. */
export function listAttempts(operation: OperationId, histories: readonly IndexHistory[]): Attempt[] {
  return histories
    .flatMap((history) =>
      history.entries
        .filter(({ value }) => value.operation === operation)
        .map((entry) => toAttempt(entry, history)),
    )
    .sort((a, b) => a.entry.value.index - b.entry.value.index);
}

function toAttempt(entry: FollowedEntry, { committed }: IndexHistory): Attempt {
  const { operation } = entry.value;
  const later = committed.slice(committed.indexOf(entry) + 1);
  return { entry, rival: later.find(({ value }) => operation === null || value.operation !== operation) };
}

/** Returns the fate of a single entry, whatever became of its operation. */
export function judgeEntry(entry: FollowedEntry, history: IndexHistory, evidence: LogEvidence): Fate {
  return selectProvenFate([toAttempt(entry, history)], false, evidence)[0];
}

export function judgeWrite(
  write: ClientWrite,
  attempts: readonly Attempt[],
  evidence: LogEvidence,
): JudgedWrite {
  const [fate, attempt] = selectProvenFate(attempts, write.outcome === 'ok', evidence);
  const { entry, rival } = attempt ?? {};
  const committed = attempts.filter(isCommitted).map((one) => one.entry);
  const replacement = fate === 'committed' ? undefined : (rival ?? findOverwriter(entry));
  return {
    committed,
    write: {
      ...write,
      fate,
      tookEffect: fate === 'unknown' ? null : findEffect(write, attempts),
      entry: entry?.value ?? null,
      nodes: [...(entry?.holders ?? [])],
      removedFrom: [...(entry?.droppedBy.keys() ?? [])],
      storedOn: [...(entry?.storedOn ?? [])],
      mostNodes: entry?.mostDisks ?? 0,
      mostVoters: entry?.mostVoters ?? null,
      replacedBy: replacement ? { ...replacement.value, isCommitted: replacement === rival } : null,
      appendedNs: entry?.appendedNs ?? null,
      storedNs: entry?.storedNs ?? null,
      committedNs: entry?.committedNs ?? null,
      removedNs: fate === 'removed' || fate === 'lost' ? findRemovalNs(write, fate, attempt) : null,
    },
  };
}

/** Returns the fate, and the attempt that decides it. */
function selectProvenFate(
  attempts: readonly Attempt[],
  isAcknowledged: boolean,
  evidence: LogEvidence,
): [Fate, Attempt | undefined] {
  const [fate, attempt] = selectFate(attempts, isAcknowledged);
  // In a gap, a retry of an entry that was never committed may have succeeded.
  const isDisplaced =
    attempt?.rival !== undefined && (evidence === 'partial' || attempt.entry.committedNs !== null);
  const isProven = evidence === 'complete' || fate === 'committed' || (fate === 'lost' && isDisplaced);
  return [isProven ? fate : 'unknown', attempt];
}

function selectFate(attempts: readonly Attempt[], isAcknowledged: boolean): [Fate, Attempt | undefined] {
  const committed = attempts.find(isCommitted);
  if (committed !== undefined) return ['committed', committed];
  const lost = attempts.find(({ entry }) => entry.committedNs !== null);
  if (lost !== undefined) return ['lost', lost];
  const held = attempts.filter(({ entry }) => entry.holders.size > 0);
  const open = held.findLast(({ rival }) => rival === undefined);
  if (open !== undefined) return ['pending', open];
  const dropped = attempts.toSorted((a, b) => findLastDropNs(a.entry) - findLastDropNs(b.entry));
  if (isAcknowledged) return ['lost', held.at(-1) ?? dropped.at(-1)];
  if (held.length > 0) return ['pending', held.at(-1)];
  const stored = dropped.findLast(({ entry }) => entry.storedNs !== null);
  return stored === undefined ? ['not-stored', dropped.at(-1)] : ['removed', stored];
}

function isCommitted({ entry, rival }: Attempt): boolean {
  return entry.committedNs !== null && rival === undefined && entry.holders.size > 0;
}

function findOverwriter(entry: FollowedEntry | undefined): FollowedEntry | undefined {
  return (entry?.holders.size === 0 && entry.overwrittenBy) || undefined;
}

/** Returns null for a compare-and-set whose result depends on the earlier writes to its key. */
function findEffect({ call, outcome }: ClientWrite, attempts: readonly Attempt[]): boolean | null {
  const committed = attempts.map(({ entry }) => entry).filter(({ committedNs }) => committedNs !== null);
  if (committed.length === 0) return false;
  const applied = committed.filter(({ appliedNs, isRepeated }) => appliedNs !== null && !isRepeated);
  if (outcome === 'ok') return applied.length > 0 || !committed.every(({ isRepeated }) => isRepeated);
  if (applied.length === 0)
    return outcome === 'fail' || committed.every(({ isRepeated }) => isRepeated) ? false : null;
  if (call !== 'cas') return true;
  return outcome === 'fail' && applied.length === 1 ? false : null;
}

function findRemovalNs(write: ClientWrite, fate: Fate, attempt: Attempt | undefined): Nanoseconds | null {
  if (attempt === undefined) return write.completedNs;
  const { entry, rival } = attempt;
  const droppedNs = entry.holders.size === 0 ? findLastDropNs(entry) : Infinity;
  if (fate === 'removed') return droppedNs;
  const promisedNs = entry.committedNs ?? write.completedNs ?? 0;
  return Math.max(promisedNs, Math.min(droppedNs, rival?.committedNs ?? Infinity));
}

function findLastDropNs({ droppedBy, appendedNs }: FollowedEntry): Nanoseconds {
  return Math.max(appendedNs, ...droppedBy.values());
}
