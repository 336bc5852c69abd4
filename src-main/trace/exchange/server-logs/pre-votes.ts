/**
 * hashicorp/raft logs "entering candidate state" with the next term both for a pre-vote, which does not enter that term, and for a real
 * candidacy. This module tells the two apart. Pure.
 */
import type { Fact } from './facts.ts';
import type { SurveyedLog } from './log-survey.ts';

/** If one server logs a pre-vote, the whole cluster is taken to use them: a pre-vote that gets no answer leaves no line of its own. */
export function resolvePreVotes(logs: readonly SurveyedLog[]): readonly SurveyedLog[] {
  if (!logs.some(({ hasPreVotes }) => hasPreVotes)) return logs;
  return logs.map((surveyed) => {
    const log = { ...surveyed, hasPreVotes: true };
    const shared = log.shared.map((told) => ({ ...told, fact: resolveCandidacy(told.fact, told.atUs, log) }));
    return { ...log, shared };
  });
}

/** Returns the fact, or the pre-candidacy that it stands for. `atUs` is the time of its line, by the clock of its server. */
export function resolveCandidacy<F extends Fact>(
  fact: F,
  atUs: number,
  { hasPreVotes, wonDirectlyUs }: SurveyedLog,
): F | Extract<Fact, { kind: 'role' }> {
  if (!hasPreVotes || fact.kind !== 'role' || fact.mayBePre !== true || wonDirectlyUs.has(atUs)) return fact;
  return { kind: 'role', to: 'pre-candidate', term: fact.term === undefined ? undefined : fact.term - 1 };
}
