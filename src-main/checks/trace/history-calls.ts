/** Reads the original calls from a trace that was imported from an external history. */
import { readEdn } from '../../formats/history/edn-reader.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { OUTSIDE_CHANGE_ERROR, type TraceEvent } from '../../trace/model/events.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { HistoryCall } from '../histories/history-call.ts';
import { hasImportedHistory, isClientHistory } from '../../trace/model/coverage/coverage.ts';
import { readCoverageTable } from '../../trace/coverage-rows.ts';

type Invoke = Extract<TraceEvent, { kind: 'invoke' }>;
type Complete = Extract<TraceEvent, { kind: 'complete' }>;

/** Thrown when a trace lacks the data needed to check its client history. */
export class MissingCallsError extends Error {}

/**
 * Returns the calls of an imported history. Returns undefined if the trace has only the operations on its registers.
 *
 * @throws MissingCallsError if the import discarded the calls.
 * @throws Error with a message for the user if there is nothing to check.
 */
export function readHistoryCalls(database: SqliteDatabase): readonly HistoryCall[] | undefined {
  const coverage = readCoverageTable(database);
  if (!hasImportedHistory(coverage)) return undefined;
  if (coverage.clients === 'partial')
    throw new MissingCallsError('This trace lacks the values of its calls. Import the history again.');
  const open = new Map<string, Invoke>();
  const calls: HistoryCall[] = [];
  for (const event of readEventsOfKinds(database, new Set(['invoke', 'complete']))) {
    if (event.kind === 'invoke') {
      if (event.written === undefined) return undefined;
      if (event.stale === true) continue;
      open.set(event.operation, event);
    } else if (event.kind === 'complete') {
      const begun = open.get(event.operation);
      if (begun === undefined) continue;
      open.delete(event.operation);
      calls.push(callOf(begun, event));
    }
  }
  for (const begun of open.values()) calls.push(callOf(begun, undefined));
  if (calls.length === 0) {
    const message = 'The history contains only nemesis operations, so there is nothing to check.';
    // With server logs, the rules can still be checked.
    throw isClientHistory(coverage) ? new Error(message) : new MissingCallsError(message);
  }
  return calls.sort((a, b) => a.invoked - b.invoked);
}

function callOf(invoke: Invoke, end: Complete | undefined): HistoryCall {
  const { operation: id, client, written, atNs: invoked } = invoke;
  const isKept = written?.value !== undefined && (end === undefined || end.written?.value !== undefined);
  return {
    id,
    process: client,
    f: written?.f ?? '',
    key: written?.key,
    asked: valueIn(written?.value),
    outcome: end?.outcome ?? 'unknown',
    gave: valueIn(end?.written?.value),
    isUnequal: end?.written?.isUnequal === true,
    ...(end?.error === OUTSIDE_CHANGE_ERROR && { endsKey: true }),
    isKept,
    invoked,
    completed: end?.atNs ?? null,
  };
}

/** Parses an EDN value, or returns null if it is invalid. An external trace can contain anything. */
function valueIn(text: string | undefined): Edn {
  try {
    return typeof text === 'string' ? readEdn(text).value : null;
  } catch {
    return null;
  }
}
