/** Loads the results of one run of a comparison. */
import { loadRunActions, type RunActions } from '../../trace/model/actions/run-actions.ts';
import { getMeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import { getImportFormat } from '../../trace/model/coverage/imported.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { OperationMeasures } from '../../trace/model/load/client-meter.ts';
import { cutToWindow, isOfSetup, omitSetup } from '../../trace/model/load/measured-window.ts';
import { joinOutages } from '../../trace/model/outages/join-outages.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { BallotOutcomeCounts } from '../../trace/model/protocols/ballots.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { TraceClientMeasures, TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type {
  ElectionRow,
  FaultRow,
  FindingRow,
  LeaderlessPeriodRow,
  OutageRow,
} from '../../trace/model/queries/rows.ts';
import type { RunMetrics } from '../../trace/model/queries/run-metrics.ts';
import { addInterval, type TimeInterval } from '../../trace/model/time-intervals.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { loadRunRows } from '../summary/load-run-rows.ts';
import { findSetupTimes } from './find-setup.ts';

/** The rows and numbers of a run. Its outages and elections leave out `setup`, and its outages lie in the measured time. */
export interface ComparedRunResults {
  readonly info: TraceInfo;
  /** Set if the results begin at a fork point. What happened before it is then left out. */
  readonly forkNs?: Nanoseconds | undefined;
  /** The commands and faults of the whole run. */
  readonly actions: RunActions;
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

type MeasuredRows = Pick<
  ComparedRunResults,
  'setup' | 'elections' | 'leaderless' | 'outages' | 'faults' | 'clients'
>;

/**
 * @param known The rows of the run, if they are already loaded.
 * @param forkNs The fork point, if the run is compared with its fork or its original.
 */
export async function loadComparedRun(
  ask: TraceQueryFunction,
  known?: RunRows,
  forkNs?: Nanoseconds,
): Promise<ComparedRunResults> {
  const run = known ?? (await loadRunRows(ask));
  const { info } = run;
  const fromNs = forkNs ?? 0;
  const [rows, actions, figures, { findings }, totals, snapshotsInstalled] = await Promise.all([
    forkNs === undefined ? loadWholeRun(ask, run) : loadSinceFork(ask, run, forkNs),
    loadRunActions(ask),
    ask('figures', forkNs === undefined ? {} : { fromNs }),
    ask('findings', {}),
    isLeaderlessProtocol(info.protocol) ? ask('totals', {}) : null,
    countInstalledSnapshots(ask, info, fromNs),
  ]);
  return {
    info,
    forkNs,
    actions,
    ...rows,
    figures,
    writes: selectWrites(rows.clients, info),
    findings: findings.filter(({ atNs }) => atNs >= fromNs),
    ballots: totals?.ballots,
    snapshotsInstalled,
  };
}

async function loadWholeRun(ask: TraceQueryFunction, run: RunRows): Promise<MeasuredRows> {
  const { info, periods, faults } = run;
  const rows = listOutages(run);
  const clients = await ask('clientMeasures', {});
  const placements = await findSetupTimes(ask, run, joinOutages(rows, getMeasuredEndNs(info)));
  const setup = [...clients.window.setup, ...placements].reduce<TimeInterval[]>(addInterval, []);
  return {
    setup,
    elections: run.elections.filter((row) => row.previousLeader === null || !isOfSetup(row, setup)),
    leaderless: omitSetup(periods, setup),
    outages:
      info.forgotten.length > 0 ? omitSetup(rows, setup) : cutToWindow(rows, { ...clients.window, setup }),
    faults,
    clients,
  };
}

/** Both runs are measured from the fork point to their last step, whatever their scenarios would measure. */
async function loadSinceFork(
  ask: TraceQueryFunction,
  run: RunRows,
  fromNs: Nanoseconds,
): Promise<MeasuredRows> {
  const { info, periods, elections, faults } = run;
  const toNs = Math.max(fromNs, getMeasuredEndNs(info));
  const measures = await ask('clientMeasures', { ranges: [{ fromNs, toNs }] });
  const window = { ...measures.window, fromNs, toNs, endNs: toNs, setup: [] };
  // A fork on real processes starts without a leader. If it has none yet, its clients wait as in any other outage.
  const [first] = elections;
  const ledNs = first ? first.electedNs + (first.firstCommitMs ?? 0) * 1e6 : null;
  const isUnled = !isLeaderlessProtocol(info.protocol) && (first?.electedNs ?? Infinity) > fromNs;
  const unled = isUnled ? [{ kind: 'leaderless' as const, fromNs, toNs: ledNs }] : [];
  return {
    setup: [],
    elections: elections.filter(({ electedNs }) => electedNs > fromNs),
    leaderless: cutToWindow(periods, window),
    outages: cutToWindow([...unled, ...listOutages(run)], window),
    faults: faults
      .filter((fault) => (fault.toNs ?? Infinity) > fromNs)
      .map((fault) => ({ ...fault, fromNs: Math.max(fault.fromNs, fromNs) })),
    clients: { ...measures, window },
  };
}

function listOutages({ periods, stalls }: RunRows): OutageRow[] {
  return [...periods.map(({ fromNs, toNs }) => ({ kind: 'leaderless' as const, fromNs, toNs })), ...stalls];
}

function selectWrites({ writes }: TraceClientMeasures, info: TraceInfo): OperationMeasures | null {
  if (getMeasureCertainty('operations', info.coverage) !== 'exact' || info.forgotten.length > 0) return null;
  const isTimed = getMeasureCertainty('latency', info.coverage) === 'exact';
  return isTimed ? writes : { ...writes, p50: null, p99: null, max: null };
}

/** Returns null unless the trace has every event of the lab's own nodes. */
async function countInstalledSnapshots(
  ask: TraceQueryFunction,
  info: TraceInfo,
  fromNs: Nanoseconds,
): Promise<number | null> {
  const isOwn = info.system === undefined && getImportFormat(info.options) === undefined;
  if (!isOwn || info.gaps > 0 || info.forgotten.length > 0) return null;
  const { marks } = await ask('marks', { fromNs, toNs: Math.max(fromNs, info.durationNs) + 1, buckets: 1 });
  return marks.reduce((sum, { kind, count }) => sum + (kind === 'snapshot-installed' ? count : 0), 0);
}
