/** Describes the quorum of a write, and the work that it did not wait for. */
import type { Configuration, NodeId } from '../../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import type { ParallelWork } from '../../../model/writes/write-path.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readInitialNodes } from '../state-at.ts';
import { findAcknowledgements, type WriteEntry } from './replication.ts';
import { createVoterConfiguration } from '../../../../consensus/configuration.ts';
import { ORDER_BY_TIME_DESC } from '../../rows.ts';
import { buildEventSelectionSql } from '../timeline/time-slots.ts';

export interface WriteQuorum {
  readonly entry: WriteEntry;
  /** When the quorum was complete. */
  readonly atNs: Nanoseconds;
  /** The node that the write waited for: a follower, or the leader itself. */
  readonly decider: NodeId;
  /** The followers whose replies the leader had read by then. */
  readonly counted: readonly NodeId[];
  /** When the leader had synced the entry, if the trace shows it. */
  readonly durableNs?: Nanoseconds | undefined;
}

/** How long after a write to search for the replies that it did not need. */
const LATE_REPLY_NS = 2e9;

/** Returns the leader's configuration when it created an entry. */
export function readLeaderConfiguration(
  trace: QueryableTrace,
  { leader, fromNs }: WriteEntry,
): Configuration {
  const stored = trace
    .statement(
      `SELECT body -> '$.configuration' ${buildEventSelectionSql(['configuration', 'node-started'])} AND source = ?
      AND body -> '$.configuration' IS NOT NULL AND body ->> '$.stage' IS NOT 'committed' ${ORDER_BY_TIME_DESC} LIMIT 1`,
    )
    .pluck()
    .get(0, fromNs + 1, leader) as string | undefined;
  return stored === undefined
    ? createVoterConfiguration(readInitialNodes(trace))
    : (JSON.parse(stored) as Configuration);
}

export function listParallelWork(
  trace: QueryableTrace,
  { entry, atNs, decider, counted, durableNs }: WriteQuorum,
): ParallelWork[] {
  const { leader, fromNs } = entry;
  const { voters, outgoing } = readLeaderConfiguration(trace, entry);
  const replies = findAcknowledgements(trace, { ...entry, toNs: entry.toNs + LATE_REPLY_NS });
  return [...new Set([leader, ...voters, ...outgoing])].flatMap((node): ParallelWork[] => {
    if (node === decider || (node === leader && durableNs === undefined)) return [];
    const toNs = node === leader ? durableNs : replies.find(({ sender }) => sender === node)?.deliveredNs;
    const part = node === leader ? 'leader-disk' : 'follower';
    if (toNs !== undefined && (node === leader ? toNs <= atNs : counted.includes(node)))
      return [{ node, part, fromNs, toNs, outcome: 'early' }];
    const outcome = toNs === undefined ? 'unfinished' : 'late';
    const absence = findAbsence(trace, node, { fromNs, toNs: atNs });
    return [{ node, part, ...(absence ?? { fromNs, toNs: toNs ?? entry.toNs, outcome }) }];
  });
}

/** Returns the first part of a time range in which a node was down or, if there is none, paused. */
function findAbsence(
  trace: QueryableTrace,
  node: NodeId,
  { fromNs, toNs }: TimeInterval,
): Omit<ParallelWork, 'node' | 'part'> | undefined {
  const spans = trace
    .statement(
      `SELECT iif(status = 'paused', 'paused', 'down') AS outcome, max(from_ns, @fromNs) AS fromNs,
      min(coalesce(to_ns, @toNs), @toNs) AS toNs FROM lane WHERE node = @node AND status <> 'running'
      AND from_ns < @toNs AND coalesce(to_ns, @toNs) > @fromNs ORDER BY outcome, from_ns`,
    )
    .all({ node, fromNs, toNs }) as (TimeInterval & { outcome: 'down' | 'paused' })[];
  const [first] = spans;
  if (first === undefined) return undefined;
  // A node that was killed and is starting again has several spans.
  let endNs = first.toNs;
  for (const span of spans) if (span.outcome === first.outcome && span.fromNs === endNs) endNs = span.toNs;
  return { ...first, toNs: endNs, isPartial: first.fromNs > fromNs || endNs < toNs };
}
