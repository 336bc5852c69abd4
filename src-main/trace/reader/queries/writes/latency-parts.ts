/** Implements the `latencyParts` query, which compares the typical writes of a time range with the slowest. */
import type { QueryParams } from '../../../model/queries/queries.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import { getTotalDurationNs } from '../../../model/time-intervals.ts';
import { listQueueLegs, sumParts } from '../../../model/writes/sum-parts.ts';
import type { CompletedWrite, LatencyParts, WriteSample } from '../../../model/writes/write-path.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { OPERATION_COLUMNS } from '../clients/operations.ts';
import { readWriteLegs } from './write-path.ts';
import { ANSWERED_FLAG, readClients } from '../clients/read-clients.ts';
import { SAMPLED_WRITES, sampleWrites } from '../clients/sample-writes.ts';

const FOLLOWED_MAX = 50;
const LISTED_MAX = 5;
/** In a live run, an open write may still get its answer. */
const UNACKNOWLEDGED = `NOT ${ANSWERED_FLAG} AND (outcome <> 'open' OR NOT ?)`;
const OVERLAPS = '(completed_ns IS NULL OR completed_ns >= ?) AND due_ns <= ?';

export function queryLatencyParts(
  trace: QueryableTrace,
  { fromNs, toNs, sample, answerOnly = false, measuredOnly }: QueryParams<'latencyParts'>,
): LatencyParts {
  const range = sampleWrites(trace, { fromNs, toNs }, sample ?? Infinity).values;
  const measured = measuredOnly ? readClients(trace).window : { fromNs: -Infinity, toNs: Infinity };
  const start = answerOnly ? 'invoked_ns' : 'due_ns';
  const rank = (where: string, ...values: number[]): number[] =>
    trace
      .statement(
        `SELECT key ${SAMPLED_WRITES} AND ${OVERLAPS} AND ${where} ORDER BY completed_ns - ${start} DESC`,
      )
      .pluck()
      .all(...range, measured.fromNs, measured.toNs, ...values) as number[];
  const ranked = rank(`outcome = 'ok'`);
  const unacknowledged = rank(UNACKNOWLEDGED, Number(trace.shared));
  const between = (from: number, to: number): WriteSample | null =>
    followSample(
      trace,
      ranked.slice(Math.floor(ranked.length * from), Math.ceil(ranked.length * to)),
      from > 0,
      answerOnly,
    );
  return {
    acknowledged: ranked.length,
    typical: between(0.45, 0.55),
    slowest: between(0, 0.01),
    slowestWrites: readWrites(trace, ranked.slice(0, LISTED_MAX)),
    unacknowledged: {
      count: unacknowledged.length,
      writes: readWrites(trace, unacknowledged.slice(0, LISTED_MAX)),
    },
  };
}

/** Follows acknowledged writes that are evenly spaced among `keys`. */
function followSample(
  trace: QueryableTrace,
  keys: readonly number[],
  isTypical: boolean,
  answerOnly: boolean,
): WriteSample | null {
  const count = Math.min(keys.length, FOLLOWED_MAX);
  const chosen = Array.from(
    { length: count },
    (_, at) => keys[Math.floor(((at + 0.5) * keys.length) / count)] ?? 0,
  );
  const writes = readWrites(trace, chosen) as CompletedWrite[];
  const example = writes[Math.floor(count / 2)];
  if (example === undefined) return null;
  const answersNs = writes.reduce((ns, { invokedNs, completedNs }) => ns + completedNs - invokedNs, 0);
  const legs = readWriteLegs(trace, writes, isTypical && count > 2 ? answersNs / count : undefined);
  const queues = answerOnly ? [] : writes.map(listQueueLegs);
  return {
    count,
    meanNs: (answersNs + getTotalDurationNs(queues.flat())) / count,
    parts: sumParts(legs.map((own, at) => (own.length > 0 ? [...(queues[at] ?? []), ...own] : own))),
    example,
  };
}

function readWrites(trace: QueryableTrace, keys: readonly number[]): OperationRow[] {
  const statement = trace.statement(
    `SELECT ${OPERATION_COLUMNS}, attempts FROM operation WHERE operation.key = ?`,
  );
  return keys.map((key) => statement.get(key) as OperationRow);
}
