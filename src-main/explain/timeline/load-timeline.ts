/** Loads everything that is needed to draw one view of the Timeline. */
import type { NodeId } from '../../consensus/replica.ts';
import type { BallotOutcomeBucket, BallotRow } from '../../trace/model/protocols/ballots.ts';
import { columnsToRows } from '../../trace/model/queries/columns.ts';
import type { MachineSleep, QueryResult } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { TimelineFilter } from '../../trace/model/queries/query-schemas.ts';
import type {
  ElectionRow,
  EventDetail,
  FaultRow,
  FindingRow,
  LeaderlessPeriodRow,
  MessageRow,
  OperationRow,
} from '../../trace/model/queries/rows.ts';
import type {
  TimelineMarker,
  LaneSegment,
  LeasePeriod,
  MessageClass,
  OperationBucket,
  SlowSync,
} from '../../trace/model/queries/timeline-rows.ts';
import { endedWithoutElection } from '../drawing/spans.ts';
import { computeAlignedTimeBuckets } from '../drawing/ticks.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { groupBallotsBySlot, type SlotBallotSummary } from '../wording/ballots.ts';
import { getViewportDurationNs } from '../drawing/viewport.ts';
import { computeMedianTransitNs } from './arrows.ts';
import type { LoadedRange } from './loaded-ranges.ts';
import { getBucketDurationNs, getMaxMessageArrows, getTimeRangeToLoad } from './loaded-ranges.ts';
import { loadClientWaits, type ClientWait } from './load-client-waits.ts';
import type { MessageHeatMap } from './message-heat-map.ts';
import { buildMessageHeatMap } from './message-heat-map.ts';
import type { LogActivity } from './log-activity.ts';
import { buildLogActivity } from './log-activity.ts';

/** The data of a run that does not depend on the visible range. */
export interface WholeRunAnnotations {
  readonly elections: readonly ElectionRow[];
  /** The periods in which a leader could not commit and then recovered without an election. */
  readonly interruptions: readonly LeaderlessPeriodRow[];
  readonly faults: readonly FaultRow[];
  readonly findings: readonly FindingRow[];
  /** The operator commands that were rejected. */
  readonly refused: readonly EventDetail[];
  readonly sleeps: readonly MachineSleep[];
}

/** The counts of the messages that match the filter. */
interface FilterMatchCounts {
  /** The number of messages in the view, matching or not. */
  readonly all: number;
  /** The number of matching messages in the view. */
  readonly total: number;
  /** The number of matching messages that are drawn. If there are too many, they are sampled evenly. */
  readonly drawn: number;
  /**
   * The time range that was searched. It may be shorter than the view, because searching a whole run can take
   * too long.
   */
  readonly searched: Viewport;
}

/** The result of one load: everything that the Timeline draws. */
export interface TimelineData extends WholeRunAnnotations {
  readonly loaded: LoadedRange;
  readonly segments: readonly LaneSegment[];
  readonly leases: readonly LeasePeriod[];
  /** The messages that are drawn as individual arrows. */
  readonly messages: readonly MessageRow[];
  /** The median transit time of those messages. */
  readonly flightNs: number;
  /**
   * The message classes (such as heartbeats) that have too many messages to draw as arrows, and are shown as
   * a heat map instead.
   */
  readonly crowded: readonly MessageClass[];
  readonly haze: MessageHeatMap | null;
  /** The numbers of messages that match the filter, or null if no filter is active. */
  readonly passing: FilterMatchCounts | null;
  readonly buckets: readonly OperationBucket[];
  /** The periods in which clients waited without an answer. */
  readonly silences: readonly ClientWait[];
  /** The individual client operations, or null if there are too many. */
  readonly operations: readonly OperationRow[] | null;
  readonly marks: readonly TimelineMarker[];
  /**
   * The individual ballots of basic Paxos. If there are too many, this is empty and `crowds` holds their
   * counts per time bucket instead.
   */
  readonly ballots: readonly BallotRow[];
  readonly crowds: readonly BallotOutcomeBucket[];
  /** The log slots that the ballots competed for, each with a summary of its ballots. */
  readonly contests: readonly SlotBallotSummary[];
  readonly logs: LogActivity;
  /** The slow syncs that have been found. `loadSlowSyncs` loads them separately, so that the rest is drawn sooner. */
  readonly slowSyncs?: readonly SlowSync[];
}

interface TimelineRequest {
  readonly view: Viewport;
  readonly plotPx: number;
  readonly nodes: readonly NodeId[];
  readonly edgeNs: number;
  readonly heartbeats: boolean;
  /** True for leader-based protocols, for which ballots are not loaded. */
  readonly isLed: boolean;
  /**
   * Loads only the messages that match this filter. They are always drawn as arrows instead of a heat map,
   * and are sampled evenly if there are too many.
   */
  readonly filter?: TimelineFilter | undefined;
}

/**
 * The width of the time buckets for client operations and node markers, as a multiple of the Timeline's
 * smallest time bucket.
 */
const BAR_COLUMNS = 3;
/**
 * Client operations are drawn individually only if the view spans at most `OPERATIONS_NS_MAX` and contains at
 * most `OPERATIONS_MAX` of them.
 */
const OPERATIONS_NS_MAX = 1_000_000_000;
const OPERATIONS_MAX = 500;
/**
 * The maximum number of individual ballots to load. The loaded range is three screens wide, so this leaves a
 * few pixels for each ballot.
 */
const BALLOTS_MAX = 900;
const NO_BALLOTS = { ballots: [], crowds: [] } as const;

export async function loadWholeRunAnnotations(query: TraceQueryFunction): Promise<WholeRunAnnotations> {
  const [elections, leaderless, faults, findings, labEvents] = await Promise.all([
    query('elections', {}),
    query('leaderless', {}),
    query('faults', {}),
    query('findings', {}),
    loadLabEvents(query),
  ]);
  return {
    elections: elections.elections,
    interruptions: leaderless.leaderless.filter(endedWithoutElection),
    faults: faults.faults,
    findings: findings.findings,
    ...labEvents,
  };
}

/** The maximum number of user commands to load. It is far more than a manually controlled run contains. */
const COMMANDS_MAX = 2_000;

async function loadLabEvents(
  query: TraceQueryFunction,
): Promise<Pick<WholeRunAnnotations, 'refused' | 'sleeps'>> {
  const { events } = await query('events', {
    fromNs: 0,
    toNs: Number.MAX_SAFE_INTEGER,
    limit: COMMANDS_MAX,
    filter: { kinds: ['operator', 'machine-slept'] },
  });
  return {
    refused: events.filter(({ event }) => event.kind === 'operator' && event.refused !== undefined),
    sleeps: events.flatMap(({ event }) => (event.kind === 'machine-slept' ? [event] : [])),
  };
}

/**
 * Loads the data needed to draw the visible time range.
 * @throws The trace reader's error if a query fails.
 */
export async function loadTimelineData(
  query: TraceQueryFunction,
  facts: WholeRunAnnotations,
  request: TimelineRequest,
): Promise<TimelineData> {
  const { view, plotPx, nodes, edgeNs } = request;
  const columnNs = getBucketDurationNs(view, plotPx);
  const columns = getTimeRangeToLoad(view, columnNs, edgeNs);
  const { fromNs, toNs } = columns;
  const window = { fromNs, toNs };
  const bars = computeAlignedTimeBuckets(window, columnNs * BAR_COLUMNS);
  const [lanes, traffic, clients, commits, marks, ballots, operations] = await Promise.all([
    query('lanes', window),
    loadMessages(query, request, columns),
    query('operationBuckets', bars).then(async ({ buckets }) => ({
      buckets,
      waits: await loadClientWaits(query, buckets, facts.elections),
    })),
    query('commits', columns),
    query('marks', { ...bars, ...(request.filter && { filter: request.filter }) }),
    request.isLed ? NO_BALLOTS : query('ballots', { ...bars, limit: BALLOTS_MAX }),
    getViewportDurationNs(view) <= OPERATIONS_NS_MAX
      ? query('operations', { ...window, limit: OPERATIONS_MAX, allOrNone: true })
      : null,
  ]);
  return {
    ...facts,
    loaded: { window, columnNs, edgeNs },
    segments: lanes.segments,
    leases: lanes.leases,
    messages: traffic.rows,
    flightNs: computeMedianTransitNs(traffic.rows),
    crowded: traffic.crowded,
    passing: traffic.passing,
    haze: traffic.haze.length > 0 ? buildMessageHeatMap(traffic, nodes, columns) : null,
    buckets: clients.buckets,
    silences: clients.waits,
    operations: operations && operations.total <= OPERATIONS_MAX ? operations.operations : null,
    marks: marks.marks,
    ballots: ballots.ballots,
    crowds: ballots.crowds,
    contests: await loadContests(query, ballots.ballots, fromNs),
    logs: buildLogActivity(commits, columns),
  };
}

/** Leaves out the slots that were chosen before `fromNs`. A proposer that lags behind still runs ballots for them. */
async function loadContests(
  query: TraceQueryFunction,
  ballots: readonly BallotRow[],
  fromNs: number,
): Promise<SlotBallotSummary[]> {
  const contests = groupBallotsBySlot(ballots);
  if (contests.every(({ chosen }) => chosen !== null)) return contests;
  const { nodes } = await query('stateAt', { atNs: fromNs });
  return contests.filter(({ slot, chosen }) => chosen !== null || nodes.every(({ commit }) => commit < slot));
}

/** The messages to draw as arrows, and the counts of the rest. */
interface Traffic extends Omit<QueryResult<'traffic'>, 'rows'> {
  rows: MessageRow[];
  passing: FilterMatchCounts | null;
}

async function loadMessages(
  query: TraceQueryFunction,
  request: TimelineRequest,
  columns: { fromNs: number; toNs: number; buckets: number },
): Promise<Traffic> {
  const { plotPx, heartbeats, filter } = request;
  const limit = 3 * getMaxMessageArrows(plotPx);
  if (filter)
    return {
      crowded: [],
      haze: [],
      ...(await loadMatchingMessages(query, request, columns, { limit, filter })),
    };
  const { rows, crowded, haze } = await query('traffic', { ...columns, limit, heartbeats });
  return { rows: columnsToRows(rows), crowded, haze, passing: null };
}

/**
 * Loads the messages that match the filter in the visible range. If the search is fast enough, it also loads
 * those on either side of that range, so that they are ready when the user pans.
 */
async function loadMatchingMessages(
  query: TraceQueryFunction,
  { view, edgeNs, heartbeats }: TimelineRequest,
  { fromNs, toNs }: Viewport,
  asked: { limit: number; filter: TimelineFilter },
): Promise<{ rows: MessageRow[]; passing: FilterMatchCounts }> {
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
