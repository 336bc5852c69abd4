/** Finds a queue inside the cluster, which the clients' own queue does not show while some clients are still free. */
import { quantile, sortAscending } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import type { Backlog } from './backlog.ts';
import type { WorkloadPeriod } from './command-history.ts';
import type { OperationTable, TimedOperation } from './operation-table.ts';

const BLOCKS = 4;
const BLOCK_SIZE_MIN = 10;
const SAMPLE_SIZE = 1_000;
/** The latency must rise by this share of the time that passes: 5 ms per second. */
const SLOPE_MIN = 0.005;

/** @param sinceNs Only later operations count. No fault may begin after it, because faults can raise the latency step by step. */
export function findRisingLatency(
  operations: OperationTable,
  { fromNs, toNs, perSecond, clients, readRatio }: WorkloadPeriod,
  sinceNs: Nanoseconds,
): Backlog | undefined {
  const [first, end] = [operations.countInvokedBefore(sinceNs), operations.countInvokedBefore(toNs)];
  const sample: TimedOperation[] = [];
  for (let row = first; row < end; row += Math.ceil((end - first) / SAMPLE_SIZE))
    if (operations.isOfWorkload(row) && operations.isAnswered(row)) sample.push(operations.get(row));
  const blockNs = (toNs - sinceNs) / BLOCKS;
  const slopes = [...Map.groupBy(sample, ({ isRead }) => isRead).values()].map((ofKind) => {
    const blocks = Map.groupBy(ofKind, ({ invokedNs }) => Math.floor((invokedNs - sinceNs) / blockNs));
    return blocks.size === BLOCKS ? measureSteadyRise([...blocks.values()]) / blockNs : 0;
  });
  const slope = Math.max(0, ...slopes);
  if (slope < SLOPE_MIN) return undefined;
  const sent = end - operations.countInvokedBefore(fromNs);
  const reachedPerSecond = perSecond / (1 + slope);
  return { trend: 'rising', perSecond, clients, due: sent, sent, reachedPerSecond, readShare: readRatio };
}

/** Returns the smallest rise of the median latency from one block to the next, or 0 if jitter can explain one. */
function measureSteadyRise(blocks: readonly (readonly TimedOperation[])[]): Nanoseconds {
  if (blocks.some(({ length }) => length < BLOCK_SIZE_MIN)) return 0;
  const latencies = blocks.map((block) => sortAscending(block.map(({ dueNs, endedNs }) => endedNs - dueNs)));
  const rises = latencies.slice(1).map((later, at) => {
    const earlierNs = quantile(latencies[at] ?? later, 0.5);
    return quantile(later, 0.25) > earlierNs ? quantile(later, 0.5) - earlierNs : 0;
  });
  return Math.min(...rises);
}
