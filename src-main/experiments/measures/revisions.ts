/** Identifies what produced a trial's values, so that trials from before and after a correction are never mixed. */
import { z } from 'zod';
import { SCHEDULE_VERSION } from '../../simulation/schedule/schedule.ts';
import type { MeasureId } from './definitions.ts';

export type MeasureRevisions = Readonly<Partial<Record<MeasureId, number>>>;

/**
 * The revision of each measure. A measure that is not listed has revision 1. Add 1 whenever the same run would get
 * another value. An entry in `corrections/known-corrections.ts` can then give the reason, and exempt unaffected trials.
 */
const MEASURE_REVISIONS: MeasureRevisions = {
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

export const revisionsSchema = z.object({
  /** The schedule version. It also applies to real processes, because it covers the behaviour of steps. */
  schedule: z.int().min(1).max(1_000),
  measures: z.record(z.string(), z.int().min(1).max(1_000)),
});
export type Revisions = z.infer<typeof revisionsSchema>;

export const CURRENT_REVISIONS: Revisions = { schedule: SCHEDULE_VERSION, measures: MEASURE_REVISIONS };

export function getMeasureRevision({ measures }: Revisions, measure: string): number {
  return measures[measure] ?? 1;
}
