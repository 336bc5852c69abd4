/** Reads fields from a message body, which comes from a trace and is untrusted. Pure. */
import { RAFT_WORDS } from '../../src-main/api/index.ts';
import type { ProtocolWords } from '../../src-main/api/index.ts';

export type Fields = { readonly [field: string]: unknown };

export interface Fact {
  readonly name: string;
  readonly value: string;
}

export interface Explanation {
  readonly title: string;
  readonly text: string;
  /** The relevant sections of the protocol's paper: the extended Raft paper, or Paxos Made Simple. */
  readonly sections: readonly string[];
  /** The relevant sections of Ongaro's dissertation. */
  readonly dissertation?: readonly string[];
}

export function numberOf(body: object, field: string): number | undefined {
  const value = (body as Fields)[field];
  return typeof value === 'number' ? value : undefined;
}
export function textOf(body: object, field: string): string | undefined {
  const value = (body as Fields)[field];
  return typeof value === 'string' && value !== '' ? value : undefined;
}
export function flagOf(body: object, field: string): boolean {
  return (body as Fields)[field] === true;
}

/** Formats a log position as `1353 @ term 3`, or as `empty` for index 0. */
export function position(
  index: number | undefined,
  term: number | undefined,
  { term: name, number }: ProtocolWords = RAFT_WORDS,
): string {
  if (index === undefined) return 'unknown';
  if (index === 0) return 'empty';
  return term === undefined ? String(index) : `${index} @ ${name} ${number(term)}`;
}
