import type { MeasureId } from './definitions.ts';

/**
 * The revision of each measure's definition, which results store to say what their values mean. A measure that is not
 * listed has revision 1. Add 1 whenever the same run would get another value.
 */
export const MEASURE_REVISIONS: Readonly<Partial<Record<MeasureId, number>>> = {
  unavailable: 5,
  leaderless: 6,
  election: 6,
  detection: 6,
  campaign: 6,
  firstCommit: 4,
  downtime: 4,
  outage: 6,
  splitVotes: 5,
  termsWithoutLeader: 5,
  leaderChanges: 2,
  messagesPerElection: 6,
  bytesPerElection: 6,
  messagesPerLeaderChange: 6,
  bytesPerLeaderChange: 6,
  electedBehind: 3,
  electionRoundTrips: 2,
  recoveryRoundTrips: 2,
  commitLatency: 5,
  commitLatencyP99: 5,
  throughput: 4,
  lostWrites: 3,
  catchUp: 2,
  unavailableShare: 4,
  affectedRanges: 4,
  medianRecovery: 4,
  lastRecovery: 4,
  writeLatency: 5,
  writeLatencyP99: 5,
  readLatency: 3,
  readLatencyP99: 3,
};
