/** Counts the acknowledged writes that a run lost. */
import { pluralizePlain } from '../../text/words.ts';
import type { RuleId } from './rule-book.ts';
import type { RuleVerdict } from './verdict.ts';

export const NO_LOST_WRITES = 'acknowledged-never-lost' satisfies RuleId;

/** Returns the text of the finding about writes that only the comparison of the disks shows to be lost. */
export function describeWritesOnNoDisk(count: number, firstOperation: string): string {
  return `At the end of the run, no disk holds ${pluralizePlain(count, 'acknowledged write')}, starting with operation ${firstOperation}.`;
}

/** Returns null unless at least one lost write was counted. */
export function countLostWrites(rules: readonly RuleVerdict[]): number | null {
  const rule = rules.find(({ id }) => id === NO_LOST_WRITES);
  const ofDisks = rule?.findings.find(({ origin }) => origin === 'disks');
  return rule?.lostWrites || ofDisks?.lostWrites || null;
}
