/** Adds to an incident's row what held its election up: failed rounds, or the heartbeats of the old leader. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { listNotableParts } from '../elections/slowest-part.ts';
import { capitalize } from '../wording/format.ts';
import type { RunRows } from './find-incidents.ts';
import { countUncommittedLeaders } from './row-sentence.ts';
import { findFailoverOfIncident } from '../elections/failovers.ts';

/** If the incident has several failovers, the sentence is about the longest. */
export async function addFailedRounds(
  ask: TraceQueryFunction,
  incident: Incident,
  run: RunRows,
): Promise<Incident> {
  // The row already counts the leaders that could not commit.
  if (countUncommittedLeaders(incident.claims) > 0) return incident;
  const { coverage, protocol } = run.info;
  if (coverage.messages === 'none' || hasServerClocks(coverage) || incident.kind !== 'leader-lost')
    return incident;
  const longest = findFailoverOfIncident(incident, run);
  const rounds = longest && (await ask('electionRounds', { election: longest.election?.number ?? 'open' }));
  if (!rounds || rounds.missing) return incident;
  const parts = listNotableParts(rounds, { words: getVocabulary(protocol, coverage), coverage });
  const text = parts.find(({ kind }) => kind === 'failures' || kind === 'heartbeats')?.text;
  if (text === undefined) return incident;
  const hasOthers = selectClaims(incident.claims, 'leaderless').length > 1;
  const election = `${hasOthers ? `In the longest election, ${text}` : capitalize(text)}.`;
  return { ...incident, row: { ...incident.row, what: `${incident.row.what} ${election}`, election } };
}
