/** Adds machine-readable reason codes to an older trace, whose events give their reasons only as text. */
import type { EventPayload } from '../model/events.ts';
import { EVENT_KINDS_WITH_REASON_CODES, parseLegacyReason, withReasonCode } from '../model/legacy-reasons.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/**
 * Adds reason codes to events and keyframes (stored snapshots of the cluster state). Corrupt rows are
 * skipped, and are reported later when the trace is read.
 */
export function addReasonCodes(database: SqliteDatabase): void {
  database.function('coded_body', codedBody);
  database.function('coded_state', codedState);
  const kinds = EVENT_KINDS_WITH_REASON_CODES.map((kind) => `'${kind}'`).join(', ');
  database.exec(`UPDATE event SET body = coded_body(body, source)
    WHERE kind IN (${kinds}) AND instr(body, '"reason"') > 0 AND coded_body(body, source) IS NOT NULL`);
  database.exec('UPDATE keyframe SET state = coded_state(state) WHERE coded_state(state) IS NOT NULL');
}

/** Returns an event body with its reason code added, or null if there is nothing to add. */
function codedBody(body: unknown, source: unknown): string | null {
  const payload = parseRecord(body) as EventPayload | undefined;
  const coded = payload && withReasonCode(payload, String(source));
  return coded === payload ? null : JSON.stringify(coded);
}

/**
 * Adds the `refusedLogs` field to the nodes in a keyframe (a stored snapshot of the cluster state). It
 * applies to each node whose last error was a vote denied because of an outdated log. Returns null if there
 * is nothing to add.
 */
function codedState(json: unknown): string | null {
  const state: { readonly nodes?: unknown } | undefined = parseRecord(json);
  const nodes = (Array.isArray(state?.nodes) ? state.nodes : []) as (Record<string, unknown> | null)[];
  let isChanged = false;
  for (const node of nodes) {
    if (typeof node?.['error'] !== 'string') continue;
    const logs = parseLegacyReason('refuse', String(node['id']), node['error'])?.logs;
    if (logs === undefined) continue;
    node['refusedLogs'] = logs;
    isChanged = true;
  }
  return isChanged ? JSON.stringify(state) : null;
}

function parseRecord(json: unknown): object | undefined {
  try {
    const value: unknown = JSON.parse(String(json));
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
