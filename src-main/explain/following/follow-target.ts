/**
 * Defines the items that the user can follow through the cluster (a message, a log entry or a client
 * operation), and converts them to and from text for links and user input.
 */
import type { TraceEvent } from '../../trace/model/events.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';

export type FollowTarget =
  /** An event or the message that it sent, with its causes and effects. */
  | { readonly kind: 'message'; readonly id: string }
  | { readonly kind: 'entry'; readonly index: number; readonly term: number | null }
  | { readonly kind: 'operation'; readonly id: string };

/** Formats a target for use in a link: `entry:1353@5`, `operation:c1/7` or `message:n3/1/204`. */
export function formatFollowTarget(target: FollowTarget): string {
  if (target.kind === 'entry') return `entry:${target.index}${target.term === null ? '' : `@${target.term}`}`;
  return `${target.kind}:${target.id}`;
}

/** Parses a target from a link. Returns null if the text is invalid. */
export function parseFollowTarget(text: string): FollowTarget | null {
  const [, kind, rest] = /^(message|entry|operation):(.{1,80})$/.exec(text) ?? [];
  if (kind === undefined || rest === undefined) return null;
  if (kind === 'entry') return parseEntryTarget(rest);
  return kind === 'message' ? { kind, id: rest } : { kind: 'operation', id: rest };
}

/**
 * Parses a reference to a log entry as typed by the user. It is an index, optionally followed by a term or
 * Paxos ballot: `1353`, `1,353`, `1353@5` or `1353@5.n2`.
 */
export function parseEntryTarget(
  text: string,
  { numbers }: Pick<ProtocolVocabulary, 'numbers'> = RAFT_VOCABULARY,
): Extract<FollowTarget, { kind: 'entry' }> | null {
  const [, index, term] = /^(\d[\d,]{0,14})(?:@([\w.]{1,12}))?$/.exec(text.trim()) ?? [];
  const number = Number(index?.replaceAll(',', ''));
  if (index === undefined || number < 1 || !Number.isSafeInteger(number)) return null;
  if (term === undefined) return { kind: 'entry', index: number, term: null };
  const [named] = numbers(term, 1) ?? [];
  return named === undefined ? null : { kind: 'entry', index: number, term: named };
}

/** Returns the log entry of an outside client's request, or null if the event names none. */
export function toOutsideEntryTarget(event: TraceEvent): FollowTarget | null {
  if (event.kind !== 'outside-request' || event.index === undefined) return null;
  return { kind: 'entry', index: event.index, term: event.term ?? null };
}
