import type { ElectionRow, LeaderlessPeriodRow } from '../../../src-main/api/index.ts';
import { cdfFromBuckets, findNearestIndex } from '../../../src-main/explain/charts/curves.ts';
import type {
  ElectionMetric,
  DistributionMetric,
  LatencyMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import {
  isLatencyMetric,
  listLeaderlessDurationsMs,
  getElectionMetric,
} from '../../../src-main/explain/charts/distribution-metrics.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import type { LatencyData } from './latency-data.ts';

/** Returns the election whose metric `part` is closest to `ms`. */
function findElectionByDuration(
  elections: readonly ElectionRow[],
  part: ElectionMetric,
  ms: number,
): ElectionRow | undefined {
  const values = elections.map((row) => getElectionMetric(row, part));
  return elections[findNearestIndex(values, ms)];
}

/** Returns the leaderless period whose length is closest to `ms`. */
function findLeaderlessByDuration(
  { leaderless, measuredEndNs }: Pick<LatencyData, 'leaderless' | 'measuredEndNs'>,
  ms: number,
): LeaderlessPeriodRow | undefined {
  return leaderless[findNearestIndex(listLeaderlessDurationsMs(leaderless, measuredEndNs), ms)];
}

/**
 * In a run that is overlaid on the chart, finds the election or leaderless period whose duration is closest
 * to `ms`. Returns undefined if the metric is operation latency, because operations can be looked up only in
 * the open run.
 */
export function findPeriodWithClosestDuration(
  run: Pick<LatencyData, 'elections' | 'leaderless' | 'measuredEndNs'>,
  subject: DistributionMetric,
  ms: number,
): { readonly atNs: number; readonly select?: string } | undefined {
  if (isLatencyMetric(subject)) return undefined;
  if (subject === 'leaderless') {
    const period = findLeaderlessByDuration(run, ms);
    if (period === undefined) return undefined;
    const { fromNs: atNs, election } = period;
    return election === null ? { atNs } : { atNs, select: `election:${election}` };
  }
  const election = findElectionByDuration(run.elections, subject, ms);
  return election && { atNs: election.startedNs, select: `election:${election.number}` };
}

/** Returns a function that shows a time range in the Timeline, with the cursor at its start. */
export function useShowPeriod(): (period: { readonly fromNs: number; readonly toNs: number }) => void {
  const cursor = useCursorStore();
  const timeline = useTimelineStore();
  const view = useViewStore();
  return ({ fromNs, toNs }) => {
    cursor.pause();
    timeline.show(fromNs, toNs);
    cursor.seek(fromNs);
    view.show('timeline');
  };
}

/** Returns a function that shows the rounds of a leaderless period or, if it had no election, its Timeline. */
export function useShowLeaderlessPeriod(
  data: () => LatencyData | null,
): (period: LeaderlessPeriodRow) => void {
  const run = useRunStore();
  const place = useFailoverPlaceStore();
  const showPeriod = useShowPeriod();
  return ({ fromNs, toNs }) => {
    const failover = data()?.failovers.find(({ startedNs }) => startedNs === fromNs);
    if (failover) place.show(failover);
    else showPeriod({ fromNs, toNs: toNs ?? run.endNs });
  };
}

/**
 * Returns a function that finds an election or operation in the open run that took about `ms` milliseconds.
 * It shows an election's rounds, or an operation's path.
 */
export function useShowLatencySample(
  data: () => LatencyData | null,
): (subject: DistributionMetric, ms: number) => Promise<void> {
  const run = useRunStore();
  const writes = useWritesPlaceStore();
  const place = useFailoverPlaceStore();
  const announcer = useAnnouncer();
  const showLeaderlessPeriod = useShowLeaderlessPeriod(data);

  async function showOperation(subject: LatencyMetric, ms: number): Promise<void> {
    const isRead = subject === 'read';
    const histogram = data()?.clients?.latencies[isRead ? 'reads' : 'writes'];
    if (histogram === undefined) return;
    const midpoints = cdfFromBuckets(histogram).map(({ value }) => value);
    const toNs = (histogram.classes[findNearestIndex(midpoints, ms)]?.toMs ?? ms) * 1e6;
    // Search slightly beyond the histogram bucket, because its upper bound is rounded.
    const { operation } = await run.query('operationTaking', {
      fromNs: toNs * 0.95,
      toNs: toNs * 1.001,
      isRead,
    });
    if (operation) writes.showWrite(operation.id);
  }

  return async (subject, ms) => {
    if (isLatencyMetric(subject)) {
      await showOperation(subject, ms).catch((cause: unknown) => announcer.announceError(formatError(cause)));
      return;
    }
    if (subject === 'leaderless') {
      const loaded = data();
      const period = loaded && findLeaderlessByDuration(loaded, ms);
      if (period) showLeaderlessPeriod(period);
      return;
    }
    const election = findElectionByDuration(data()?.elections ?? [], subject, ms);
    if (election) place.show({ startedNs: election.startedNs, election });
  };
}
