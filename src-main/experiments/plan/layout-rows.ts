/** Builds the experiments of one layout, and its rows from their results. */
import { isDeepStrictEqual } from 'node:util';
import type { PlanExperiment, PlanRow } from '../model/plan.ts';
import type { PlanTimers } from '../model/plan-request.ts';
import {
  createFailoverExperiment,
  createStallExperiment,
  createWriteExperiment,
} from './experiment-files.ts';
import type { PlanInputs } from './inputs.ts';
import {
  countMembers,
  countToleratedFailures,
  getLongestRoundTripMs,
  listFatalZones,
  type Layout,
} from './layouts.ts';
import { summarizeValues, type TrialOrder } from './simulate.ts';
import { computeElectionProbability, estimateElections, estimateWriteStallSeconds } from './stalls.ts';
import { checkTimers, DEFAULT_TIMERS, formatFlags, listTimerSettings } from './timers.ts';

interface LayoutStudy {
  readonly experiments: readonly PlanExperiment[];
  readonly orders: readonly TrialOrder[];
  /** Returns one row for each timer setting, given the results of the orders. */
  createRows(
    values: ReadonlyMap<TrialOrder, readonly (readonly number[])[]>,
  ): Omit<PlanRow, 'isGivenLayout'>[];
}

export function studyLayout(inputs: PlanInputs, layout: Layout, trials: number): LayoutStudy {
  const { request, roundTrips, histogram, fsyncMs } = inputs;
  const delays = { roundTripMs: getLongestRoundTripMs(layout, roundTrips), fsyncMs };
  const settings = listTimerSettings(request, delays);
  const cluster = { request, layout, roundTrips, disk: histogram ?? fsyncMs };
  const runnable = settings.filter((timers) => checkTimers(timers, delays).canRun);
  const longest = runnable.at(-1);
  const hasFailover = longest !== undefined && countToleratedFailures(layout) > 0;
  // Write latency does not depend on the timers, and the longest timeout is the least likely to move the leader.
  const writes: TrialOrder | undefined = longest && {
    experiment: createWriteExperiment(cluster, longest),
    measure: 'commitLatency',
    numbers: layout.map(() => [1]),
  };
  const failover: TrialOrder | undefined = hasFailover
    ? {
        experiment: createFailoverExperiment(cluster, runnable),
        measure: 'leaderless',
        numbers: runnable.flatMap(() => shareTrials(layout, trials)),
      }
    : undefined;
  const orders = [failover, writes].filter((order) => order !== undefined);
  const stall =
    hasFailover && request.stallMs !== undefined
      ? [createStallExperiment(cluster, runnable, request.stallMs)]
      : [];

  return {
    orders,
    experiments: [...orders.map(({ experiment }) => experiment), ...stall],
    createRows(values) {
      const latencies = (writes && values.get(writes)) ?? [];
      const writeMs = Object.fromEntries(
        layout.flatMap(({ name }, at) => {
          const { p50 } = summarizeValues(latencies[at] ?? []);
          return p50 === null ? [] : [[name, p50]];
        }),
      );
      return settings.map((timers) => {
        const { canRun, problems } = checkTimers(timers, delays);
        const start = runnable.indexOf(timers) * layout.length;
        const byZone =
          (canRun && failover ? values.get(failover) : undefined)?.slice(start, start + layout.length) ?? [];
        return {
          members: countMembers(layout),
          zones: layout,
          timers,
          isDefault: isDeepStrictEqual(timers, DEFAULT_TIMERS[request.system]),
          isRequested: request.timers?.includes(timers) ?? false,
          flags: formatFlags(request.system, timers),
          failoverMs: summarizeValues(byZone.flat()),
          failoverP50MsByZone: Object.fromEntries(
            layout.map(({ name }, at) => [name, summarizeValues(byZone[at] ?? []).p50]),
          ),
          trials: byZone.flat().length,
          writeMs: canRun ? writeMs : {},
          ...(canRun ? computeStallEffects(inputs, timers, countMembers(layout)) : NO_STALL_EFFECTS),
          fatalZones: listFatalZones(layout),
          problems,
        };
      });
    },
  };
}

/** Gives each zone trials in proportion to its members. No two zones share a seed. */
function shareTrials(layout: Layout, trials: number): number[][] {
  const perMember = Math.ceil(trials / countMembers(layout));
  let next = 1;
  return layout.map(({ members }) => Array.from({ length: members * perMember }, () => next++));
}

type StallEffects = Pick<PlanRow, 'needlessElectionsPerMonth' | 'writeStallSecondsPerMonth' | 'stall'>;

const NO_STALL_EFFECTS: StallEffects = {
  needlessElectionsPerMonth: null,
  writeStallSecondsPerMonth: null,
  stall: null,
};

function computeStallEffects(
  { request: { system, stallMs }, histogram, fsyncsPerSecond }: PlanInputs,
  timers: PlanTimers,
  members: number,
): StallEffects {
  // The heartbeats of hashicorp/raft do not wait for the disk, so a stall causes no election.
  const isEtcd = system === 'etcd';

  return {
    needlessElectionsPerMonth:
      histogram && isEtcd ? estimateElections(histogram, fsyncsPerSecond, timers, members).perMonth : null,
    writeStallSecondsPerMonth:
      histogram && !isEtcd ? estimateWriteStallSeconds(histogram, fsyncsPerSecond) : null,
    stall:
      stallMs === undefined
        ? null
        : { electionProbability: isEtcd ? computeElectionProbability(stallMs, timers, members) : 0 },
  };
}
