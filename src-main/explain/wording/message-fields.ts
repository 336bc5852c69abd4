/** Reads fields from a message body, which comes from a trace and is untrusted. */
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';

export type MessageBodyFields = { readonly [field: string]: unknown };

export interface LabelledValue {
  readonly name: string;
  readonly value: string;
}

export interface MessageExplanation {
  readonly title: string;
  readonly text: string;
  /** The relevant sections of the protocol's paper: the extended Raft paper, or Paxos Made Simple. */
  readonly sections: readonly string[];
  /** The relevant sections of Ongaro's dissertation. */
  readonly dissertation?: readonly string[];
}

export function readNumberField(body: object, field: string): number | undefined {
  const value = (body as MessageBodyFields)[field];
  return typeof value === 'number' ? value : undefined;
}
export function readStringField(body: object, field: string): string | undefined {
  const value = (body as MessageBodyFields)[field];
  return typeof value === 'string' && value !== '' ? value : undefined;
}
export function readBooleanField(body: object, field: string): boolean {
  return (body as MessageBodyFields)[field] === true;
}

/** Formats a log position as `1353 @ term 3`, or as `empty` for index 0. */
export function formatLogPosition(
  index: number | undefined,
  term: number | undefined,
  { term: name, number }: ProtocolVocabulary = RAFT_VOCABULARY,
): string {
  if (index === undefined) return 'unknown';
  if (index === 0) return 'empty';
  return term === undefined ? String(index) : `${index} @ ${name} ${number(term)}`;
}
