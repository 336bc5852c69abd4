/** Implements the `writeLatency` query: the latency of writes from when they were due, as an experiment measures it. */
import type { Nanoseconds } from '../../../model/events.ts';
import type { Backlog } from '../../../model/load/backlog.ts';
import { LatencySample, toLatency } from '../../../model/load/latency-sample.ts';
import type { QueryResult, WriteLatency } from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readBacklogs, readClientHistory, type ClientHistory } from './backlog.ts';
import { readTimedOperations } from './queued-time.ts';
import { SAMPLED_WRITES, sampleWrites } from './sample-writes.ts';

const SAMPLE_MAX = 5_000;

export function queryWriteLatency(trace: QueryableTrace): QueryResult<'writeLatency'> {
  const history = readClientHistory(trace);
  const { lastFaultNs } = history;
  const backlogs = readBacklogs(trace, history);
  return {
    whole: measureFrom(trace, history, 0, backlogs.whole),
    sinceLastFault:
      lastFaultNs > 0 ? measureFrom(trace, history, lastFaultNs, backlogs.sinceLastFault) : null,
    backlog: backlogs.whole ?? null,
  };
}

function measureFrom(
  trace: QueryableTrace,
  history: ClientHistory,
  fromNs: Nanoseconds,
  backlog: Backlog | undefined,
): WriteLatency {
  const { endNs: toNs, periods } = history;
  const { values, weight } = sampleWrites(trace, { fromNs, toNs: toNs + 1 }, SAMPLE_MAX);
  const writes = readTimedOperations(trace, SAMPLED_WRITES, values, periods.length > 0);
  // In a live run, a write that is in flight may still get its answer.
  for (const write of writes) write.isAnswered ||= trace.shared && write.endedNs === Infinity;
  const sample = new LatencySample(writes, { fromNs, toNs });
  // One range has only its share of the cluster's backlog, and that share is unknown.
  const unsentShare = history.recordedBacklog ? 0 : (1 - (backlog?.readShare ?? 0)) / weight;
  const slowest = sample.acknowledged.at(-1);
  return {
    count: sample.count,
    isSampled: weight > 1,
    p50: sample.getPercentile(0.5, backlog, unsentShare),
    p99: sample.getPercentile(0.99, backlog, unsentShare),
    slowest: slowest ? toLatency(slowest) : null,
  };
}
