/** Loads what `quorum-lab run` says about a run: the opening of its summary, and the gist of Latency. */
import type { RunVerdict } from '../../../checks/model/run-verdict.ts';
import { selectClaims } from '../../../formats/model/diagnosis.ts';
import type { Incident, IncidentSummary } from '../../../formats/model/incidents.ts';
import type { WriteEffect } from '../../../formats/model/slowdowns.ts';
import { hasClientTimes, hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import { MANUAL_CLIENT } from '../../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { OperationRow } from '../../../trace/model/queries/rows.ts';
import { FEW_WRITES_MAX } from '../../fates/few-writes.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { formatFailoverTime, listFailovers, sortSlowestFirst } from '../../elections/failovers.ts';
import { describeSlowestPart, listNotableParts } from '../../elections/slowest-part.ts';
import {
  formatSlowdownComparison,
  listSlowdownCaveats,
  sortLargestFirst,
} from '../../slowdowns/describe-slowdowns.ts';
import { describeAllWrites } from '../../slowdowns/describe-write-latency.ts';
import { describeRunFates } from '../../fates/describe-notable-writes.ts';
import { loadRunFates, type RunFates } from '../../fates/load-run-fates.ts';
import { loadCasMismatches, type CasMismatches } from '../../wording/operation-totals.ts';
import { describeQuietFaults } from '../../story/other-faults.ts';
import { isOutage } from '../describe-claims.ts';
import type { RunRows } from '../find-incidents.ts';
import { loadIncidents } from '../load-incidents.ts';
import { summarizeIncidents } from '../load-summary.ts';
import { readRunTimers } from '../../causes/run-timers.ts';

export interface RunAccount extends Pick<
  IncidentSummary,
  'headline' | 'outcome' | 'facts' | 'caveats' | 'alerts' | 'lostWrites' | 'noWriteLost'
> {
  /** What the faults did to writes, beyond what the opening says. It may be empty. */
  readonly writes: string;
  /** Why the slowest election was slow. Empty if it needed no more than an election timeout. */
  readonly election: string;
  /** With many ranges, those `facts` that say what became of the writes in the range of the trace. */
  readonly rangeFates: readonly string[];
  readonly calls: StepCalls;
  readonly casMismatches: CasMismatches;
}

/** The first operations of the scenario's own steps, and the number of all. */
export interface StepCalls {
  readonly operations: readonly OperationRow[];
  readonly total: number;
  readonly fates: RunFates;
  readonly words: ProtocolVocabulary;
}

const CALLS_MAX = 200;

export async function loadRunAccount(ask: TraceQueryFunction, verdict: RunVerdict): Promise<RunAccount> {
  const loaded = await loadIncidents(ask);
  const { run } = loaded;
  const { info } = run;
  const fates = await loadRunFates(ask, info);
  // These sentences need no evidence for any incident.
  const summary = await summarizeIncidents(ask, { ...loaded, gravest: [] }, verdict, fates);
  const whole = { fromNs: 0, toNs: info.durationNs + 1 };
  return {
    ...summary,
    writes: info.groups ? '' : await describeWrites(ask, summary, run),
    election: info.groups ? '' : await describeSlowElection(ask, summary, run),
    rangeFates: info.groups ? describeRunFates(fates, info).map((text) => `${text}.`) : [],
    calls: {
      ...(await ask('operations', { ...whole, limit: CALLS_MAX, client: MANUAL_CLIENT })),
      fates,
      words: getVocabulary(info.protocol, info.coverage),
    },
    casMismatches: await loadCasMismatches(ask, info),
  };
}

async function describeWrites(
  ask: TraceQueryFunction,
  summary: IncidentSummary,
  run: RunRows,
): Promise<string> {
  const { incidents, quietFaults, alerts } = summary;
  const rowWith = (test: (effect: WriteEffect) => boolean): Incident['row'] | undefined =>
    incidents.find(({ faults }) => faults.some(({ effect }) => test(effect)))?.row;
  const unclear = rowWith((effect) => effect.kind === 'unknown' && effect.reason === 'inconclusive');
  // If no fault had an effect, the outcome has said so.
  const hasOtherEffects = quietFaults !== '' && incidents.some(({ isQuiet }) => !isQuiet);
  return [
    alerts.length === 0 && (await describeLatency(ask, summary, run)),
    rowWith(({ kind }) => kind === 'ended-outage')?.writes,
    unclear && `${unclear.what} ${unclear.writes}`,
    hasOtherEffects && describeQuietFaults(incidents, run, { isNumbered: false }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Describes the largest slowdown, as far as the opening has not, or else all writes. */
async function describeLatency(
  ask: TraceQueryFunction,
  summary: IncidentSummary,
  run: RunRows,
): Promise<string> {
  const [largest] = sortLargestFirst(summary.slowdowns);
  if (largest?.title === summary.headline) return '';
  if (largest)
    return [
      `${largest.title}.`,
      `${formatSlowdownComparison(largest, run)}.`,
      ...listSlowdownCaveats(largest),
    ].join(' ');
  if (!hasClientTimes(run.info.coverage)) return '';
  const { writes } = await ask('clientMeasures', {});
  const { title, text } = describeAllWrites(writes);
  // The writes that were answered say nothing about a run that ends in an outage.
  const isTypical =
    writes.count > FEW_WRITES_MAX && writes.p50?.isLowerBound === false && summary.recovered !== 'no';
  return isTypical ? `${title}. ${text}` : '';
}

async function describeSlowElection(
  ask: TraceQueryFunction,
  { incidents }: IncidentSummary,
  run: RunRows,
): Promise<string> {
  const { protocol, coverage } = run.info;
  const wording = { words: getVocabulary(protocol, coverage), coverage };
  if (!wording.words.isLed || hasServerClocks(coverage)) return '';
  const all = listFailovers(run);
  const [slowest] =
    incidents.some(({ kind }) => kind === 'no-leader') && all.length === 1 ? all : sortSlowestFirst(all);
  const rounds = slowest && (await ask('electionRounds', { election: slowest.election?.number ?? 'open' }));
  if (!rounds || rounds.missing === 'not-recorded') return '';
  // A leader that lost its quorum keeps its role, so no election is due.
  const [loss] = selectClaims(incidents.findLast(isOutage)?.claims ?? [], 'leader-lost');
  if (slowest.election === null && rounds.rounds.length === 0 && loss?.how === 'lost-quorum') return '';
  const hasSetback = listNotableParts(rounds, wording).some(
    ({ kind }) => kind === 'failures' || kind === 'no-quorum',
  );
  if (!hasSetback && rounds.ms * 1e6 <= readRunTimers(run.info).maxNs) return '';
  const which =
    all.length > 2
      ? `The slowest failover, at ${formatRunTime(run.info, slowest.startedNs)}, took ${formatFailoverTime(slowest)}. `
      : '';
  return `${which}${describeSlowestPart(rounds, wording)}.`;
}
