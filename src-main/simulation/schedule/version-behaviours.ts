/**
 * The differences between the versions of the simulation. A stored schedule or simulated trace replays with the
 * behaviours of its own version.
 */
import { SCHEDULE_VERSION, type ScheduleVersion } from './schedule.ts';

/** The first version that has each behaviour. */
const FIRST_VERSIONS = {
  /** Clients run the real client code, instead of `LegacyClient`. */
  usesRealClients: 2,
  /** The `run-started` event of a scenario records the version. */
  recordsVersion: 3,
  /** `slow-disk` delays each write by a sample of its distribution, instead of widening the range of write times. */
  samplesDiskDelays: 3,
  /** A snapshot transfer continues after the leader takes a newer snapshot, instead of restarting. */
  continuesSnapshotTransfers: 3,
  /** In a scenario, a node refuses to start after `wiped-disk`. */
  refusesWipedDisk: 3,
  /** An invalid change of options is rejected, instead of being sent to the nodes and reported as a success. */
  rejectsInvalidOptions: 3,
  /**
   * Step mode works as on real processes. It skips paused nodes, orders nodes by id, includes nodes that are down
   * or added later, and starts and ends its faults together.
   */
  stepsLikeProcesses: 3,
  /** The nemesis draws only faults that the simulation supports. */
  drawsOnlySupportedFaults: 3,
  /** The nemesis's `isolate-leader` leaves the other nodes connected. */
  isolatesOnlyLeader: 3,
  /** In an idle cluster, a step whose wait is over continues at once, instead of at the next scheduled task. */
  continuesWhenIdle: 4,
  /** A step that changes the membership is not finished by a configuration from before that step. */
  ignoresOldConfigurations: 4,
  /** A rate implies enough clients for the delays that the scenario plans, instead of for operations of 100 ms. */
  impliesClientsForDelays: 5,
  /** A run with many groups records the clients' backlog at its end, if there is one. */
  recordsBacklogOfGroups: 5,
  /** A condition counts the events since the previous step acted, instead of since that step began to wait. */
  countsEventsFromAction: 5,
  /** `release` releases each copy of a duplicated message that it selects, and is rejected if it releases too few. */
  releasesExactCount: 5,
  /** A read in a mode that the cluster does not allow fails at once, instead of being retried until it times out. */
  failsUnsupportedReads: 5,
  /** Clients that only read go to the leader, instead of staying with the first node that answered. */
  readsFromLeader: 5,
} as const satisfies Record<string, ScheduleVersion>;

/** @param version Undefined for a cluster of real processes, which behaves like the current version. */
export function hasBehaviour(version: number | undefined, behaviour: keyof typeof FIRST_VERSIONS): boolean {
  return (version ?? SCHEDULE_VERSION) >= FIRST_VERSIONS[behaviour];
}
