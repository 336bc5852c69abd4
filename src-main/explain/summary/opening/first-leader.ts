/** Describes the wait for a run's first leader, if a round of that election failed. */
import {
  getVocabulary,
  hasServerClocks,
  isProtocolTrace,
  type Incident,
  type TraceQueryFunction,
} from '../../../api/index.ts';
import { spellCount } from '../../../text/words.ts';
import { isFailedRound } from '../../elections/describe-failed-rounds.ts';
import { describeOutcome } from '../../elections/describe-round.ts';
import { formatFailoverTime, listFailovers } from '../../elections/failovers.ts';
import type { RunRows } from '../find-incidents.ts';

export interface FirstLeaderWait {
  readonly ms: number;
  /** True if a fault began before the first leader was elected. */
  readonly isAfterFault: boolean;
  /** What follows the subject, such as `waited 3.51 s for its first leader, after…`. */
  readonly predicate: string;
}

/** Returns undefined if no round failed, or if the wait is an incident of its own. */
export async function loadFirstLeaderWait(
  ask: TraceQueryFunction,
  run: RunRows,
  incidents: readonly Incident[],
): Promise<FirstLeaderWait | undefined> {
  const { coverage, protocol, groups } = run.info;
  const words = getVocabulary(protocol, coverage);
  if (groups || !words.isLed) return undefined;
  // Logs and the trace of a library may begin while there is a leader.
  if (hasServerClocks(coverage) || isProtocolTrace(coverage)) return undefined;
  const [first] = listFailovers(run);
  if (!first?.isFirst || !first.election || incidents.some(({ kind }) => kind === 'no-leader'))
    return undefined;
  const { number, electedNs } = first.election;
  const explained = await ask('electionRounds', { election: number });
  const failed = explained && !explained.missing ? explained.rounds.filter(isFailedRound) : [];
  if (failed.length === 0) return undefined;
  const rounds =
    new Set(failed.map(({ outcome }) => outcome)).size === 1
      ? `${spellCount(failed.length, 'round')} in which ${describeOutcome(failed, words)}`
      : spellCount(failed.length, 'failed round');
  return {
    ms: first.ms,
    isAfterFault: run.faults.some(({ fromNs }) => fromNs < electedNs),
    predicate: `waited ${formatFailoverTime(first)} for its first leader, after ${rounds}`,
  };
}
