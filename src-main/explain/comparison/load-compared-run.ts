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
  RunMetrics,
  TraceClientMeasures,
  TraceInfo,
  TraceQueryFunction,
} from '../../api/index.ts';
import type { OperationMeasures } from '../../trace/model/load/client-meter.ts';
import { cutToWindow, isOfSetup, omitSetup } from '../../trace/model/load/measured-window.ts';
import { addInterval, type TimeInterval } from '../../trace/model/time-intervals.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { loadRunRows } from '../summary/load-run-rows.ts';
import { findSetupTimes } from './find-setup.ts';

/** The rows and numbers of a run. Its outages and elections leave out `setup`, and its outages lie in the measured time. */
export interface ComparedRunResults {
  readonly info: TraceInfo;
  /** The times in which the run made a chosen node the leader. */
  readonly setup: readonly TimeInterval[];
  readonly elections: readonly ElectionRow[];
  readonly leaderless: readonly LeaderlessPeriodRow[];
  readonly outages: readonly OutageRow[];
  readonly faults: readonly FaultRow[];
  readonly figures: RunMetrics;
  readonly clients: TraceClientMeasures;
  /** The writes of `clients`. Null unless the trace has all operations, and without percentiles unless it has their times. */
  readonly writes: OperationMeasures | null;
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
  const clients = await ask('clientMeasures', {});
  const placements = await findSetupTimes(ask, run, joinOutages(rows, getMeasuredEndNs(info)));
  const setup = [...clients.window.setup, ...placements].reduce<TimeInterval[]>(addInterval, []);
  const window = { ...clients.window, setup };
  const elections = run.elections.filter((row) => row.previousLeader === null || !isOfSetup(row, setup));
  const [figures, { findings }, totals, snapshotsInstalled] = await Promise.all([
    ask('figures', {}),
    ask('findings', {}),
    isLeaderlessProtocol(info.protocol) ? ask('totals', {}) : null,
    countInstalledSnapshots(ask, info),
  ]);
  return {
    info,
    setup,
    elections,
    leaderless: omitSetup(periods, setup),
    outages: info.forgotten.length > 0 ? omitSetup(rows, setup) : cutToWindow(rows, window),
    faults,
    figures,
    clients,
    writes: selectWrites(clients, info),
    findings,
    ballots: totals?.ballots,
    snapshotsInstalled,
  };
}

function selectWrites({ writes }: TraceClientMeasures, info: TraceInfo): OperationMeasures | null {
  if (getMeasureCertainty('operations', info.coverage) !== 'exact' || info.forgotten.length > 0) return null;
  const isTimed = getMeasureCertainty('latency', info.coverage) === 'exact';
  return isTimed ? writes : { ...writes, p50: null, p99: null, max: null };
}

/** Returns null unless the trace has every event of the lab's own nodes. */
async function countInstalledSnapshots(ask: TraceQueryFunction, info: TraceInfo): Promise<number | null> {
  const isOwn = info.system === undefined && getImportFormat(info.options) === undefined;
  if (!isOwn || info.gaps > 0 || info.forgotten.length > 0) return null;
  const { marks } = await ask('marks', { fromNs: 0, toNs: info.durationNs + 1, buckets: 1 });
  return marks.reduce((sum, { kind, count }) => sum + (kind === 'snapshot-installed' ? count : 0), 0);
}
