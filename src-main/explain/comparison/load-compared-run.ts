/** Loads the results of one run of a comparison. */
import {
  getImportFormat,
  getMeasureCertainty,
  getMeasuredEndNs,
  isLeaderlessProtocol,
  joinOutages,
} from '../../api/index.ts';
import type {
  BallotOutcomeCounts,
  ElectionRow,
  FaultRow,
  FindingRow,
  LeaderlessPeriodRow,
  OutageRow,
  RunHighlights,
  RunMetrics,
  TraceInfo,
  TraceQueryFunction,
  WriteLatency,
} from '../../api/index.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { loadRunRows } from '../summary/load-run-rows.ts';
import { findSetupTimes, omitSetup } from './find-setup.ts';

export interface ComparedWrites extends Pick<WriteLatency, 'p50' | 'p99'> {
  readonly sent: number;
  readonly acknowledged: number;
  /** The writes that failed, or whose outcome is unknown. Those in flight are in neither count. */
  readonly unacknowledged: number;
}

/** The rows and numbers of a run. Its outages, elections and wait leave out `setup`. */
export interface ComparedRunResults {
  readonly info: TraceInfo;
  /** The times in which the run made a chosen node the leader. */
  readonly setup: readonly TimeInterval[];
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly outages: readonly OutageRow[];
  readonly faults: readonly FaultRow[];
  readonly figures: RunMetrics;
  readonly unanswered: RunHighlights['unanswered'];
  /** Null unless the trace has all operations of the clients. */
  readonly writes: ComparedWrites | null;
  /** The findings that are stored in the trace. */
  readonly findings: readonly FindingRow[];
  /** The ballot counts. Only present for basic Paxos. */
  readonly ballots?: readonly BallotOutcomeCounts[] | undefined;
  /** The number of snapshots that nodes installed from a peer, if it is known. */
  readonly snapshotsInstalled?: number | null;
}

/** @param known The rows of the run, if they are already loaded. */
export async function loadComparedRun(ask: TraceQueryFunction, known?: RunRows): Promise<ComparedRunResults> {
  const run = known ?? (await loadRunRows(ask));
  const { info, periods, stalls, faults } = run;
  const rows: OutageRow[] = [
    ...periods.map(({ fromNs, toNs }) => ({ kind: 'leaderless' as const, fromNs, toNs })),
    ...stalls,
  ];
  const setup = await findSetupTimes(ask, run, joinOutages(rows, getMeasuredEndNs(info)));
  const outages = omitSetup(rows, setup);
  const elections = run.elections.filter(
    ({ electedNs, previousLeader }) =>
      previousLeader === null || !setup.some(({ fromNs, toNs }) => fromNs <= electedNs && electedNs <= toNs),
  );
  const [figures, unanswered, writes, { findings }, totals, snapshotsInstalled] = await Promise.all([
    ask('figures', {}),
    loadLongestWait(ask, setup, outages),
    loadWrites(ask, info),
    ask('findings', {}),
    isLeaderlessProtocol(info.protocol) ? ask('totals', {}) : null,
    countInstalledSnapshots(ask, info),
  ]);
  return {
    info,
    setup,
    elections,
    leaderless: omitSetup(periods, setup),
    outages,
    faults,
    figures,
    unanswered,
    writes,
    findings,
    ballots: totals?.ballots,
    snapshotsInstalled,
  };
}

type Wait = RunHighlights['unanswered'];

/** Returns the longest wait of the clients, other than one that only the setup explains. */
async function loadLongestWait(
  ask: TraceQueryFunction,
  setup: readonly TimeInterval[],
  outages: readonly OutageRow[],
): Promise<Wait> {
  const overlaps = (one: TimeInterval, other: Pick<OutageRow, 'fromNs' | 'toNs'>): boolean =>
    one.fromNs < (other.toNs ?? Infinity) && other.fromNs < one.toNs;
  const lengthOf = (wait: Wait): number => wait?.waitedNs ?? 0;

  async function skipSetup(wait: Wait, range: TimeInterval): Promise<Wait> {
    if (wait === null || !overlaps(wait, range)) return null;
    if (!setup.some((time) => overlaps(wait, time)) || outages.some((row) => overlaps(wait, row)))
      return wait;
    const before = await search({ fromNs: range.fromNs, toNs: wait.fromNs });
    const after = await search({ fromNs: wait.toNs, toNs: range.toNs });
    return lengthOf(before) > lengthOf(after) ? before : after;
  }
  async function search(range: TimeInterval): Promise<Wait> {
    return range.fromNs < range.toNs ? skipSetup((await ask('clientImpact', range)).unanswered, range) : null;
  }
  return skipSetup((await ask('keyMoments', {})).unanswered, { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER });
}

async function loadWrites(ask: TraceQueryFunction, info: TraceInfo): Promise<ComparedWrites | null> {
  if (getMeasureCertainty('operations', info.coverage) !== 'exact' || info.forgotten.length > 0) return null;
  if (info.operations === 0) return { sent: 0, acknowledged: 0, unacknowledged: 0, p50: null, p99: null };
  // Telling writes from reads takes a scan of all operations.
  const { hasReads: writesOnly } = await ask('operationKinds', {});
  const whole = { fromNs: 0, toNs: Math.ceil(info.durationNs) + 1, buckets: 1, writesOnly };
  const { buckets } = await ask('operationBuckets', whole);
  const { invoked = 0, acknowledged = 0, failed = 0, unknown = 0 } = buckets[0] ?? {};
  const isTimed = getMeasureCertainty('latency', info.coverage) === 'exact';
  const { p50 = null, p99 = null } = isTimed ? (await ask('writeLatency', {})).whole : {};
  return { sent: invoked, acknowledged, unacknowledged: failed + unknown, p50, p99 };
}

/** Returns null unless the trace has every event of the lab's own nodes. */
async function countInstalledSnapshots(ask: TraceQueryFunction, info: TraceInfo): Promise<number | null> {
  const isOwn = info.system === undefined && getImportFormat(info.options) === undefined;
  if (!isOwn || info.gaps > 0 || info.forgotten.length > 0) return null;
  const { marks } = await ask('marks', { fromNs: 0, toNs: info.durationNs + 1, buckets: 1 });
  return marks.reduce((sum, { kind, count }) => sum + (kind === 'snapshot-installed' ? count : 0), 0);
}
