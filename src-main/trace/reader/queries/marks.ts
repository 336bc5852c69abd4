/** Queries the timeline markers, which show events other than role changes and messages. */
import {
  BALLOT_OUTCOME_MARKERS,
  TIMELINE_MARKER_EVENT_KINDS,
  getTimelineMarkerKind,
  type BallotOutcomeMarker,
} from '../../model/lane-marks.ts';
import type { QueryResult, QueryParams } from '../../model/queries.ts';
import type { TimelineMarker } from '../../model/timeline-rows.ts';
import { compareNodeIds } from '../../model/reducer.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { EVENT_COLUMNS, ORDER_BY_TIME, parseEventRow } from '../rows.ts';
import type { EventRow } from '../rows.ts';
import { toEventDetail } from './event-rows.ts';
import {
  getBucketForTimeSlot,
  hasAtMostRows,
  overlapsDiscardedRange,
  selectTimeSlots,
} from './time-slots.ts';
import type { TimeSlotRange } from './time-slots.ts';

/**
 * The maximum number of events to read individually. Above this limit, the query uses the markers precomputed
 * for fixed time intervals.
 */
const EVENTS_MAX = 300;

const MARK_KIND_LIST = [...TIMELINE_MARKER_EVENT_KINDS].map((kind) => `'${kind}'`).join(', ');
const WHERE = `FROM event INDEXED BY event_by_kind WHERE kind IN (${MARK_KIND_LIST}) AND at_ns >= ? AND at_ns < ?`;

/**
 * Implements the `marks` query. Timeline markers that have the same kind and node and fall in the same time
 * bucket are merged into one.
 */
export function queryTimelineMarkers(
  trace: QueryableTrace,
  params: QueryParams<'marks'>,
): QueryResult<'marks'> {
  const { fromNs, toNs } = params;
  if (toNs <= fromNs) return { marks: [] };
  const gathered = new Map<string, TimelineMarker>();
  const slots = selectTimeSlots(params, COARSE_SLOT_WIDTHS_NS);
  const isMany = slots !== undefined && !hasAtMostRows(trace, WHERE, [fromNs, toNs], EVENTS_MAX);
  if (slots === undefined || !(isMany || overlapsDiscardedRange(trace, params, slots.slotNs)))
    exactly(trace, params, gathered);
  else bySlots(trace, params, slots, gathered);
  return { marks: [...gathered.values()].sort((a, b) => a.atNs - b.atNs || compareNodeIds(a.node, b.node)) };
}

function exactly(
  trace: QueryableTrace,
  { fromNs, toNs, buckets }: QueryParams<'marks'>,
  gathered: Map<string, TimelineMarker>,
): void {
  const rows = trace.statement(`SELECT ${EVENT_COLUMNS} ${WHERE} ${ORDER_BY_TIME}`).all(fromNs, toNs);
  for (const row of rows as EventRow[]) {
    const event = parseEventRow(row);
    const kind = getTimelineMarkerKind(event);
    if (kind === undefined || isBallot(kind)) continue;
    const bucket = Math.floor(((event.atNs - fromNs) / (toNs - fromNs)) * buckets);
    const { id, text } = toEventDetail(trace, event);
    gather(gathered, bucket, { node: event.source, kind, atNs: event.atNs, id, text, count: 1 });
  }
}

function bySlots(
  trace: QueryableTrace,
  params: QueryParams<'marks'>,
  { slotNs, first, end }: TimeSlotRange,
  gathered: Map<string, TimelineMarker>,
): void {
  const rows = trace
    .statement(
      `SELECT slot, node, kind, count, at_ns AS atNs, event AS id, text FROM mark
      WHERE slot_ns = ? AND slot >= ? AND slot < ? ORDER BY slot`,
    )
    .all(slotNs, first, end);
  for (const { slot, ...mark } of rows as (Omit<TimelineMarker, 'kind'> & Counted)[]) {
    const { kind } = mark;
    if (!isBallot(kind)) gather(gathered, getBucketForTimeSlot(slot, slotNs, params), { ...mark, kind });
  }
}

interface Counted {
  readonly slot: number;
  readonly kind: TimelineMarker['kind'] | BallotOutcomeMarker;
}

function isBallot(kind: Counted['kind']): kind is BallotOutcomeMarker {
  return BALLOT_OUTCOME_MARKERS.some((mark) => mark === kind);
}

/** Adds a timeline marker to its bucket. Markers must be added in time order. */
function gather(gathered: Map<string, TimelineMarker>, bucket: number, mark: TimelineMarker): void {
  const key = `${bucket} ${mark.node} ${mark.kind}`;
  const first = gathered.get(key);
  if (first === undefined) gathered.set(key, mark);
  else first.count += mark.count;
}
