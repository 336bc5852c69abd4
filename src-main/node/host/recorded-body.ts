import type { Entry, LogIndex, Message, Term } from '../../consensus/replica.ts';
import type { SameTermEntryRange } from '../../consensus/status.ts';

/**
 * A summary of log entries for the trace: their indexes and terms, without payloads. The indexes need not be
 * consecutive.
 */
export interface LogEntriesSummary {
  readonly count: number;
  readonly first: LogIndex | null;
  readonly last: LogIndex | null;
  readonly terms: readonly SameTermEntryRange[];
}

/**
 * Returns a message body as it is stored in the `send` event. Entries are replaced by `LogEntriesSummary`, and
 * binary data by its length.
 */
export function summarizeMessageBody(message: Message): object {
  const body = message.body as { readonly [field: string]: unknown };
  const { entries, data } = body;
  if (data instanceof Uint8Array) return { ...body, data: data.length };
  if (!Array.isArray(entries)) return body;
  return { ...body, entries: recordedEntries(entries as readonly Entry[]) };
}

/**
 * Groups entries into ranges of consecutive indexes with the same term. If the entries carry the ballot in
 * which they were accepted, it must be the same too.
 */
function recordedEntries(entries: readonly (Entry & { readonly ballot?: Term })[]): LogEntriesSummary {
  const terms: { first: LogIndex; last: LogIndex; term: Term; ballot?: Term }[] = [];
  for (const { index, term, ballot } of entries) {
    const run = terms[terms.length - 1];
    if (run?.term === term && run.last === index - 1 && run.ballot === ballot) run.last = index;
    else if (ballot === undefined) terms.push({ first: index, last: index, term });
    else terms.push({ first: index, last: index, term, ballot });
  }
  return {
    count: entries.length,
    first: terms[0]?.first ?? null,
    last: terms[terms.length - 1]?.last ?? null,
    terms,
  };
}
