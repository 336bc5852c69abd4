import type { QueryResult, QueryParams } from '../../model/queries.ts';
import type { EventDensityBucket } from '../../model/timeline-rows.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { getBucketForTimeSlot, selectTimeSlots } from './time-slots.ts';
import type { TimeSlotRange } from './time-slots.ts';
import { getTraceEndNs } from './state-at.ts';

export function queryEventDensity(
  trace: QueryableTrace,
  params: QueryParams<'density'>,
): QueryResult<'density'> {
  const { fromNs, toNs } = params;
  if (toNs <= fromNs) return { buckets: [], endNs: getTraceEndNs(trace) };
  const widthNs = (toNs - fromNs) / params.buckets;
  const buckets: EventDensityBucket[] = Array.from({ length: params.buckets }, (_, at) => ({
    fromNs: Math.round(fromNs + at * widthNs),
    toNs: Math.round(fromNs + (at + 1) * widthNs),
    events: 0,
    messages: 0,
    operations: 0,
  }));
  const slots = selectTimeSlots(params);
  if (slots === undefined) countEvents(trace, params, widthNs, buckets);
  else addSlots(trace, params, slots, buckets);
  return { buckets, endNs: getTraceEndNs(trace) };
}

function addSlots(
  trace: QueryableTrace,
  params: QueryParams<'density'>,
  { slotNs, first, end }: TimeSlotRange,
  buckets: EventDensityBucket[],
): void {
  const rows = trace
    .statement(
      'SELECT slot, events, messages, operations FROM density WHERE slot_ns = ? AND slot >= ? AND slot < ?',
    )
    .raw();
  for (const row of rows.iterate(slotNs, first, end)) {
    const [slot, events, messages, operations] = row as [number, number, number, number];
    const bucket = buckets[getBucketForTimeSlot(slot, slotNs, params)];
    if (bucket === undefined) continue;
    bucket.events += events;
    bucket.messages += messages;
    bucket.operations += operations;
  }
}

function countEvents(
  trace: QueryableTrace,
  { fromNs, toNs }: QueryParams<'density'>,
  widthNs: number,
  buckets: EventDensityBucket[],
): void {
  const count = (what: 'events' | 'messages' | 'operations', index: string, where: string): void => {
    const rows = trace
      .statement(
        `SELECT CAST((at_ns - @fromNs) / @widthNs AS INTEGER) AS bucket, count(*) AS count FROM event INDEXED BY ${index}
        WHERE ${where} at_ns >= @fromNs AND at_ns < @toNs GROUP BY bucket`,
      )
      .all({ fromNs, toNs, widthNs });
    for (const row of rows as { bucket: number; count: number }[]) {
      const bucket = buckets[Math.min(row.bucket, buckets.length - 1)];
      if (bucket) bucket[what] += row.count;
    }
  };
  count('events', 'event_by_time', '');
  count('messages', 'event_by_kind', "kind = 'send' AND");
  count('operations', 'event_by_kind', "kind = 'complete' AND");
}
