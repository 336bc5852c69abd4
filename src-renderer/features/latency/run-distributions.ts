import { computed } from 'vue';
import type { ComputedRef } from 'vue';
import {
  cdfFromBuckets,
  computeKsDistance,
  computeKsDistanceToSparseCdf,
  getQuantileFromCdf,
} from '../../../src-main/explain/charts/curves.ts';
import { cdfFromValues, type CdfCurve } from '../../../src-main/api/index.ts';
import type { DistributionMetric } from '../../../src-main/explain/charts/distribution-metrics.ts';
import {
  listLeaderlessDurationsMs,
  getElectionMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import type { LatencyData } from './latency-data.ts';
import { useOverlaidCurvesStore } from './overlay-store.ts';
import type { OverlaidRun } from './overlay-store.ts';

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
  readonly p50: number | null;
  readonly p99: number | null;
  /** The length so far of an outage that never ended. Values from this one upwards are lower bounds. */
  readonly boundMs?: number | undefined;
  /** The Kolmogorov–Smirnov distance from the open run's curve. Null for the open run itself. */
  readonly distance: number | null;
}

type Measured = Pick<LatencyData, 'elections' | 'leaderless' | 'measuredEndNs' | 'classes' | 'whole'>;

function valuesOf(
  { elections, leaderless, measuredEndNs }: Measured,
  subject: Exclude<DistributionMetric, 'operation'>,
): number[] {
  if (subject === 'leaderless') return listLeaderlessDurationsMs(leaderless, measuredEndNs);
  return elections.flatMap((row) => getElectionMetric(row, subject) ?? []);
}

type Distribution = Pick<RunLatencyCurve, 'curve' | 'values' | 'p50' | 'p99' | 'boundMs'>;

function describeCurve(curve: CdfCurve, values: number | null): Distribution {
  return { curve, values, p50: getQuantileFromCdf(curve, 0.5), p99: getQuantileFromCdf(curve, 0.99) };
}

/** Returns the distribution of a metric in a run. Operations have the same percentiles as in the key metrics. */
export function measureDistribution(of: Measured, subject: DistributionMetric): Distribution {
  if (subject === 'operation')
    return {
      curve: cdfFromBuckets(of.classes),
      values: of.classes.reduce((sum, { count }) => sum + count, 0),
      p50: of.whole?.p50Ms ?? null,
      p99: of.whole?.p99Ms ?? null,
    };
  const values = valuesOf(of, subject);
  const isOpen = subject === 'leaderless' && of.leaderless.at(-1)?.toNs === null;
  return {
    ...describeCurve(cdfFromValues(values), values.length),
    ...(isOpen && { boundMs: values.at(-1) }),
  };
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
          curve === ours.curve
            ? null
            : (rest.values === null ? computeKsDistanceToSparseCdf : computeKsDistance)(ours.curve, curve),
      }));
  });
}
