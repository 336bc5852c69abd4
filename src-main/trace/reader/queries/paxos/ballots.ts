/**
 * Queries the ballots of basic Paxos. Returns individual ballots if there are few, and otherwise the number
 * of ballots with each outcome.
 */
import { describeCommand } from '../../../../consensus/kv/command.ts';
import { getBallotProposer } from '../../../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId, Term } from '../../../../consensus/replica.ts';
import { BallotTracker } from '../../../model/protocols/ballots.ts';
import type {
  BallotOutcomeCounts,
  BallotOutcomeBucket,
  BallotRow,
  ProposedValue,
  BallotEvent,
} from '../../../model/protocols/ballots.ts';
import type { Nanoseconds, TraceEvent } from '../../../model/events.ts';
import { BALLOT_OUTCOME_MARKERS } from '../../../model/queries/lane-marks.ts';
import { isLeaderlessProtocol } from '../../../model/protocols/protocols.ts';
import type { QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import { compareNodeIds } from '../../../model/state/reducer.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, ORDER_BY_TIME, parseEventRow } from '../../rows.ts';
import type { EventRow } from '../../rows.ts';
import {
  buildEventSelectionSql,
  getBucketForTimeSlot,
  getBucketWidthNs,
  hasAtMostRows,
  overlapsDiscardedRange,
  splitTimeRange,
} from '../timeline/time-slots.ts';
import type { BucketedRange, TimeSlotRange } from '../timeline/time-slots.ts';
import { getTraceEndNs, getClusterStateAt } from '../state-at.ts';

/** The maximum number of ballot events to count individually. Above this limit, the query uses time slots. */
const EVENTS_MAX = 400;
/**
 * The maximum number of events after the queried time range to search for the end of a ballot that is still
 * in progress.
 */
const LOOKAHEAD_MAX = 5_000;

const MARKS = BALLOT_OUTCOME_MARKERS.map((kind) => `'${kind}'`).join(', ');
const OF_BALLOTS = buildEventSelectionSql(['ballot']);
const BEGUN = `${OF_BALLOTS} AND body ->> '$.stage' = 'begun'`;

/** Implements the `ballots` query. It counts from time slots if the range has more than `rowsMax` ballot events. */
export function queryBallots(
  trace: QueryableTrace,
  params: QueryParams<'ballots'>,
  rowsMax = EVENTS_MAX,
): QueryResult<'ballots'> {
  const { fromNs, toNs, limit, buckets } = params;
  if (!isLeaderlessProtocol(trace.protocol) || toNs <= fromNs) return { ballots: [], crowds: [], total: 0 };
  const isMany = !hasAtMostRows(trace, BEGUN, [fromNs, toNs], limit);
  if (buckets !== undefined && (isMany || overlapsDiscardedRange(trace, params))) {
    const crowds = countOutcomes(trace, { fromNs, toNs, buckets }, rowsMax);
    return { ballots: [], crowds, total: totalOf(crowds) };
  }
  const ballots = readOverlappingBallots(trace, params, isMany ? limit : Infinity);
  const ended = isMany ? totalOf(countOutcomes(trace, { fromNs, toNs, buckets: 1 }, rowsMax)) : 0;
  return { ballots: ballots.slice(0, limit), crowds: [], total: Math.max(ballots.length, ended) };
}

/** Counts each node's ballots over the whole run, using the precomputed counts in the `mark` table. */
export function countBallots(trace: QueryableTrace): BallotOutcomeCounts[] {
  const widestNs = Math.max(...COARSE_SLOT_WIDTHS_NS);
  const rows = trace
    .statement(
      `SELECT node, sum(iif(kind = 'ballot-chosen', count, 0)) AS chosen, sum(iif(kind = 'ballot-outbid', count, 0)) AS outbid
      FROM mark WHERE slot_ns = ? AND kind IN (${MARKS}) GROUP BY node`,
    )
    .all(widestNs) as BallotOutcomeCounts[];
  return rows.sort((a, b) => compareNodeIds(a.node, b.node));
}

/** Reconstructs one ballot from its events, starting at `begunNs`. Returns undefined if it is not found. */
export function readBallot(
  trace: QueryableTrace,
  proposer: NodeId,
  ballot: Term,
  begunNs: Nanoseconds,
): BallotRow | undefined {
  const fold = new BallotTracker((proposal) => valueOf(trace, proposal));
  for (const event of eventsBetween(trace, begunNs, Infinity, proposer)) {
    fold.feed(event);
    if (fold.rows.length > 0 && fold.open.length === 0) break;
  }
  return fold.rows.find((row) => row.ballot === ballot);
}

export function readOverlappingBallots(
  trace: QueryableTrace,
  { fromNs, toNs }: TimeInterval,
  limit: number,
): BallotRow[] {
  const fold = new BallotTracker((proposal) => valueOf(trace, proposal));
  for (const event of before(trace, fromNs)) fold.feed(event);
  let hasRoom = true;
  for (const event of eventsBetween(trace, fromNs, toNs)) {
    hasRoom = fold.rows.length < limit;
    // Once the result limit is reached, ignore new ballots but keep reading until those in progress have
    // ended.
    if (!hasRoom && fold.open.length === 0) break;
    if (hasRoom || event.kind !== 'ballot' || event.stage !== 'begun') fold.feed(event);
  }
  for (const node of fold.open) {
    let looked = 0;
    for (const event of eventsBetween(trace, toNs, getTraceEndNs(trace) + 1)) {
      const isIts = event.source === node || (event.kind === 'process-exited' && event.node === node);
      if (isIts) fold.feed(event);
      if (!fold.open.includes(node) || ++looked > LOOKAHEAD_MAX) break;
    }
  }
  return fold.rows.sort((a, b) => a.begunNs - b.begunNs || compareNodeIds(a.proposer, b.proposer));
}

/**
 * Returns the events before `fromNs` of the ballots that are still in progress at that time, or whose
 * proposer is still backing off.
 */
function before(trace: QueryableTrace, fromNs: Nanoseconds): TraceEvent[] {
  if (fromNs <= 0) return [];
  return getClusterStateAt(trace, fromNs - 1).nodes.flatMap(({ id, ownBallot }) => {
    if (ownBallot === undefined) return [];
    const { stage, begunNs, atNs, pauseMs = 0 } = ownBallot;
    const isActive = stage === 'begun' || stage === 'proposed' || atNs + pauseMs * 1e6 > fromNs;
    return isActive ? [...eventsBetween(trace, begunNs, fromNs, id)] : [];
  });
}

/** Yields ballot and process events in order. At equal timestamps, process events come first. */
function* eventsBetween(
  trace: QueryableTrace,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  node?: NodeId,
): Generator<TraceEvent> {
  const span = { fromNs, toNs: Math.min(toNs, Number.MAX_SAFE_INTEGER), node };
  const ends = [...rowsOf(trace, "kind IN ('node-started', 'node-stopped', 'process-exited')", span)];
  let next = 0;
  for (const row of rowsOf(trace, "kind = 'ballot'", span)) {
    for (let end = ends[next]; end !== undefined && end.at_ns <= row.at_ns; end = ends[++next])
      yield parseEventRow(end);
    yield parseEventRow(row);
  }
  for (const end of ends.slice(next)) yield parseEventRow(end);
}

function rowsOf(
  trace: QueryableTrace,
  kinds: string,
  { fromNs, toNs, node }: TimeInterval & { readonly node: NodeId | undefined },
): Iterable<EventRow> {
  const ofNode = node === undefined ? '' : "AND (source = ? OR body ->> '$.node' = ?)";
  return trace.database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE ${kinds} AND at_ns >= ? AND at_ns < ? ${ofNode} ${ORDER_BY_TIME}`,
    )
    .iterate(fromNs, toNs, ...(node === undefined ? [] : [node, node])) as Iterable<EventRow>;
}

/**
 * Looks up the value proposed in a ballot. It is found through the proposer's own `accept` event, which is
 * recorded in the same event loop iteration. The client command is stored with the value's original proposal.
 */
function valueOf(
  trace: QueryableTrace,
  { source, incarnation, seq, slot }: BallotEvent,
): Pick<ProposedValue, 'from' | 'command'> {
  const term = trace
    .statement(
      `SELECT body ->> '$.term' FROM event INDEXED BY event_by_id
      WHERE source = ? AND incarnation = ? AND seq > ? AND seq <= ? AND kind = 'accept' ORDER BY seq LIMIT 1`,
    )
    .pluck()
    .get(source, incarnation, seq, seq + 2) as Term | undefined;
  if (term === undefined) return { from: null, command: null };
  return { from: getBallotProposer(term), command: commandOf(trace, slot, term) };
}

function commandOf(trace: QueryableTrace, slot: LogIndex, term: Term): string | null {
  const commands = trace
    .statement(
      `SELECT commands FROM entry INDEXED BY entry_commands
      WHERE commands IS NOT NULL AND last = ? AND first = last AND term = ? LIMIT 1`,
    )
    .pluck()
    .get(slot, term) as string | undefined;
  const [command] = JSON.parse(commands ?? '[]') as string[];
  return command === undefined ? null : describeCommand(command);
}

function totalOf(crowds: readonly BallotOutcomeBucket[]): number {
  return crowds.reduce((sum, { chosen, outbid }) => sum + chosen + outbid, 0);
}

interface OutcomeCount {
  readonly bucket: number;
  readonly node: NodeId;
  readonly kind: string;
  readonly count: number;
}

/** Counts the ballots that were chosen or preempted in each bucket, by proposer. */
function countOutcomes(trace: QueryableTrace, range: BucketedRange, rowsMax: number): BallotOutcomeBucket[] {
  const { slots, rows } = splitTimeRange(trace, range, {
    widthsNs: COARSE_SLOT_WIDTHS_NS,
    hasFewRows: () => hasAtMostRows(trace, OF_BALLOTS, [range.fromNs, range.toNs], rowsMax),
  });
  const counts = [
    ...slots.flatMap((part) => readSlots(trace, range, part)),
    ...rows.flatMap((part) => readRows(trace, range, part)),
  ].sort((a, b) => a.bucket - b.bucket || compareNodeIds(a.node, b.node));
  const widthNs = getBucketWidthNs(range);
  const crowds = new Map<string, BallotOutcomeBucket>();
  for (const { bucket, node, kind, count } of counts) {
    const key = `${node} ${bucket}`;
    const start = range.fromNs + bucket * widthNs;
    const crowd = crowds.get(key) ?? { node, fromNs: start, toNs: start + widthNs, chosen: 0, outbid: 0 };
    if (kind === 'ballot-chosen') crowd.chosen += count;
    else crowd.outbid += count;
    crowds.set(key, crowd);
  }
  return [...crowds.values()];
}

function readSlots(
  trace: QueryableTrace,
  range: BucketedRange,
  { slotNs, first, end }: TimeSlotRange,
): OutcomeCount[] {
  const rows = trace
    .statement(
      `SELECT slot, node, kind, count FROM mark WHERE slot_ns = ? AND slot >= ? AND slot < ? AND kind IN (${MARKS})`,
    )
    .all(slotNs, first, end) as (Omit<OutcomeCount, 'bucket'> & { slot: number })[];
  return rows.map((row) => ({ ...row, bucket: getBucketForTimeSlot(row.slot, slotNs, range) }));
}

function readRows(
  trace: QueryableTrace,
  range: BucketedRange,
  { fromNs, toNs }: TimeInterval,
): OutcomeCount[] {
  const marker = `'ballot-' || (body ->> '$.stage')`;
  return trace
    .statement(
      `SELECT CAST((at_ns - ?) / ? AS INTEGER) AS bucket, source AS node, ${marker} AS kind, count(*) AS count
      ${OF_BALLOTS} AND ${marker} IN (${MARKS}) GROUP BY 1, 2, 3`,
    )
    .all(range.fromNs, getBucketWidthNs(range), fromNs, toNs) as OutcomeCount[];
}
