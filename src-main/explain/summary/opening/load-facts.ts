/** Loads the results that follow the outcome: the first leader, catch-up times, and that no write was lost. */
import type { IncidentSummary } from '../../../formats/model/incidents.ts';
import { describeCatchUps } from './catch-up-sentences.ts';
import { isFirstLeaderMain } from './headline.ts';
import { haveChecksFoundAllWrites, NO_WRITE_LOST } from './no-write-lost.ts';
import { findUnresolved } from './recovery.ts';
import type { RunResult } from './run-result.ts';
import type { OptionalParts } from './optional-parts.ts';

type Facts = Pick<IncidentSummary, 'facts' | 'firstLeaderWaitMs' | 'catchUps' | 'noWriteLost'>;

export async function loadFacts(parts: OptionalParts, result: RunResult): Promise<Facts> {
  const { info, firstLeader, verdict, violated } = result;
  // After a violation, the entries that a node missed may no longer exist.
  const hasCatchUps = !info.groups && violated.length === 0;
  const { catchUps = [] } =
    (hasCatchUps && (await parts.load('how long nodes took to catch up', (ask) => ask('catchUps', {})))) ||
    {};
  // Only the next leader shows what the nodes have kept, so the checks prove nothing about a run that ends in an outage.
  const isOver = info.status === 'complete' && !info.isMissingEvents && findUnresolved(result) === undefined;
  const noWriteLost = isOver && !info.groups && verdict !== null && haveChecksFoundAllWrites(verdict.rules);
  const facts = [
    ...(firstLeader && !isFirstLeaderMain(result) ? [`The cluster ${firstLeader.predicate}.`] : []),
    ...describeCatchUps(catchUps, info),
    ...(noWriteLost ? [NO_WRITE_LOST] : []),
  ];
  return { facts, firstLeaderWaitMs: firstLeader?.ms ?? null, catchUps, noWriteLost };
}
