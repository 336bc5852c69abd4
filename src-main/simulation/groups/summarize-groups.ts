/** The measures of a finished run with many groups. They describe the whole cluster. */
import { computeGroupOutages } from '../../trace/model/group-outages.ts';
import type { MultiGroupSimulation } from './multi-group-simulation.ts';
import type { OperationMeasures, WindowMeasures } from '../../trace/model/load/client-meter.ts';

/** Percentiles of a latency in the measured window. */
export interface LatencyPercentiles {
  p50: number;
  p99: number;
  /** True if either is a lower bound, because operations got no answer. */
  isLowerBound: boolean;
  isMedianLowerBound: boolean;
  isP99LowerBound: boolean;
}

export interface GroupMeasures {
  /** The number of groups. */
  count: number;
  /** The largest share of the ranges that were in an outage at the same time, from 0 to 1. */
  unavailableShareMax: number;
  /** The longest outage of a range. It is 0 if there was none, and null if a range did not recover. */
  lastRecoveryMs: number | null;
  /** The number of ranges with at least one outage. */
  affected: number;
  /** The number of ranges that were in an outage at the end of the run. */
  unrecovered: number;
  /** The longest outage, counted until the end of the run for a range that did not recover. */
  longestOutageMs: number;
  /** All messages that nodes sent to each other, including `nodeHeartbeats`. */
  messages: number;
  /** The heartbeats for node liveness. */
  nodeHeartbeats: number;
  /** The number of disk syncs. One sync can contain the writes of many groups. */
  syncs: number;
  /** The latency of the writes in all ranges. Null if there were none. */
  writeLatencyMs: LatencyPercentiles | null;
  /** The same for reads. */
  readLatencyMs: LatencyPercentiles | null;
}

/** Measures the clients of all groups together. */
export function measureGroupClients(simulation: MultiGroupSimulation): WindowMeasures {
  const overview = simulation.getOverview(0);
  return simulation.operationLog.measure(computeGroupOutages(overview).outages, overview.endNs);
}

export function summarizeGroups(
  simulation: MultiGroupSimulation,
  { writes, reads }: WindowMeasures = measureGroupClients(simulation),
): GroupMeasures {
  const { unavailableShareMax, lastRecoveryMs, affected, unrecovered, longest } = computeGroupOutages(
    simulation.getOverview(0),
  );
  const nodes = [...simulation.nodes.values()];
  const nodeHeartbeats = nodes.reduce((sum, node) => sum + node.heartbeatsSent, 0);
  return {
    count: simulation.groups.length,
    unavailableShareMax,
    lastRecoveryMs,
    affected,
    unrecovered,
    longestOutageMs: (longest?.durationNs ?? 0) / 1e6,
    messages: simulation.groups.reduce((sum, { observer }) => sum + observer.sent, nodeHeartbeats),
    nodeHeartbeats,
    syncs: nodes.reduce((sum, node) => sum + node.syncs, 0),
    writeLatencyMs: toLatencyPercentiles(writes),
    readLatencyMs: toLatencyPercentiles(reads),
  };
}

export function toLatencyPercentiles({ p50, p99 }: OperationMeasures): LatencyPercentiles | null {
  if (p50 === null || p99 === null) return null;
  const isLowerBound = p50.isLowerBound || p99.isLowerBound;
  return {
    p50: p50.ns / 1e6,
    p99: p99.ns / 1e6,
    isLowerBound,
    isMedianLowerBound: p50.isLowerBound,
    isP99LowerBound: p99.isLowerBound,
  };
}
