import { hasServerClocks, type TraceQueryFunction } from '../../api/index.ts';
import type { ObservedDelays } from '../../experiments/what-if/incident-model.ts';
import { loadLogEvidence, type DiagnosedRun } from '../../explain/causes/log-evidence.ts';
import { getQuantileForZScore } from '../../trace/model/faults/distribution.ts';
import { delayDistributionSchema } from '../../trace/model/faults/fault-schema.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';

/** The z-score of the 99th percentile. */
const Z_P99 = 2.33;

/** Collects the delays of a whole run from its faults, its zones and the warnings in its logs. */
export async function loadObservedDelays(
  ask: TraceQueryFunction,
  run: DiagnosedRun,
): Promise<ObservedDelays> {
  const { faults, info } = run;
  const logs = hasServerClocks(info.coverage) ? await loadLogEvidence(ask, run, 0) : undefined;
  const listLogged = (kind: ServerWarningKind): number[] =>
    logs?.warnings([kind], -Infinity, Infinity).map(({ worstNs = 0 }) => worstNs / 1e6) ?? [];
  const listParameter = (name: string): unknown[] =>
    faults.flatMap(({ parameters }) => (parameters as Record<string, unknown>)[name] ?? []);
  const listInjected = (name: string): number[] =>
    listParameter(name).map((value) => {
      const { data } = delayDistributionSchema.safeParse(value);
      return data ? getQuantileForZScore(data, Z_P99) : 0;
    });
  const getLongest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);
  const zones = info.zones?.all ?? [];
  const betweenMembers = zones.flatMap(({ nodes, roundTripsMs }) =>
    roundTripsMs.filter((_, to) => nodes.length > 0 && zones[to]?.nodes.length),
  );
  const pauses = faults.filter(({ type }) => type === 'pause');
  return {
    slowestSyncMs: getLongest([...listLogged('slow-disk'), ...listInjected('write')]),
    roundTripMs: getLongest(betweenMembers) + 2 * getLongest(listInjected('delay')),
    stallsMs: [
      ...listLogged('slow-heartbeat'),
      ...listParameter('busyMs').map(Number),
      ...pauses.flatMap(({ fromNs, toNs }) => (toNs === null ? [] : (toNs - fromNs) / 1e6)),
    ],
  };
}
