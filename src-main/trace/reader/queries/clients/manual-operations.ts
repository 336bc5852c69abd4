/** Implements the `manualOperations` query. */
import { commandSchema } from '../../../model/commands/command-schema.ts';
import type { ConsoleCommand } from '../../../model/commands/console-line.ts';
import type { ClientResult } from '../../../model/queries/manual-operations.ts';
import type { QueryParams, QueryResult } from '../../../model/queries/queries.ts';
import type { OperationRow } from '../../../model/queries/rows.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { readEvent } from '../events/event-rows.ts';
import { IS_MANUAL, OPERATION_COLUMNS } from './operations.ts';

type Row = OperationRow & { expected: string | null; stale: number | null };

export function queryManualOperations(
  trace: QueryableTrace,
  { atNs = Number.MAX_SAFE_INTEGER, limit }: QueryParams<'manualOperations'>,
): QueryResult<'manualOperations'> {
  const rows = trace
    .statement(
      `SELECT ${OPERATION_COLUMNS}, expected, stale FROM operation
      WHERE ${IS_MANUAL} AND +invoked_ns <= ?
      ORDER BY +invoked_ns DESC, operation.key DESC LIMIT ?`,
    )
    .all(atNs, limit) as Row[];
  return {
    operations: rows.reverse().map((row) => ({
      id: row.id,
      command: readCommand(trace, row) ?? toCommand(row),
      invokedNs: row.invokedNs,
      result: toResult(row, atNs),
    })),
  };
}

/** Reads the command that caused an operation. Only the command names the node and the read mode. */
function readCommand(trace: QueryableTrace, { id, invokedNs }: Row): ConsoleCommand | undefined {
  const cause = trace
    .statement(
      `SELECT cause FROM event INDEXED BY event_by_kind
      WHERE kind = 'invoke' AND at_ns = ? AND json_valid(body) AND body ->> '$.operation' = ?`,
    )
    .pluck()
    .get(invokedNs, id);
  const event = typeof cause === 'string' ? readEvent(trace, cause) : undefined;
  const command = event?.kind === 'operator' ? commandSchema.safeParse(event.command).data : undefined;
  return command !== undefined && 'key' in command ? command : undefined;
}

/** Builds the command of an operation whose events are not in the trace. */
function toCommand({ call, key, value, expected, stale }: Row): ConsoleCommand {
  if (call === 'put') return { kind: call, key, value: value ?? '' };
  if (call === 'cas') return { kind: call, key, expected: expected ?? '', value: value ?? '' };
  return call === 'delete' ? { kind: call, key } : { kind: 'get', key, stale: stale === 1 };
}

function toResult(row: Row, atNs: number): ClientResult | null {
  const { id, outcome, result: value, index, node, error, invokedNs, completedNs } = row;
  if (outcome === 'open' || completedNs === null || completedNs > atNs) return null;
  return { id, outcome, value, index, node, error, tookMs: (completedNs - invokedNs) / 1e6 };
}
