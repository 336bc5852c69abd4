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
  unavailable: 3,
  leaderless: 4,
  election: 4,
  detection: 4,
  campaign: 4,
  firstCommit: 2,
  downtime: 2,
  outage: 4,
  splitVotes: 3,
  termsWithoutLeader: 3,
  messagesPerElection: 4,
  bytesPerElection: 4,
  messagesPerLeaderChange: 4,
  bytesPerLeaderChange: 4,
  electedBehind: 2,
  electionRoundTrips: 2,
  recoveryRoundTrips: 2,
  commitLatency: 2,
  commitLatencyP99: 2,
  throughput: 3,
  lostWrites: 3,
  unavailableShare: 4,
  affectedRanges: 4,
  medianRecovery: 4,
  lastRecovery: 4,
  writeLatency: 2,
  writeLatencyP99: 2,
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
