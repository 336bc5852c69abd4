/** The measures of a finished run with many groups. They describe the whole cluster. */
import { computeGroupOutages } from '../../trace/model/group-outages.ts';
import { getPercentileMs } from '../../trace/model/queries/latency.ts';
import type { ObservedCall } from './group-observer.ts';
import type { MultiGroupSimulation } from './multi-group-simulation.ts';

/** Percentiles of the latency of acknowledged calls. */
interface LatencyPercentiles {
  p50: number;
  p99: number;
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
  /** The latency of acknowledged writes. Null if there were none. */
  writeLatencyMs: LatencyPercentiles | null;
  /** The same for reads. */
  readLatencyMs: LatencyPercentiles | null;
}

export function summarizeGroups(simulation: MultiGroupSimulation): GroupMeasures {
  const { unavailableShareMax, lastRecoveryMs, affected, unrecovered, longest } = computeGroupOutages(
    simulation.getOverview(0),
  );
  const nodes = [...simulation.nodes.values()];
  const nodeHeartbeats = nodes.reduce((sum, node) => sum + node.heartbeatsSent, 0);
  const calls = simulation.groups.flatMap(({ observer }) => observer.calls);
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
    writeLatencyMs: getPercentiles(calls.filter(({ isWrite }) => isWrite)),
    readLatencyMs: getPercentiles(calls.filter(({ isWrite }) => !isWrite)),
  };
}

function getPercentiles(calls: readonly ObservedCall[]): LatencyPercentiles | null {
  const acknowledged = calls.filter(({ outcome }) => outcome === 'ok');
  const latenciesNs = Float64Array.from(acknowledged, ({ fromNs, toNs }) => toNs - fromNs).sort();
  const [p50, p99] = [getPercentileMs(latenciesNs, 0.5), getPercentileMs(latenciesNs, 0.99)];
  return p50 === null || p99 === null ? null : { p50, p99 };
}
