/** Describes the wait for a run's first leader, whether or not one was elected, if a round of that election failed. */
import type { Incident } from '../../../formats/model/incidents.ts';
import { spellCount } from '../../../text/words.ts';
import { hasServerClocks, isProtocolTrace } from '../../../trace/model/coverage/coverage.ts';
import type { ProtocolVocabulary } from '../../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { ElectionRound } from '../../../trace/model/rounds/election-rounds.ts';
import { isFailedRound } from '../../elections/describe-failed-rounds.ts';
import { describeOutcome, describeSplitVote } from '../../elections/describe-round.ts';
import { formatFailoverTime, listFailovers } from '../../elections/failovers.ts';
import type { RunRows } from '../find-incidents.ts';

export interface FirstLeaderWait {
  /** Null if no leader was elected. */
  readonly ms: number | null;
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
  const { coverage, protocol, groups, givenLogs, status } = run.info;
  const words = getVocabulary(protocol, coverage);
  if (groups || !words.isLed) return undefined;
  // Logs and the trace of a library may begin while there is a leader.
  if (hasServerClocks(coverage) || isProtocolTrace(coverage)) return undefined;
  const [first] = listFailovers(run);
  if (!first?.isFirst || incidents.some(({ kind }) => kind === 'no-leader')) return undefined;
  const { election } = first;
  // With given logs, each lost campaign is reported by itself.
  if (!election && givenLogs) return undefined;
  const explained = await ask('electionRounds', { election: election?.number ?? 'open' });
  const failed = explained && !explained.missing ? explained.rounds.filter(isFailedRound) : [];
  if (failed.length === 0) return undefined;
  const result = status === 'recording' ? 'has not elected a leader yet' : 'elected no leader';
  return {
    ms: election ? first.ms : null,
    isAfterFault: run.faults.some(({ fromNs }) => fromNs < (election?.electedNs ?? Infinity)),
    predicate: election
      ? `waited ${formatFailoverTime(first)} for its first leader, after ${describeRounds(failed, words)}`
      : `${result}${describeFailure(failed, words)}`,
  };
}

function describeFailure(failed: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const [only, other] = failed;
  return only?.outcome === 'split' && other === undefined
    ? `, because ${describeSplitVote(only, words)}`
    : `, after ${describeRounds(failed, words)}`;
}

function describeRounds(failed: readonly ElectionRound[], words: ProtocolVocabulary): string {
  if (new Set(failed.map(({ outcome }) => outcome)).size === 1)
    return `${spellCount(failed.length, 'round')} in which ${describeOutcome(failed, words)}`;
  const splits = failed.filter(({ outcome }) => outcome === 'split').length;
  return `${spellCount(failed.length, 'failed round')}${splits > 0 ? `, including ${spellCount(splits, 'split vote')}` : ''}`;
}
