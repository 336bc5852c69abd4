/** What a golden transcript must know of a protocol: how its replicas are made, and how what they do reads. */
import type { Effects, Message, PersistRequest, Row, Transition } from '../../src-main/consensus/replica.ts';
import type { LogView, ReplicaStatus, InspectableReplica } from '../../src-main/consensus/status.ts';
import type { Telling } from './raft-lines.ts';
import type { Found } from '../unit/consensus/server.ts';

/** What the words behind `cluster` come to. */
export interface Settings {
  readonly options: object;
  readonly bug: string | undefined;
}

export interface GoldenProtocol {
  create(found: Found, settings: Settings): InspectableReplica;
  /** Where everybody begins: `term 0`. */
  readonly beginning: string;
  /** Options by the words of a transcript: those that are said or not, and those with a number. */
  readonly switches: Readonly<Record<string, object>>;
  readonly numbers: Readonly<Record<string, string>>;
  /** Options of other forms. @returns undefined for a word that is none of them */
  optionOf(name: string, value: string): object | undefined;
  /** The rows of a disk that `history` tells of. */
  rowsOf(words: readonly string[]): Row[];

  messageText(message: Message): string;
  persistText(persist: PersistRequest, log: LogView): string;
  /** What changed, one line each. */
  transitionTexts(effects: Effects, replica: InspectableReplica): string[];
  /** One of these lines; undefined for what is left out. */
  transitionText(each: Transition, telling: Telling): string | undefined;
  /** Whether the message, which was just delivered, has said as much. */
  isSaidBy(message: Message, text: string): boolean;
  /** What a leader has learned of the others. */
  progressTexts(before: ReplicaStatus, after: ReplicaStatus): string[];
  statusText(status: ReplicaStatus): string;
  /** What `status NODE` says besides. */
  moreTexts(status: ReplicaStatus, settings: Settings): string[];
}
