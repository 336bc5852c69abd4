/**
 * Reads what has happened at some log indexes. The `entry` table shows when each node appended something there, so only
 * the node's events from then until it applied that index are read, however long the trace is.
 */
import { getBallotProposer } from '../../../../consensus/paxos/ballots.ts';
import type { LogIndex, NodeId } from '../../../../consensus/replica.ts';
import { parseEventId, type EventOf, type Nanoseconds, type TraceEvent } from '../../../model/events.ts';
import type { Carrier } from '../../../model/fates/entry-copies.ts';
import type { IndexHistory } from '../../../model/fates/index-history.ts';
import { IndexTracker } from '../../../model/fates/index-tracker.ts';
import { SortedIndexes } from '../../../model/fates/sorted-indexes.ts';
import { expandUnrecordedChange } from '../../../model/fates/unrecorded-events.ts';
import { getVocabulary, hasBallots } from '../../../model/protocols/protocols.ts';
import { getVoters } from '../../../model/quorums.ts';
import { readRunQuorums } from '../../../run-row.ts';
import { formatEntryData } from '../../../wording/format-write.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { compareEvents, EVENT_COLUMNS, parseEventRow, type EventRow } from '../../rows.ts';
import { readEvent } from '../events/event-rows.ts';
import { SLOTS_AT_ONCE_MAX } from '../paxos/acceptances.ts';
import { readInitialNodes } from '../state-at.ts';

/** A time at which a node obtained the entries `first..last`. */
interface Arrival {
  readonly atNs: Nanoseconds;
  readonly first: LogIndex;
  readonly last: LogIndex;
}

export function readIndexHistories(
  trace: QueryableTrace,
  indexes: Iterable<LogIndex>,
  atNs: Nanoseconds,
): Map<LogIndex, IndexHistory> {
  const wanted = new SortedIndexes(indexes, (index) => index);
  const all = wanted.between(1, Infinity);
  if (all.length === 0) return new Map();
  const rare = readRareEvents(trace, all, atNs);
  const starts = rare.filter((event) => event.kind === 'node-started');
  const initial = readInitialNodes(trace);
  const unrecorded = starts
    .flatMap((start) => start.unrecorded?.map((change) => expandUnrecordedChange(start, change)) ?? [])
    .filter((event) => event.atNs <= atNs);
  const written = [...new Set([...initial, ...starts.map(({ source }) => source)])].flatMap((node) => {
    const loaded = starts
      .filter(({ source }) => source === node)
      .map((start): Arrival => ({ first: start.applied + 1, last: start.lastIndex, atNs: start.atNs }));
    const filled = unrecorded.filter(({ source, kind }) => source === node && kind === 'choose');
    const arrivals = [...loaded, ...filled, ...readArrivals(trace, node, all, atNs)];
    return readNodeEvents(trace, node, selectArrivals(arrivals, wanted), atNs);
  });
  const tracker = new IndexTracker(all, {
    voters: getVoters(
      starts.find(({ configuration }) => configuration?.voters.length)?.configuration,
      initial,
    ),
    commitRule: readRunQuorums(trace.database).commit,
    hasBallots: hasBallots(trace.protocol),
    recordsSyncs: trace.coverage.syncs === 'full',
    findCarriers: (event) => findCarriers(trace, event),
    formatLabel: (data) => formatEntryData(data, 'label'),
  });
  return tracker.follow([...rare, ...unrecorded, ...written].sort(compareEvents));
}

function readRareEvents(
  trace: QueryableTrace,
  indexes: readonly LogIndex[],
  atNs: Nanoseconds,
): TraceEvent[] {
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE kind IN ('node-started', 'process-exited', 'fault-started', 'role', 'configuration', 'truncate', 'snapshot',
        'compact', 'inherited', 'revealed') AND at_ns <= ? AND CASE kind
        WHEN 'node-started' THEN 1
        WHEN 'process-exited' THEN 1
        WHEN 'fault-started' THEN body ->> '$.type' = 'wiped-disk'
        WHEN 'role' THEN 'leader' IN (body ->> '$.from', body ->> '$.to')
        WHEN 'configuration' THEN body ->> '$.stage' <> 'committed'
        WHEN 'compact' THEN 1
        WHEN 'snapshot' THEN body ->> '$.stage' IN ('saved', 'installed')
        ELSE body ->> '$.first' <= ? AND body ->> '$.last' >= ? END`,
    )
    .all(atNs, indexes.at(-1), indexes[0]) as EventRow[];
  return rows.map(parseEventRow);
}

function readArrivals(
  trace: QueryableTrace,
  node: NodeId,
  indexes: readonly LogIndex[],
  atNs: Nanoseconds,
): Arrival[] {
  const statement = trace.statement(
    `SELECT first, last, from_ns AS atNs FROM entry INDEXED BY entry_by_end
    WHERE node = ? AND last >= ? AND last < ? AND first <= ? AND from_ns <= ?`,
  );
  return groupIndexes(indexes).flatMap(
    ({ first, last }) => statement.all(node, first, last + SLOTS_AT_ONCE_MAX, last, atNs) as Arrival[],
  );
}

/** Returns the arrivals of wanted indexes in time order, each cut after the last such index. */
function selectArrivals(arrivals: readonly Arrival[], wanted: SortedIndexes<LogIndex>): Arrival[] {
  return arrivals
    .flatMap((arrival) => {
      const last = wanted.between(arrival.first, arrival.last).at(-1);
      return last === undefined ? [] : { ...arrival, last };
    })
    .sort((a, b) => a.atNs - b.atNs);
}

/** Joins the indexes whose lookups would scan the same rows. */
function groupIndexes(indexes: readonly LogIndex[]): { first: LogIndex; last: LogIndex }[] {
  const groups: { first: LogIndex; last: LogIndex }[] = [];
  for (const index of indexes) {
    const group = groups.at(-1);
    if (group !== undefined && index - group.last <= SLOTS_AT_ONCE_MAX) group.last = index;
    else groups.push({ first: index, last: index });
  }
  return groups;
}

/** Reads the node's log events from each arrival until the node has applied those entries or its process has ended. */
function readNodeEvents(
  trace: QueryableTrace,
  node: NodeId,
  arrivals: readonly Arrival[],
  atNs: Nanoseconds,
): TraceEvent[] {
  const findStart = trace.statement(
    `SELECT incarnation, seq FROM event INDEXED BY event_by_time WHERE at_ns = ? AND source = ?
    ORDER BY incarnation DESC, seq LIMIT 1`,
  );
  const readFrom = trace.statement(
    `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_id WHERE source = ? AND incarnation = ? AND seq >= ?
      AND kind IN ('append', 'accept', 'choose', 'commit', 'apply', 'persist-completed') ORDER BY seq`,
  );
  // The lab does not see another system apply its entries.
  const lastKind = trace.coverage.logs === 'full' ? 'apply' : 'commit';
  const events: TraceEvent[] = [];
  for (let next = 0; next < arrivals.length;) {
    let { atNs: lastNs, last: target } = arrivals[next++] as Arrival;
    const start = findStart.get(lastNs, node) as { incarnation: number; seq: number } | undefined;
    if (start === undefined) continue;
    let reached = 0;
    for (const row of readFrom.iterate(node, start.incarnation, start.seq) as Iterable<EventRow>) {
      if (row.at_ns > atNs || (reached >= target && row.at_ns > lastNs)) break;
      lastNs = row.at_ns;
      for (let one = arrivals[next]; one !== undefined && one.atNs <= lastNs; one = arrivals[++next])
        target = Math.max(target, one.last);
      const event = parseEventRow(row);
      events.push(event);
      if (event.kind === lastKind) reached = event.to;
    }
  }
  return events;
}

function findCarriers(trace: QueryableTrace, event: EventOf<'append' | 'accept' | 'choose'>): Carrier[] {
  if (event.kind !== 'accept' || getBallotProposer(event.ballot) !== event.source) {
    const cause = event.cause === undefined ? undefined : readEvent(trace, event.cause);
    const send = cause?.kind === 'deliver' ? parseEventId(cause.message) : undefined;
    return send === undefined ? [] : [send];
  }
  // The proposer adopts its own value, or one that a promise reported.
  const promises = trace
    .statement(
      `SELECT body ->> '$.message' FROM event INDEXED BY event_by_id
      WHERE source = ? AND incarnation = ? AND seq < ? AND kind = 'deliver' AND term = ? AND body ->> '$.type' = 'Promise'
      ORDER BY seq`,
    )
    .pluck()
    .all(event.source, event.incarnation, event.seq, event.ballot) as string[];
  const reports = promises.flatMap((id) => parseEventId(id) ?? []);
  return getVocabulary(trace.protocol).isLed ? [...reports, event] : [event, ...reports];
}
