/** Loads the two lines that open the Writes half of the Latency view, from the same result as Summary. */
import { formatDuration, hasClientTimes, type TraceQueryFunction } from '../../api/index.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { getPercentileMs } from '../../trace/model/queries/latency.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { loadIncidents, type RunIncidents } from '../summary/load-incidents.ts';
import { pluralize } from '../wording/format.ts';
import { addSlowParts } from './slow-parts.ts';
import { describeQuietFaults, sortLargestFirst } from './describe-slowdowns.ts';

export interface WritesAnswer {
  readonly headline: string;
  readonly sentence: string;
  /** The largest slowdown. */
  readonly slowdown: TimeInterval | null;
  /** The slowdowns in which only some writes were slow, each with the quantile of a typical slow write. */
  readonly tails: readonly { readonly fromNs: number; readonly quantile: number }[];
}

const SAMPLE_MAX = 5_000;

/** @param known The incidents of the run, if they are already loaded. */
export async function loadWritesAnswer(ask: TraceQueryFunction, known?: RunIncidents): Promise<WritesAnswer> {
  const { run, incidents, slowdowns } = known ?? (await loadIncidents(ask));
  const { coverage, durationNs } = run.info;
  if (!hasClientTimes(coverage))
    return {
      headline: 'The latency of writes is unknown',
      sentence: 'The history has no timestamps.',
      slowdown: null,
      tails: [],
    };
  const [largest] = await addSlowParts(ask, sortLargestFirst(slowdowns).slice(0, 1), run);
  const { title, text } = largest ?? (await describeAllWrites(ask, durationNs));
  const outageNs = sumDurationsNs([...run.periods, ...run.stalls], durationNs);
  const sentences = [
    text,
    slowdowns.length > 1 && `Summary lists ${pluralize(slowdowns.length - 1, 'smaller slowdown')}.`,
    outageNs > 0 && coverage.times === 'exact' && `Outages lasted ${formatDuration(outageNs)} in total.`,
    // A longer list would push the chart off the screen. Summary has it.
    run.faults.length <= 2 && describeQuietFaults(incidents, run),
  ];
  return {
    headline: title,
    sentence: sentences.filter(Boolean).join(' '),
    slowdown: largest ? { fromNs: largest.fromNs, toNs: largest.toNs } : null,
    tails: slowdowns.flatMap(({ fromNs, toNs, durationMs, tail, faults }) => {
      // A recurring fault slows only the writes of its own times.
      const share = tail?.share ?? (faults.length > 1 ? (durationMs * 1e6) / (toNs - fromNs) : 1);
      return share < 0.99 ? { fromNs, quantile: 1 - share / 2 } : [];
    }),
  };
}

async function describeAllWrites(
  ask: TraceQueryFunction,
  durationNs: number,
): Promise<{ title: string; text: string }> {
  const ranges = [{ fromNs: 0, toNs: durationNs + 1 }];
  const {
    tookNs = [],
    isAnswered = [],
    weight,
  } = (await ask('writeTimings', { ranges, limit: SAMPLE_MAX })).timings[0] ?? {};
  if (tookNs.length === 0) return { title: 'No client was writing', text: '' };
  const ascendingNs = new Float64Array(tookNs.filter((_, at) => isAnswered[at]).map(Number)).sort();
  if (ascendingNs.length === 0) return { title: 'No write was acknowledged', text: '' };
  const format = (share: number): string => formatDuration((getPercentileMs(ascendingNs, share) ?? 0) * 1e6);
  if (tookNs.length === 1) return { title: `The only write took ${format(1)}`, text: '' };
  return {
    title: `A typical write took ${format(0.5)}`,
    text:
      weight === 1
        ? `The slowest acknowledged write took ${format(1)}.`
        : `The slowest 1% took ${format(0.99)} or more.`,
  };
}
