/** Loads the two lines that open the Writes half of the Latency view, from the same result as Summary. */
import type { OperationId } from '../../consensus/replica.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { hasClientTimes } from '../../trace/model/coverage/coverage.ts';
import type { WriteFates } from '../../trace/model/fates/write-fate.ts';
import { isOverload } from '../../trace/model/load/backlog.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { describeBacklog, formatOverloadTitle } from '../../trace/wording/describe-load.ts';
import { describeFewWrites, loadFewWrites } from '../fates/few-writes.ts';
import { isOutage } from '../summary/describe-claims.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { formatTotalTime, listRowOutages, sumOutageRowsNs } from '../summary/leaderless-time.ts';
import { loadIncidents, type RunIncidents } from '../summary/load-incidents.ts';
import { isPlanned } from '../summary/opening/headline.ts';
import { describeMeasuredTime } from '../wording/describe-measures.ts';
import { pluralize } from '../wording/format.ts';
import { addSlowParts } from './slow-parts.ts';
import { describeQuietFaults } from '../story/other-faults.ts';
import { isSevere, sortLargestFirst } from './describe-slowdowns.ts';
import { describeAllWrites } from './describe-write-latency.ts';

export interface WritesAnswer {
  readonly headline: string;
  readonly sentence: string;
  /** The largest slowdown. */
  readonly slowdown: TimeInterval | null;
  /** The slowdowns in which only some writes were slow, each with the quantile of a typical slow write. */
  readonly tails: readonly { readonly fromNs: number; readonly quantile: number }[];
  /** The write whose latency is the median of the measured time, if the run has no slowdown. */
  readonly typicalWrite: OperationId | null;
  /** Set if the writes are so few that they are listed instead of drawn. */
  readonly fates?: WriteFates;
}

const NO_LATENCY = { slowdown: null, tails: [], typicalWrite: null } as const;

/** @param known The incidents of the run, if they are already loaded. */
export async function loadWritesAnswer(ask: TraceQueryFunction, known?: RunIncidents): Promise<WritesAnswer> {
  const { run, incidents, slowdowns } = known ?? (await loadIncidents(ask));
  const { coverage } = run.info;
  if (!hasClientTimes(coverage))
    return {
      ...NO_LATENCY,
      headline: 'The latency of writes is unknown',
      sentence: 'The history has no timestamps.',
    };
  const fates = slowdowns.length === 0 && (await loadFewWrites(ask, run.info));
  if (fates) {
    const { title, text } = describeFewWrites(fates, getVocabulary(run.info.protocol, coverage));
    const sentence = [text, describeOutageTime(run, incidents)].filter(Boolean).join(' ');
    return { ...NO_LATENCY, headline: title, sentence, fates };
  }
  const [largest] = await addSlowParts(ask, sortLargestFirst(slowdowns).slice(0, 1), run);
  const { title, text, typicalWrite } = largest
    ? { ...largest, typicalWrite: null }
    : await loadAllWrites(ask);
  const { backlog } = await ask('backlog', {});
  const load = backlog && describeBacklog(backlog, run.info.simulated !== undefined);
  const overload = backlog && isOverload(backlog) ? formatOverloadTitle(backlog) : undefined;
  const isOverloadMain = overload !== undefined && !slowdowns.some(isSevere);
  const sentences = [
    ...(isOverloadMain ? [load, `${title}.`, text] : [text, overload && `${overload}.`, load]),
    slowdowns.length > 1 && `Summary lists ${pluralize(slowdowns.length - 1, 'smaller slowdown')}.`,
    describeOutageTime(run, incidents),
    // A longer list would push the chart off the screen. Summary has it.
    run.faults.length <= 2 && describeQuietFaults(incidents, run, { isNumbered: false }),
  ];
  return {
    headline: isOverloadMain ? overload : title,
    sentence: sentences.filter(Boolean).join(' '),
    slowdown: largest ? { fromNs: largest.fromNs, toNs: largest.toNs } : null,
    tails: slowdowns.flatMap(({ fromNs, toNs, durationMs, tail, faults }) => {
      // A recurring fault slows only the writes of its own times.
      const share = tail?.share ?? (faults.length > 1 ? (durationMs * 1e6) / (toNs - fromNs) : 1);
      return share < 0.99 ? { fromNs, quantile: 1 - share / 2 } : [];
    }),
    typicalWrite,
  };
}

async function loadAllWrites(
  ask: TraceQueryFunction,
): Promise<{ title: string; text: string; typicalWrite: OperationId | null }> {
  const measures = await ask('clientMeasures', {});
  const { title, text } = describeAllWrites(measures.writes);
  return {
    title,
    text: `${text} ${describeMeasuredTime(measures)}`.trim(),
    typicalWrite: measures.typicalWrite,
  };
}

/** Gives the total time in outages, and says how it differs from the time in Summary's headline. */
function describeOutageTime(run: RunRows, incidents: readonly Incident[]): string | false {
  const { info } = run;
  const ns = sumOutageRowsNs(run, info);
  if (ns === 0 || info.coverage.times !== 'exact') return false;
  const hasTransfers = incidents.some((one) => isOutage(one) && isPlanned(one, info));
  const isStartSlow = incidents.some(({ kind }) => kind === 'no-leader');
  const subject = `Outages${hasTransfers ? ' and planned transfers' : ''}${isStartSlow ? ' after the first election' : ''}`;
  return `${subject} lasted ${formatTotalTime(listRowOutages(run, info), info)} in total.`;
}
