/** What all systems that are built on hashicorp/raft have in common. */
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { withoutAbilities, type Abilities } from '../../trace/model/coverage/abilities.ts';
import { createPartialCoverage } from '../../trace/model/coverage/coverage.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { RULES_BEYOND_THE_OBSERVER } from '../observer/excluded-rules.ts';

/** The timers with a `raft_multiplier` of 1. Heartbeats are 100 to 200 ms apart. */
const BASE_TIMEOUT_MS = 1000;
const BASE_HEARTBEAT_MS = 150;
const MULTIPLIER_MAX = 10;

export const HASHICORP_COVERAGE = createPartialCoverage({
  roles: 'full',
  terms: 'full',
  votes: 'full',
  messages: 'full',
  messageSizes: 'full',
  logs: 'partial',
  commits: 'partial',
  syncs: 'partial',
  clients: 'full',
  faults: 'full',
  setup: 'full',
  times: 'exact',
  excludedRules: RULES_BEYOND_THE_OBSERVER,
});

export const HASHICORP_ABILITIES: Abilities = withoutAbilities(
  ['duplicate', 'reorder', 'replay'],
  'its servers match replies to calls by their order on a TCP connection, and TCP never duplicates or reorders data',
);

/** Returns the sentences about the lab's setup that every run reports. */
export function listHashicorpNotes(name: string): string[] {
  return [
    `Network faults affect Raft and forwarded requests, but not ${name}’s gossip.`,
    'Autopilot’s cleanup_dead_servers is off, so dead servers are not removed from the cluster.',
  ];
}

/** Returns the `raft_multiplier` whose election timeout is closest to the requested one. */
export function getRaftMultiplier({ electionTimeoutMs }: ProtocolOptions): number {
  return Math.min(MULTIPLIER_MAX, Math.max(1, Math.round(electionTimeoutMs.min / BASE_TIMEOUT_MS)));
}

/** Returns the options that a server really runs with. One multiplier sets all its timers. */
export function adaptHashicorpOptions(
  name: string,
  options: ProtocolOptions,
  members: number,
): ProtocolOptions {
  const multiplier = getRaftMultiplier(options);
  const min = BASE_TIMEOUT_MS * multiplier;
  if (members < 2)
    throw new RequestRejectedError(
      'invalid-setup',
      `The lab observes ${name} through its messages, so it needs at least 2 nodes.`,
    );
  const actual = {
    electionTimeoutMs: { min, max: 2 * min },
    heartbeatMs: BASE_HEARTBEAT_MS * multiplier,
    // Workloads use the strongest read mode.
    reads: 'read-index',
    clientSessions: false,
    maxEntriesPerMessage: 64,
  } as const;
  return { ...options, ...actual };
}
