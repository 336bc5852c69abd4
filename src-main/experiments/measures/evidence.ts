/**
 * Lists the kinds of data that each measure needs from a trial's trace. If the trace lacks that data, the
 * measure has no value.
 */
import {
  getCertaintyFromTraceCoverage,
  MEASURE_COVERAGE_REQUIREMENTS,
  type MeasureCoverageRequirements,
} from '../../trace/model/certainty.ts';
import type { Coverage } from '../../trace/model/coverage.ts';
import type { MeasuredValue } from './metric-collector.ts';
import type { MeasureId } from './definitions.ts';

const { leaderless, detection, campaign, firstCommit, downtime, splitVotes, latency } =
  MEASURE_COVERAGE_REQUIREMENTS;
const { messageCost, byteCost, syncCost, roundTrips, recoveredEntries } = MEASURE_COVERAGE_REQUIREMENTS;

const EVIDENCE: Readonly<Record<MeasureId, MeasureCoverageRequirements>> = {
  leaderless,
  election: detection,
  detection,
  campaign,
  firstCommit,
  downtime,
  outage: { all: ['clients', 'faults'], timed: true },
  splitVotes,
  termsWithoutLeader: { all: ['roles', 'terms'] },
  commitLatency: latency,
  commitLatencyP99: latency,
  throughput: { ...latency, exact: ['clients'] },
  lostWrites: { all: ['clients', 'logs', 'commits'] },
  messagesPerCommand: { all: ['messages', 'clients'] },
  bytesPerCommand: { all: ['messages', 'messageSizes', 'clients'] },
  syncsPerCommand: { all: ['syncs', 'clients'] },
  ballotsPerDecision: { all: ['terms', 'commits'] },
  proposers: { all: ['logs', 'commits'] },
  electedBehind: { all: ['roles', 'logs', 'commits'] },
  messagesPerHeartbeat: { all: ['messages', 'timers'] },
  bytesPerHeartbeat: { all: ['messages', 'messageSizes', 'timers'] },
  messagesPerDecision: messageCost,
  bytesPerDecision: byteCost,
  messagesPerElection: { all: ['roles', 'messages'] },
  bytesPerElection: { all: ['roles', 'messages', 'messageSizes'] },
  messagesPerLeaderChange: messageCost,
  bytesPerLeaderChange: byteCost,
  electionRoundTrips: { all: ['roles', 'messages'] },
  recoveryRoundTrips: messageCost,
  commitRoundTrips: roundTrips,
  toleratedFailures: { all: ['clients', 'faults'] },
  catchUp: { all: ['faults', 'logs', 'commits'], timed: true },
  staleness: { all: ['clients', 'commits'], timed: true },
  syncsPerDecision: syncCost,
  logSyncsPerDecision: syncCost,
  snapshots: { all: ['logs'] },
  entriesPerSnapshot: { all: ['logs'] },
  logGaps: { all: ['logs'] },
  slotsRecovered: recoveredEntries,
  noOps: recoveredEntries,
  redirections: { all: ['clients', 'messages'] },
};

/**
 * Adjusts a measured value for data that is missing from the trace (`coverage`). Depending on what is
 * missing, the value is returned unchanged, turned into a lower bound, or replaced by null.
 */
export function adjustForMissingTraceData(
  id: MeasureId,
  reading: MeasuredValue,
  coverage: Coverage,
): MeasuredValue {
  const certainty = getCertaintyFromTraceCoverage(EVIDENCE[id], coverage);
  if (certainty === 'unknown') return null;
  return certainty === 'at-least' && typeof reading === 'number' ? { atLeast: reading } : reading;
}
