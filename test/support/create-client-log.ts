/** Builds the record of a run's clients from known times, in milliseconds. */
import { OperationLog } from '../../src-main/trace/model/load/operation-log.ts';

const MS = 1e6;

interface Call {
  dueMs: number;
  /** Infinity if it never ended. */
  tookMs: number;
  queuedMs?: number;
  isAnswered?: boolean;
  isRead?: boolean;
}

/** @param commands Those of a scenario, in time order. */
export function createClientLog(
  calls: readonly Call[],
  commands: readonly [number, object][] = [],
): OperationLog {
  const log = new OperationLog();
  for (const { dueMs, tookMs, queuedMs = 0, isAnswered = true, isRead = false } of calls) {
    const row = log.operations.add(dueMs * MS, (dueMs + queuedMs) * MS, isRead, true);
    if (tookMs < Infinity) log.operations.end(row, (dueMs + tookMs) * MS, isAnswered, isAnswered);
  }
  for (const [atMs, command] of commands)
    log.feed({ kind: 'operator', source: 'lab', origin: 'scenario', atNs: atMs * MS, command });
  return log;
}

/** Returns the measures of a run with these calls, whose last step is at `endMs`. */
export function measureCalls(calls: readonly Call[] = [], endMs = 10_000) {
  return createClientLog(calls, [[endMs, { kind: 'end' }]]).measure([], endMs * MS);
}
