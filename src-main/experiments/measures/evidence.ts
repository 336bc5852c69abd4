/**
 * Lists the kinds of data that each measure needs from a trial's trace. If the trace lacks that data, the
 * measure has no value.
 */
import {
  getCertaintyFromTraceCoverage,
  MEASURE_COVERAGE_REQUIREMENTS,
  type MeasureCoverageRequirements,
} from '../../trace/model/coverage/certainty.ts';
import { formatAspectList, type Coverage } from '../../trace/model/coverage/coverage.ts';
import type { MeasuredValue } from './measured-value.ts';
import type { MeasureId, OneGroupMeasureId } from './definitions.ts';

const { leaderless, detection, campaign, firstCommit, splitVotes, latency } = MEASURE_COVERAGE_REQUIREMENTS;
const { messageCost, byteCost, syncCost, roundTrips, recoveredEntries } = MEASURE_COVERAGE_REQUIREMENTS;

const EVIDENCE: Readonly<Record<OneGroupMeasureId, MeasureCoverageRequirements>> = {
  unavailable: { all: ['clients', 'faults'], timed: true },
  leaderless,
  election: detection,
  detection,
  campaign,
  firstCommit,
  downtime: latency,
  outage: { all: ['clients', 'faults'], timed: true },
  splitVotes,
  termsWithoutLeader: { all: ['roles', 'terms'] },
  leaderChanges: MEASURE_COVERAGE_REQUIREMENTS.elections,
  commitLatency: latency,
  commitLatencyP99: latency,
  writeLatency: latency,
  writeLatencyP99: latency,
  readLatency: latency,
  readLatencyP99: latency,
  throughput: { ...latency, exact: ['clients'] },
  lostWrites: { all: ['clients', 'logs', 'commits'] },
  clusterMessages: { all: ['roles', 'messages'], timed: true },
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

/** Measures that are computed from events that only the lab's own nodes record, with what those events show. */
const FROM_OWN_NODES: Readonly<Partial<Record<MeasureId, string>>> = {
  electionRoundTrips: 'which message caused which',
  recoveryRoundTrips: 'which message caused which',
  commitRoundTrips: 'which message caused which',
  catchUp: 'when a node applies an entry',
  staleness: 'the log index of a read',
  snapshots: 'when a node saves a snapshot',
  entriesPerSnapshot: 'when a node saves a snapshot',
  redirections: 'how a node routes a request',
};

/** Returns why a measure has no exact value for another system with this coverage, or undefined if it has one. */
export function explainUnobservableMeasure(id: OneGroupMeasureId, coverage: Coverage): string | undefined {
  if (FROM_OWN_NODES[id] !== undefined) return `it does not see ${FROM_OWN_NODES[id]}`;
  if (getCertaintyFromTraceCoverage(EVIDENCE[id], coverage) === 'exact') return undefined;
  const { some = [], all = [], exact = [] } = EVIDENCE[id];
  const lacking = [...new Set([...some, ...all, ...exact])].filter((aspect) => coverage[aspect] !== 'full');
  return `it does not see all ${formatAspectList(lacking, 'and')}`;
}

/**
 * Adjusts a measured value for data that is missing from the trace (`coverage`). Depending on what is
 * missing, the value is returned unchanged, turned into a lower bound, or replaced by null.
 */
export function adjustForMissingTraceData(
  id: OneGroupMeasureId,
  reading: MeasuredValue,
  coverage: Coverage,
): MeasuredValue {
  const certainty = getCertaintyFromTraceCoverage(EVIDENCE[id], coverage);
  if (certainty === 'unknown') return null;
  return certainty === 'at-least' && typeof reading === 'number' ? { atLeast: reading } : reading;
}
