/**
 * The interface between golden transcripts and a protocol: how to create its replicas and format their
 * output.
 */
import type {
  ReplicaEffects,
  Message,
  PersistRequest,
  StorageRow,
  ReplicaTransition,
} from '../../src-main/consensus/replica.ts';
import type { ReadonlyLog, ReplicaStatus, InspectableReplica } from '../../src-main/consensus/status.ts';
import type { TransitionContext } from './raft-lines.ts';
import type { ReplicaStartupState } from '../unit/consensus/server.ts';

/** The parsed options of the `cluster` command. */
export interface Settings {
  readonly options: object;
  readonly bug: string | undefined;
}

export interface GoldenProtocol {
  create(found: ReplicaStartupState, settings: Settings): InspectableReplica;
  /** Describes the initial state of every node, such as `term 0`. */
  readonly beginning: string;
  /**
   * Maps transcript keywords to protocol options: `switches` are flags, and `numbers` take a numeric value.
   */
  readonly switches: Readonly<Record<string, object>>;
  readonly numbers: Readonly<Record<string, string>>;
  /** Parses an option that is neither a flag nor a number. Returns undefined for an unknown name. */
  optionOf(name: string, value: string): object | undefined;
  /** Converts the arguments of `history` to disk rows. */
  rowsOf(words: readonly string[]): StorageRow[];

  messageText(message: Message): string;
  persistText(persist: PersistRequest, log: ReadonlyLog): string;
  /** Formats the transitions of a step, one per line. */
  transitionTexts(effects: ReplicaEffects, replica: InspectableReplica): string[];
  /** Formats one transition, or returns undefined to omit it. */
  transitionText(each: ReplicaTransition, telling: TransitionContext): string | undefined;
  /** True if the output line only repeats the content of the message that was just delivered. */
  isSaidBy(message: Message, text: string): boolean;
  /** Formats the changes in a leader's view of its followers. */
  progressTexts(before: ReplicaStatus, after: ReplicaStatus): string[];
  statusText(status: ReplicaStatus): string;
  /** Returns the additional lines that `status NODE` prints. */
  moreTexts(status: ReplicaStatus, settings: Settings): string[];
}
