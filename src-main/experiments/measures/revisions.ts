import type { MeasureId } from './definitions.ts';

/**
 * The revision of each measure's definition, which results store to say what their values mean. A measure that is not
 * listed has revision 1. Add 1 whenever the same run would get another value.
 */
export const MEASURE_REVISIONS: Readonly<Partial<Record<MeasureId, number>>> = {
  unavailable: 4,
  leaderless: 5,
  election: 5,
  detection: 5,
  campaign: 5,
  firstCommit: 3,
  downtime: 3,
  outage: 5,
  splitVotes: 4,
  termsWithoutLeader: 4,
  messagesPerElection: 6,
  bytesPerElection: 6,
  messagesPerLeaderChange: 6,
  bytesPerLeaderChange: 6,
  electedBehind: 3,
  electionRoundTrips: 2,
  recoveryRoundTrips: 2,
  commitLatency: 4,
  commitLatencyP99: 4,
  throughput: 3,
  lostWrites: 3,
  catchUp: 2,
  unavailableShare: 4,
  affectedRanges: 4,
  medianRecovery: 4,
  lastRecovery: 4,
  writeLatency: 4,
  writeLatencyP99: 4,
  readLatency: 2,
  readLatencyP99: 2,
};
