/** Simulates the first election of a cluster whose election timers all start at the same time. */
import { PROTOCOLS } from '../../consensus/protocols.ts';
import { Simulation } from '../../simulation/engine/simulation.ts';
import { SCHEDULE_FORMAT, SCHEDULE_VERSION, type Schedule } from '../../simulation/schedule/schedule.ts';
import type { EventPayload } from '../../trace/model/events.ts';
import type { FirstElectionParameters } from './closed-form.ts';

const MS = 1e6;
/**
 * Election timeouts are picked from [RANGE_MS, 2 * RANGE_MS). The range starts well above zero so that
 * message latencies are much shorter than any timeout.
 */
const RANGE_MS = 100;

/**
 * True if the vote is split, meaning that a node starts the second term before any node has won the first.
 */
export function hasSplitVoteInFirstElection(election: FirstElectionParameters, seed: number): boolean {
  let outcome: boolean | undefined;
  const listener = (event: EventPayload): void => {
    if (event.kind !== 'role' || event.to === 'follower') return;
    if (event.to === 'leader') outcome ??= false;
    else if (event.term > 1) outcome ??= true;
  };
  const simulation = new Simulation(scheduleOf(election, seed), listener, (node, error) => {
    throw error instanceof Error ? error : new Error(`${node} violated an internal invariant`);
  });
  simulation.start();
  while (outcome === undefined) simulation.timeline.next(Infinity);
  return outcome;
}

function scheduleOf({ servers, alive, latency }: FirstElectionParameters, seed: number): Schedule {
  const voters = Array.from({ length: servers }, (_, at) => `n${at + 1}`);
  const delayNs = latency * RANGE_MS * MS;
  const links = { delayNs: { min: delayNs, max: delayNs }, loss: 0, duplicate: 0, straggle: 0 };
  return {
    format: SCHEDULE_FORMAT,
    version: SCHEDULE_VERSION,
    seed,
    protocol: 'raft',
    bug: null,
    options: PROTOCOLS.raft.options.resolve({
      electionTimeoutMs: { min: RANGE_MS, max: 2 * RANGE_MS },
      heartbeatMs: RANGE_MS / 2,
    }),
    voters,
    environment: { links, clientLinks: links, writeNs: { min: 0, max: 0 }, turnNs: 0, drift: 0 },
    clients: [],
    // Kill all but `alive` nodes before the first timer fires.
    actions: voters.slice(alive).map((node) => ({ kind: 'fault', atNs: 0, fault: { type: 'kill', node } })),
    stable: null,
    untilNs: Number.MAX_SAFE_INTEGER,
  };
}
