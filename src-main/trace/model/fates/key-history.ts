/** Replays the committed writes to one key, to find the result of a compare-and-set and what a read missed. */
import type { Nanoseconds } from '../events.ts';
import type { ClientWrite, JudgedWrite } from './judge-fate.ts';
import type { WriteFate } from './write-fate.ts';

export interface KeyChange {
  readonly write: WriteFate;
  /** Null if the value before a compare-and-set is unknown. */
  readonly tookEffect: boolean | null;
  /** When a node applied the write or its client got the reply. */
  readonly appliedNs: Nanoseconds;
}

/**
 * Selects, from all writes to a key, those that decide its value during an operation. They start with the last write
 * that was acknowledged before that operation began.
 */
export function selectRecentWrites(
  writes: readonly ClientWrite[],
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): { recent: ClientWrite[]; isWhole: boolean } {
  const endNs = ({ completedNs }: ClientWrite): number => completedNs ?? Infinity;
  const base = writes.findLast((write) => write.outcome === 'ok' && endNs(write) < fromNs);
  const recent = writes.filter(
    (write) =>
      write.invokedNs <= toNs && (write.outcome === 'unknown' || endNs(write) >= (base?.invokedNs ?? 0)),
  );
  return { recent, isWhole: base === undefined };
}

/**
 * Returns the changes in log order.
 *
 * @param startsAbsent True if the key did not exist before these writes.
 */
export function replayKey(writes: readonly JudgedWrite[], startsAbsent: boolean): KeyChange[] {
  const applied = writes
    .flatMap(({ write, committed }) =>
      committed.map((entry) => ({ write, entry, isOnly: committed.length === 1 })),
    )
    .filter(({ entry }) => !entry.isRepeated)
    .sort((a, b) => a.entry.value.index - b.entry.value.index);
  let value: string | null | undefined = startsAbsent ? null : undefined;
  return applied.map(({ write, entry, isOnly }) => {
    const compared = value === undefined ? null : value === write.expected;
    const tookEffect =
      write.call !== 'cas' || ((isOnly || compared === null ? write.tookEffect : null) ?? compared);
    if (tookEffect !== false) value = tookEffect === null ? undefined : write.value;
    const repliedNs = write.outcome === 'ok' ? write.completedNs : null;
    return { write, tookEffect, appliedNs: entry.appliedNs ?? repliedNs ?? Infinity };
  });
}

/** Returns the latest write that was applied before a read began, if the read returned an older value. */
export function findMissedWrite(
  changes: readonly KeyChange[],
  { invokedNs, result }: { readonly invokedNs: Nanoseconds; readonly result: string | null },
): WriteFate | undefined {
  const at = changes.findLastIndex(
    ({ tookEffect, appliedNs }) => tookEffect === true && appliedNs < invokedNs,
  );
  if (at === -1) return undefined;
  const isExplained = changes
    .slice(at)
    .some(({ write, tookEffect }) => tookEffect !== false && write.value === result);
  return isExplained ? undefined : changes[at]?.write;
}
