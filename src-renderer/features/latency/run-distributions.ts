import { computed } from 'vue';
import type { ComputedRef } from 'vue';
import {
  cdfFromBuckets,
  computeKsDistance,
  computeKsDistanceToSparseCdf,
  getQuantileFromCdf,
} from '../../../src-main/explain/charts/curves.ts';
import { cdfFromValues, type CdfCurve } from '../../../src-main/api/index.ts';
import type {
  DistributionMetric,
  LatencyMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import {
  isLatencyMetric,
  listLeaderlessDurationsMs,
  getElectionMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import type { LatencyData } from './latency-data.ts';
import { useOverlaidCurvesStore } from './overlay-store.ts';
import type { OverlaidRun } from './overlay-store.ts';

export interface Percentile {
  readonly ms: number;
  readonly isLowerBound: boolean;
}

/** One curve of the distribution chart, with the statistics for its table row. */
interface RunLatencyCurve {
  readonly name: string;
  readonly colour: string;
  readonly curve: CdfCurve;
  readonly published: boolean;
  /** The overlaid run that a click on the curve opens. Null for the open run and for published curves. */
  readonly run: OverlaidRun | null;
  /** The sample size. Null for published curves, where it is unknown. */
  readonly values: number | null;
  readonly p50: Percentile | null;
  readonly p99: Percentile | null;
  /** The number of values that are only lower bounds. They get no step, so the curve then ends below 1. */
  readonly bounds: number;
  /** The Kolmogorov–Smirnov distance from the open run's curve. Null for the open run itself, and with lower bounds. */
  readonly distance: number | null;
}

type Measured = Pick<LatencyData, 'elections' | 'leaderless' | 'measuredEndNs' | 'clients'>;
type Distribution = Pick<RunLatencyCurve, 'curve' | 'values' | 'p50' | 'p99' | 'bounds'>;

function listValues(
  { elections, leaderless, measuredEndNs }: Measured,
  subject: Exclude<DistributionMetric, LatencyMetric>,
): Percentile[] {
  if (subject === 'leaderless')
    return listLeaderlessDurationsMs(leaderless, measuredEndNs).map((ms, at) => ({
      ms,
      isLowerBound: leaderless[at]?.toNs === null,
    }));
  return elections.flatMap((row) => {
    const ms = getElectionMetric(row, subject);
    return ms === null ? [] : { ms, isLowerBound: subject === 'downtime' && row.isDowntimeOpen === true };
  });
}

/** @param least The curve with each lower bound at its value. */
function describeCurve(curve: CdfCurve, values: number | null, least = curve, bounds = 0): Distribution {
  const [p50 = null, p99 = null] = [0.5, 0.99].map((share) => {
    const ms = getQuantileFromCdf(least, share);
    return ms === null ? null : { ms, isLowerBound: ms !== getQuantileFromCdf(curve, share) };
  });
  return { curve, values, p50, p99, bounds };
}

/** Returns the distribution of a metric in a run. Latencies have the same percentiles as the key metrics. */
export function measureDistribution(of: Measured, subject: DistributionMetric): Distribution {
  if (isLatencyMetric(subject)) {
    if (!of.clients) return describeCurve([], 0);
    const kind = subject === 'read' ? 'reads' : 'writes';
    const { count, unanswered, p50, p99 } = of.clients.measures[kind];
    return {
      curve: cdfFromBuckets(of.clients.latencies[kind]),
      values: count,
      p50: p50 && { ms: p50.ns / 1e6, isLowerBound: p50.isLowerBound },
      p99: p99 && { ms: p99.ns / 1e6, isLowerBound: p99.isLowerBound },
      bounds: unanswered,
    };
  }
  const values = listValues(of, subject);
  const exact = values.flatMap(({ ms, isLowerBound }) => (isLowerBound ? [] : ms));
  const bounds = values.length - exact.length;
  const least = cdfFromValues(values.map(({ ms }) => ms));
  return describeCurve(cdfFromValues(exact, bounds), values.length, least, bounds);
}

/** Computes the distribution of the open run, followed by those of the overlays. */
export function useRunLatencyCurves(
  data: () => LatencyData | null,
  subject: () => DistributionMetric,
): ComputedRef<RunLatencyCurve[]> {
  const overlay = useOverlaidCurvesStore();
  const appearance = useAppearanceStore();
  return computed(() => {
    const own = data();
    if (own === null) return [];
    const ours = measureDistribution(own, subject());
    const runs = [
      { name: 'this run', run: null, ...ours },
      ...overlay.runs.map((run) => ({ name: run.title, run, ...measureDistribution(run, subject()) })),
    ];
    const published = subject() === 'election' ? overlay.published : [];
    const curves = published.flatMap(({ name: publication, curves: all }) =>
      all
        .filter(({ name }) => overlay.curves.includes(`${publication}/${name}`))
        .map(({ name, quantiles }) => ({
          name: `${name} ms, published`,
          run: null,
          ...describeCurve(quantiles, null),
        })),
    );
    return [...runs, ...curves]
      .filter(({ curve }) => curve.length > 0)
      .map(({ curve, ...rest }, at) => ({
        ...rest,
        curve,
        colour: appearance.tokens.curve(at + 1),
        published: rest.values === null,
        distance:
          curve === ours.curve || rest.bounds + ours.bounds > 0
            ? null
            : (rest.values === null ? computeKsDistanceToSparseCdf : computeKsDistance)(ours.curve, curve),
      }));
  });
}
