/** Builds the experiments of one layout, and its rows from their results. */
import { isDeepStrictEqual } from 'node:util';
import { sortAscending } from '../../runtime/quantile.ts';
import type { PlanExperiment, PlanRow } from '../model/plan.ts';
import type { PlanTimers } from '../model/plan-request.ts';
import { mean } from '../statistics/quantiles.ts';
import {
  createFailoverExperiment,
  createStallExperiment,
  createWriteExperiment,
  WRITES_MEASURED,
} from './experiment-files.ts';
import { getDelays, type PlanInputs } from './inputs.ts';
import { countMembers, countToleratedFailures, listFatalZones, type Layout } from './layouts.ts';
import { searchTimers, type TimerChoice } from './search-timers.ts';
import { simulate, summarizeValues, type TrialOrder } from './simulate.ts';
import { computeElectionProbability, estimateElections, estimateWriteStallSeconds } from './stalls.ts';
import { addDatabaseSyncs } from './syncs.ts';
import { formatFlags } from './timer-advice.ts';
import { checkTimers, DEFAULT_TIMERS, listTimerSettings } from './timers.ts';

interface LayoutStudy {
  readonly layout: Layout;
  readonly choice: TimerChoice | undefined;
  readonly experiments: readonly PlanExperiment[];
  readonly orders: readonly TrialOrder[];
  /** Returns one row for each timer setting, given the results of the orders. */
  createRows(
    values: ReadonlyMap<TrialOrder, readonly (readonly number[])[]>,
  ): Omit<PlanRow, 'isGivenLayout'>[];
}

export function studyLayout(inputs: PlanInputs, layout: Layout, trials: number): LayoutStudy {
  const { request, roundTrips, disk } = inputs;
  const delays = getDelays(inputs, layout);
  const choice = searchTimers(inputs, delays, countMembers(layout));
  const settings = listTimerSettings(request, delays, choice?.timers);
  const cluster = { request, layout, roundTrips, disk };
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
    layout,
    choice,
    orders,
    experiments: [...orders.map(({ experiment }) => experiment), ...stall],
    createRows(values) {
      const latencies = (writes && values.get(writes)) ?? [];
      const writeMs = Object.fromEntries(
        layout.flatMap(({ name }, at) => {
          const { p50 } = summarizeValues(latencies[at] ?? []);
          return p50 === null ? [] : [[name, predictWriteMs(inputs, p50)]];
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
          problems: byZone.flat().includes(Infinity)
            ? [...problems, 'A simulated cluster did not recover from the crash of its leader.']
            : problems,
        };
      });
    },
  };
}

/** Returns a plan's median write latency for a leader in each zone, without simulating any failover. */
export async function simulateWrites(inputs: PlanInputs, layout: Layout): Promise<PlanRow['writeMs']> {
  const study = studyLayout(inputs, layout, 1);
  const values = await simulate(
    study.orders.filter(({ measure }) => measure === 'commitLatency'),
    { threads: 1 },
  );
  return Object.fromEntries(study.createRows(values).flatMap(({ writeMs }) => Object.entries(writeMs)));
}

/**
 * Returns the median write latency, given the one in the simulation. Fast and slow writes can alternate, so this is
 * the mean of the two middle values.
 */
export function predictWriteMs({ request, fsyncMs }: PlanInputs, simulatedMs: number): number {
  const sorted = sortAscending(addDatabaseSyncs(request.system, simulatedMs, fsyncMs, WRITES_MEASURED));
  const middle = WRITES_MEASURED / 2;
  return Math.round(10 * mean(sorted.slice(middle - 1, middle + 1))) / 10;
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
