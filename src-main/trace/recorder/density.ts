/**
 * Counts events per fixed time interval, so that a zoomed-out timeline does not have to read them
 * individually.
 */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import { describeEvent } from '../wording/describe.ts';
import { COUNTED_KINDS, countsTowards } from '../model/queries/counted-kinds.ts';
import { formatEventId } from '../model/events.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../model/events.ts';
import { getLatencyBucketIndex } from '../model/queries/latency.ts';
import { getTimelineMarkerKind } from '../model/queries/lane-marks.ts';
import { readRunProtocol } from '../run-row.ts';
import { COARSE_SLOT_WIDTHS_NS, DENSITY_SLOT_WIDTHS_NS } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { TimelineMarkerWriter } from './marks.ts';
import { TimeSlotAggregator } from './time-slot-aggregator.ts';

interface Counts {
  events: number;
  messages: number;
  operations: number;
}

interface OperationCounts {
  invoked: number;
  acknowledged: number;
  failed: number;
  unknown: number;
  maxNs: Nanoseconds;
  /** The latency histogram, mapping bucket to count. */
  latencies: Record<number, number>;
}

/**
 * Maps each link (`n1>n2`) to four message counts: election messages, messages with entries, heartbeats, and
 * messages that were never delivered.
 */
type LinkMessageCounts = Record<string, [number, number, number, number]>;

/** Each node's last appended index and its commit index. */
interface LogProgress {
  appended: Record<NodeId, LogIndex>;
  committed: Record<NodeId, LogIndex>;
}

export class EventDensityWriter {
  readonly #counts: TimeSlotAggregator<Counts>;
  readonly #operations: TimeSlotAggregator<OperationCounts>;
  readonly #logs: TimeSlotAggregator<LogProgress>;
  readonly #links: TimeSlotAggregator<LinkMessageCounts>;
  readonly #marks: TimelineMarkerWriter;
  /** The consensus protocol, which determines the wording of the timeline markers' descriptions. */
  readonly #protocol: string;

  constructor(database: SqliteDatabase) {
    this.#counts = countSlots(database);
    this.#operations = operationSlots(database);
    this.#logs = logSlots(database);
    this.#links = linkSlots(database);
    this.#marks = new TimelineMarkerWriter(database);
    this.#protocol = readRunProtocol(database);
  }

  /** Adds an event to the event counts, the log progress and the timeline markers. */
  feed(event: TraceEvent): void {
    this.count(event.kind, event.atNs);
    if (countsTowards('appended', event)) this.appended(event.source, event.atNs, event.last);
    else if (countsTowards('committed', event)) this.committed(event.source, event.atNs, event.to);
    else this.mark(event);
  }

  count(kind: EventKind, atNs: Nanoseconds): void {
    const counts = this.#counts.at(atNs);
    counts.events++;
    if (COUNTED_KINDS.messages.some((one) => one === kind)) counts.messages++;
    else if (COUNTED_KINDS.operations.some((one) => one === kind)) counts.operations++;
  }

  appended(node: NodeId, atNs: Nanoseconds, last: LogIndex): void {
    rise(this.#logs.at(atNs).appended, node, last);
  }

  committed(node: NodeId, atNs: Nanoseconds, to: LogIndex): void {
    rise(this.#logs.at(atNs).committed, node, to);
  }

  /** Records a timeline marker for the event, if its kind has one. */
  mark(event: TraceEvent): void {
    const kind = getTimelineMarkerKind(event);
    if (kind !== undefined)
      this.#marks.add(kind, event, formatEventId(event), describeEvent(event, this.#protocol));
  }

  invoked(atNs: Nanoseconds): void {
    this.#operations.at(atNs).invoked++;
  }

  completed(atNs: Nanoseconds, outcome: 'ok' | 'fail' | 'unknown', tookNs: Nanoseconds): void {
    const counts = this.#operations.at(atNs);
    if (outcome === 'fail') counts.failed++;
    else if (outcome === 'unknown') counts.unknown++;
    else {
      counts.acknowledged++;
      if (tookNs > counts.maxNs) counts.maxNs = tookNs;
      const at = getLatencyBucketIndex(tookNs);
      counts.latencies[at] = (counts.latencies[at] ?? 0) + 1;
    }
  }

  sent(from: NodeId, to: NodeId, rank: number, atNs: Nanoseconds): void {
    const counts = this.#link(from, to, atNs);
    if (rank === 0) counts[0]++;
    else if (rank === 1) counts[1]++;
    else counts[2]++;
  }

  /**
   * Adjusts the count of lost messages: `by` is 1 for a loss, or -1 if a message counted as lost was
   * delivered after all.
   */
  lost(from: NodeId, to: NodeId, sentNs: Nanoseconds, by: 1 | -1): void {
    this.#link(from, to, sentNs)[3] += by;
  }

  flush(): void {
    this.#counts.flush();
    this.#operations.flush();
    this.#logs.flush();
    this.#links.flush();
    this.#marks.flush();
  }

  #link(from: NodeId, to: NodeId, atNs: Nanoseconds): [number, number, number, number] {
    return (this.#links.at(atNs)[`${from}>${to}`] ??= [0, 0, 0, 0]);
  }
}

function countSlots(database: SqliteDatabase): TimeSlotAggregator<Counts> {
  return new TimeSlotAggregator<Counts>(database, {
    table: 'density',
    columns: ['events', 'messages', 'operations'],
    widthsNs: DENSITY_SLOT_WIDTHS_NS,
    empty: () => ({ events: 0, messages: 0, operations: 0 }),
    add: (into, part) => {
      into.events += part.events;
      into.messages += part.messages;
      into.operations += part.operations;
    },
    store: ({ events, messages, operations }) => [events, messages, operations],
    load: (row) => {
      const [events, messages, operations] = row as [number, number, number];
      return { events, messages, operations };
    },
  });
}

function operationSlots(database: SqliteDatabase): TimeSlotAggregator<OperationCounts> {
  return new TimeSlotAggregator<OperationCounts>(database, {
    table: 'operation_density',
    columns: ['invoked', 'acknowledged', 'failed', 'unknown', 'max_ns', 'latencies'],
    widthsNs: COARSE_SLOT_WIDTHS_NS,
    empty: () => ({ invoked: 0, acknowledged: 0, failed: 0, unknown: 0, maxNs: 0, latencies: {} }),
    add: (into, part) => {
      into.invoked += part.invoked;
      into.acknowledged += part.acknowledged;
      into.failed += part.failed;
      into.unknown += part.unknown;
      into.maxNs = Math.max(into.maxNs, part.maxNs);
      for (const at in part.latencies)
        into.latencies[at] = (into.latencies[at] ?? 0) + (part.latencies[at] ?? 0);
    },
    store: ({ invoked, acknowledged, failed, unknown, maxNs, latencies }) => [
      invoked,
      acknowledged,
      failed,
      unknown,
      maxNs,
      JSON.stringify(latencies),
    ],
    load: (row) => {
      const [invoked, acknowledged, failed, unknown, maxNs, text] = row as [
        number,
        number,
        number,
        number,
        number,
        string,
      ];
      const latencies = JSON.parse(text) as Record<number, number>;
      return { invoked, acknowledged, failed, unknown, maxNs, latencies };
    },
  });
}

function logSlots(database: SqliteDatabase): TimeSlotAggregator<LogProgress> {
  return new TimeSlotAggregator<LogProgress>(database, {
    table: 'log_density',
    columns: ['appended', 'committed'],
    widthsNs: DENSITY_SLOT_WIDTHS_NS,
    empty: () => ({ appended: {}, committed: {} }),
    add: (into, part) => {
      for (const node in part.appended) rise(into.appended, node, part.appended[node] ?? 0);
      for (const node in part.committed) rise(into.committed, node, part.committed[node] ?? 0);
    },
    store: ({ appended, committed }) => [sortedJson(appended), sortedJson(committed)],
    load: (row) => {
      const [appended, committed] = (row as [string, string]).map(
        (text) => JSON.parse(text) as Record<NodeId, LogIndex>,
      );
      return { appended: appended ?? {}, committed: committed ?? {} };
    },
  });
}

function rise(indexes: Record<NodeId, LogIndex>, node: NodeId, index: LogIndex): void {
  if (index > (indexes[node] ?? 0)) indexes[node] = index;
}

function linkSlots(database: SqliteDatabase): TimeSlotAggregator<LinkMessageCounts> {
  return new TimeSlotAggregator<LinkMessageCounts>(database, {
    table: 'link_density',
    columns: ['links'],
    widthsNs: COARSE_SLOT_WIDTHS_NS,
    empty: () => ({}),
    add: (into, part) => {
      for (const link in part) {
        const known = (into[link] ??= [0, 0, 0, 0]);
        part[link]?.forEach((count, at) => (known[at] = (known[at] ?? 0) + count));
      }
    },
    store: (links) => [sortedJson(links)],
    load: (row) => JSON.parse(row[0] as string) as LinkMessageCounts,
  });
}

/** Serializes an object with sorted keys, so that the text does not depend on insertion order. */
function sortedJson(fields: Readonly<Record<string, unknown>>): string {
  const names = Object.keys(fields).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${JSON.stringify(fields[name])}`).join(',')}}`;
}
