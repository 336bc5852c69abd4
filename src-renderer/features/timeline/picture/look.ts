/** Loads everything that is needed to draw one view of the Timeline. */
import type {
  BallotCrowd,
  BallotRow,
  ElectionRow,
  EventDetail,
  FaultRow,
  FindingRow,
  LaneMark,
  LaneSegment,
  LeaderlessRow,
  LeaseStretch,
  MessageClass,
  MessageRow,
  NodeId,
  OperationBucket,
  OperationRow,
  QueryAnswer,
  QueryName,
  QueryParams,
  TimelineFilter,
} from '../../../../src-main/api/index.ts';
import { inRows } from '../../../../src-main/api/index.ts';
import { isInterruption } from '../../../drawing/spans.ts';
import { roundBuckets } from '../../../drawing/ticks.ts';
import type { Viewport } from '../../../drawing/viewport.ts';
import { contestsOf, type SlotContest } from '../../../wording/ballots.ts';
import { spanOf } from '../../../drawing/viewport.ts';
import { usualFlightNs } from './arrows.ts';
import type { LoadedFor } from './buffer.ts';
import { columnFor, messageLimit, wantedWindow } from './buffer.ts';
import type { SilentStretch } from './clients.ts';
import { silentStretches } from './clients.ts';
import type { Haze } from './haze.ts';
import { buildHaze } from './haze.ts';
import type { LogCourse } from './log-strip.ts';
import { logCourse } from './log-strip.ts';

/** The data of a run that does not depend on the visible range. */
export interface RunFacts {
  readonly elections: readonly ElectionRow[];
  /** The periods in which a leader could not commit and then recovered without an election. */
  readonly interruptions: readonly LeaderlessRow[];
  readonly faults: readonly FaultRow[];
  readonly findings: readonly FindingRow[];
  /** The operator commands that were rejected. */
  readonly refused: readonly EventDetail[];
}

/** The counts of the messages that match the filter. */
export interface Passing {
  /** The number of messages in the view, matching or not. */
  readonly all: number;
  /** The number of matching messages in the view. */
  readonly total: number;
  /** The number of matching messages that are drawn. If there are too many, they are sampled evenly. */
  readonly drawn: number;
  /** The range that was searched. It may be incomplete, because searching a whole run can take too long. */
  readonly searched: Viewport;
}

/** The result of one load: everything that the Timeline draws. */
export interface TimelineData extends RunFacts {
  readonly loaded: LoadedFor;
  readonly segments: readonly LaneSegment[];
  readonly leases: readonly LeaseStretch[];
  /** The messages that are drawn as individual arrows. */
  readonly messages: readonly MessageRow[];
  /** The median transit time of those messages. */
  readonly flightNs: number;
  /** The message classes that are too dense for arrows and appear in the heat map instead. */
  readonly crowded: readonly MessageClass[];
  readonly haze: Haze | null;
  /** Null if no filter is active. */
  readonly passing: Passing | null;
  readonly buckets: readonly OperationBucket[];
  /** The periods in which clients waited and no operation was acknowledged. */
  readonly silences: readonly SilentStretch[];
  /** The individual client operations, or null if there are too many. */
  readonly operations: readonly OperationRow[] | null;
  readonly marks: readonly LaneMark[];
  /**
   * The individual ballots of basic Paxos. If there are too many, `crowds` has their counts by outcome
   * instead.
   */
  readonly ballots: readonly BallotRow[];
  readonly crowds: readonly BallotCrowd[];
  /** The slots that those ballots competed for. */
  readonly contests: readonly SlotContest[];
  readonly logs: LogCourse;
}

export type Query = <Q extends QueryName>(name: Q, params: QueryParams<Q>) => Promise<QueryAnswer<Q>>;

export interface Wish {
  readonly view: Viewport;
  readonly plotPx: number;
  readonly nodes: readonly NodeId[];
  readonly edgeNs: number;
  readonly heartbeats: boolean;
  /** True for leader-based protocols, for which ballots are not loaded. */
  readonly isLed: boolean;
  /**
   * Limits the messages to those that match. They are then always drawn as arrows, sampled evenly if there
   * are too many.
   */
  readonly filter?: TimelineFilter | undefined;
}

/** The bucket width, in columns, for the bars of the clients row and for lane markers. */
const BAR_COLUMNS = 3;
/**
 * Operations are drawn individually only if both the view's width and their number are within these limits.
 */
const OPERATIONS_NS_MAX = 1_000_000_000;
const OPERATIONS_MAX = 500;
/** The maximum number of individual ballots across three viewports, which leaves a few pixels for each. */
const BALLOTS_MAX = 900;
const NO_BALLOTS = { ballots: [], crowds: [] } as const;

export async function askFacts(query: Query): Promise<RunFacts> {
  const [elections, leaderless, faults, findings, refused] = await Promise.all([
    query('elections', {}),
    query('leaderless', {}),
    query('faults', {}),
    query('findings', {}),
    askRefused(query),
  ]);
  return {
    elections: elections.elections,
    interruptions: leaderless.leaderless.filter(isInterruption),
    faults: faults.faults,
    findings: findings.findings,
    refused,
  };
}

/** Far more commands than a manually controlled run has. */
const COMMANDS_MAX = 2_000;

async function askRefused(query: Query): Promise<EventDetail[]> {
  const { events } = await query('events', {
    fromNs: 0,
    toNs: Number.MAX_SAFE_INTEGER,
    limit: COMMANDS_MAX,
    filter: { kinds: ['operator'] },
  });
  return events.filter(({ event }) => event.kind === 'operator' && event.refused !== undefined);
}

/**
 * Loads the data for a view.
 * @throws The reader's error if a query fails.
 */
export async function askTimeline(query: Query, facts: RunFacts, wish: Wish): Promise<TimelineData> {
  const { view, plotPx, nodes, edgeNs } = wish;
  const columnNs = columnFor(view, plotPx);
  const columns = wantedWindow(view, columnNs, edgeNs);
  const { fromNs, toNs } = columns;
  const window = { fromNs, toNs };
  const bars = roundBuckets(window, columnNs * BAR_COLUMNS);
  const [lanes, traffic, clients, commits, marks, ballots, operations] = await Promise.all([
    query('lanes', window),
    askMessages(query, wish, columns),
    query('operationBuckets', bars),
    query('commits', columns),
    query('marks', bars),
    wish.isLed ? NO_BALLOTS : query('ballots', { ...bars, limit: BALLOTS_MAX }),
    spanOf(view) <= OPERATIONS_NS_MAX
      ? query('operations', { ...window, limit: OPERATIONS_MAX, allOrNone: true })
      : null,
  ]);
  return {
    ...facts,
    loaded: { window, columnNs, edgeNs },
    segments: lanes.segments,
    leases: lanes.leases,
    messages: traffic.rows,
    flightNs: usualFlightNs(traffic.rows),
    crowded: traffic.crowded,
    passing: traffic.passing,
    haze: traffic.haze.length > 0 ? buildHaze(traffic, nodes, columns) : null,
    buckets: clients.buckets,
    silences: silentStretches(clients.buckets, facts.elections),
    operations: operations && operations.total <= OPERATIONS_MAX ? operations.operations : null,
    marks: marks.marks,
    ballots: ballots.ballots,
    crowds: ballots.crowds,
    contests: contestsOf(ballots.ballots),
    logs: logCourse(commits, columns),
  };
}

/** The messages to draw as arrows, and the counts of the rest. */
interface Traffic extends Omit<QueryAnswer<'traffic'>, 'rows'> {
  rows: MessageRow[];
  passing: Passing | null;
}

async function askMessages(
  query: Query,
  wish: Wish,
  columns: { fromNs: number; toNs: number; buckets: number },
): Promise<Traffic> {
  const { plotPx, heartbeats, filter } = wish;
  const limit = 3 * messageLimit(plotPx);
  if (filter)
    return { crowded: [], haze: [], ...(await askPassing(query, wish, columns, { limit, filter })) };
  const { rows, crowded, haze } = await query('traffic', { ...columns, limit, heartbeats });
  return { rows: inRows(rows), crowded, haze, passing: null };
}

/**
 * Loads the matching messages in the view and, if the search is fast enough, those on either side for
 * panning.
 */
async function askPassing(
  query: Query,
  { view, edgeNs, heartbeats }: Wish,
  { fromNs, toNs }: Viewport,
  asked: { limit: number; filter: TimelineFilter },
): Promise<{ rows: MessageRow[]; passing: Passing }> {
  const viewFromNs = Math.max(Math.floor(view.fromNs), 0);
  const viewToNs = Math.max(Math.ceil(Math.min(view.toNs, edgeNs + 1)), viewFromNs + 1);
  const { rows, total, all, goOnNs } = await query('messages', {
    fromNs: viewFromNs,
    toNs: viewToNs,
    heartbeats,
    ...asked,
  });
  const counts = { total, all: all ?? total, drawn: rows.length };
  const inView = {
    rows,
    passing: { ...counts, searched: { fromNs: viewFromNs, toNs: goOnNs ?? viewToNs } },
  };
  const isWhole = fromNs >= viewFromNs && Math.min(toNs, edgeNs) < viewToNs;
  if (goOnNs !== undefined || isWhole) return inView;
  const around = await query('messages', { fromNs, toNs, heartbeats, ...asked });
  if (around.goOnNs !== undefined) return inView;
  const ids = new Set(rows.map(({ id }) => id));
  const beside = around.rows.filter(
    ({ id, sentNs }) => !ids.has(id) && (sentNs < viewFromNs || sentNs >= viewToNs),
  );
  return { rows: [...rows, ...beside], passing: { ...counts, searched: { fromNs, toNs } } };
}
