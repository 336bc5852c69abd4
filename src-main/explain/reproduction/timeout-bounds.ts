/** Bounds the election timeout of servers that did not log it, from the times at which their timers expired. */
import type { Incident } from '../../formats/model/incidents.ts';
import { median } from '../../runtime/quantile.ts';
import type { LogEvidence } from '../causes/log-evidence.ts';
import { listTimeouts } from '../causes/run-timers.ts';

/** A line can be logged this much later than its timer expired. */
const LAG_MS = 50;
/** One long round may be a stall. */
const ROUNDS_MIN = 2;
/** The last heartbeat precedes a crash by at most this share of the timeout. */
const HEARTBEAT_SHARE = 0.2;
/** With any usual timers, a crash is noticed within this time. */
const CRASH_WINDOW_NS = 30e9;

/** A failed election lasts one to two timeouts. Without evidence, the bounds are 0 and Infinity. */
export function findTimeoutBoundsMs(logs: LogEvidence): { min: number; max: number } {
  const timeouts = listTimeouts(logs);
  const waits: number[] = [];
  const rounds: number[] = [];
  for (const { node, hasWholeSeconds, mayBeFiltered } of logs.run.logs ?? []) {
    const errorMs = hasWholeSeconds ? 1_000 : LAG_MS;
    const own = timeouts.filter(({ source }) => source === node);
    // Vault triples its timeout after a start, until it finds a leader.
    const mayBeSlowed =
      logs.family === 'hashicorp' &&
      logs.events('node-started', -Infinity, Infinity, node).some(({ via }) => via === 'log');
    for (const [at, { atNs, to, term }] of own.entries()) {
      const previousNs = own.slice(0, at).findLast((one) => one.to === to)?.atNs ?? -Infinity;
      const start = logs.events('node-started', previousNs, atNs, node).findLast(({ via }) => via === 'log');
      const ms = (atNs - (start?.atNs ?? previousNs)) / 1e6;
      const isRound =
        !start && ms < Infinity && logs.events('role', previousNs + 1, atNs - 1, node).length === 0;
      // etcd advances its timer at a start. hashicorp/raft never waits for less than a second.
      if (logs.family === 'hashicorp' ? ms >= 1_000 : isRound) waits.push(ms + errorMs);
      const isNextTerm = own[at - 1]?.term === term - 1;
      if (isRound && !mayBeSlowed && (isNextTerm || !mayBeFiltered)) rounds.push(ms - errorMs);
    }
  }
  const max = Math.min(...waits);
  const min = rounds.length < ROUNDS_MIN ? 0 : (median(rounds) ?? 0) / 2;
  return { min: min > 0 && min <= max ? min : 0, max };
}

/**
 * Returns the timeouts that suit the time from the leader's crash to the first election. They are no proof, because
 * the leader may have stalled before it crashed.
 */
export function estimateTimeoutMs(
  logs: LogEvidence,
  { lostLeader, causes, atNs }: Incident,
): { min: number; max: number } {
  const node = causes[0]?.kind === 'restart' ? causes[0].node : null;
  const first = listTimeouts(logs).find((one) => one.atNs > atNs - LAG_MS * 1e6 && one.source !== node);
  if (node === null || node !== (lostLeader ?? node) || first === undefined) return { min: 0, max: Infinity };
  const closed = logs
    .events('link', first.atNs - CRASH_WINDOW_NS, first.atNs)
    .filter(({ peer }) => peer === node);
  const signs = [
    ...closed.slice(closed.findLastIndex(({ state }) => state === 'up') + 1),
    ...(causes[0]?.evidence ?? []),
  ];
  const ms = (first.atNs - Math.min(...signs.map((one) => one.atNs))) / 1e6;
  if (ms < LAG_MS || ms * 1e6 > CRASH_WINDOW_NS) return { min: 0, max: Infinity };
  // A follower of hashicorp/raft checks for its leader only once per timeout.
  return { min: ms / (logs.family === 'hashicorp' ? 3 : 2), max: ms / (1 - HEARTBEAT_SHARE) };
}
