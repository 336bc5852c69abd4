/**
 * The harms: violations that matter under any rules. Most other checks describe how the standard protocol avoids harm,
 * so a run with a changed rule can depart from them and still be correct.
 */
import { LINEARIZABILITY_CHECK_ID, type RuleId } from './rule-book.ts';

/** From the gravest to the least grave. */
export const HARM_KINDS = ['lost-write', 'two-values', 'stale-read', 'two-leaders', 'no-progress'] as const;
export type HarmKind = (typeof HARM_KINDS)[number];

const HARMS_BY_CHECK = new Map<string, HarmKind>([
  ['acknowledged-never-lost', 'lost-write'],
  ['state-machine-safety', 'two-values'],
  ['chosen-once', 'two-values'],
  ['lease-and-read-index', 'stale-read'],
  [LINEARIZABILITY_CHECK_ID, 'stale-read'],
  ['election-safety', 'two-leaders'],
  ['liveness', 'no-progress'],
] satisfies [RuleId | typeof LINEARIZABILITY_CHECK_ID, HarmKind][]);

/** Returns the harm that a violation of this check is, if it is one. */
export function getHarmKind(check: string): HarmKind | undefined {
  return HARMS_BY_CHECK.get(check);
}
