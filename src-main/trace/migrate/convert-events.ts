/** Converts the events of earlier versions to the form in which they are recorded today. */
import { isDeepStrictEqual } from 'node:util';
import { formatBallot } from '../../consensus/paxos/ballots.ts';
import { isRecord } from '../../text/records.ts';
import type { EventPayload, SourceId } from '../model/events.ts';
import { hasBallots } from '../model/protocols/protocols.ts';
import { WARNINGS_QUIET_NS } from '../model/server-warnings.ts';
import { readRunProtocol } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { parseStoredJson } from '../stored-json.ts';
import { isTermAssumed, mayHaveTermsGuessedByImporter } from './assumed-terms.ts';
import { findReasonCode } from './reason-codes.ts';

/** Before trace version 6, a text of Paxos had encoded ballots, such as 502 for `5.n2`. */
const ENCODED_BALLOT = /(?<=\b(?:ballot|below|this is) )\d{3,}\b(?!\.n\d)/g;

/** Leaves a current event as it is. */
export function convertEvent(payload: EventPayload, source: SourceId, protocol: string): EventPayload {
  const format = (text: string): string =>
    hasBallots(protocol) ? text.replace(ENCODED_BALLOT, (ballot) => formatBallot(Number(ballot))) : text;
  // A burst of warnings was recorded when it had ended.
  if (payload.kind === 'complaint')
    return {
      ...payload,
      agoNs: payload.agoNs ?? WARNINGS_QUIET_NS,
      coversNs: payload.coversNs ?? payload.forNs,
    };
  // One check could count several violations.
  if (payload.kind === 'verdict' && Array.isArray(payload.rules))
    return {
      ...payload,
      rules: payload.rules.map((rule) =>
        rule?.violations > rule?.checked ? { ...rule, checked: rule.violations } : rule,
      ),
    };
  if (payload.kind === 'complete' && typeof payload.error === 'string')
    return { ...payload, error: format(payload.error) };
  if (payload.kind === 'send' && isRecord(payload.body) && typeof payload.body['reason'] === 'string')
    return { ...payload, body: { ...payload.body, reason: format(payload.body['reason']) } };
  if (!('reason' in payload) || typeof payload.reason !== 'string' || 'reasonCode' in payload) return payload;
  const code = findReasonCode(payload.kind, source, payload.reason);
  return { ...payload, reason: format(payload.reason), ...code } as EventPayload;
}

/** Like {@link convertEvent}, but also flags the guessed terms in an export of version 1, which has no coverage. */
export function convertExportedEvent(
  payload: EventPayload,
  source: SourceId,
  run: { protocol: string; options: object; versions: object; coverage?: object | undefined },
): object {
  const isAssumed = !run.coverage && isTermAssumed(payload, source) && mayHaveTermsGuessedByImporter(run);
  return { ...convertEvent(payload, source, run.protocol), ...(isAssumed && { termAssumed: true }) };
}

/** Works on a trace of any version. Damaged rows are left for the verification to report. */
export function convertStoredEvents(database: SqliteDatabase): void {
  const protocol = readRunProtocol(database);
  database.function('convert_event', (body: unknown, source: unknown) => {
    const payload = parseStoredJson(body) as EventPayload;
    const converted = isRecord(payload) ? convertEvent(payload, String(source), protocol) : payload;
    return isDeepStrictEqual(converted, payload) ? body : JSON.stringify(converted);
  });
  const convert = (condition: string): number =>
    database
      .prepare(
        `UPDATE event SET body = convert_event(body, source) WHERE ${condition} AND convert_event(body, source) <> body`,
      )
      .run().changes;
  const hasText = `(instr(body, '"reason":"') OR instr(body, '"error":"'))`;
  convert(`kind IN ('answer', 'complete') AND ${hasText}`);
  // A message has an old text only if its sender also recorded one, which saves reading the messages of most traces.
  if (convert("kind IN ('complaint', 'verdict', 'role', 'term', 'vote', 'ballot', 'refuse')") > 0)
    convert(`kind = 'send' AND ${hasText}`);
}
