/** The Raft messages of another system, in the lab's vocabulary. A system's codec produces them. */
import { encodeInternalEntry } from '../../consensus/kv/command.ts';
import type { Configuration, LogIndex, Message, OperationId, Term } from '../../consensus/replica.ts';
import type { OutsideRequest } from '../../trace/model/outside-request.ts';

/** What a log entry holds. A no-op has no id and empty `data`. */
export interface EntryContents {
  readonly id?: OperationId;
  readonly data: string;
  /** Set for a configuration entry. */
  readonly configuration?: Configuration;
  /** Set if a client other than the lab's caused the entry. */
  readonly outside?: OutsideRequest;
}

export interface ObservedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  /** Decodes the entry. It is called at most once for each entry of the log, however many messages carry it. */
  read(): EntryContents;
}

/** The body of each message type that the observer interprets. Bodies may have more fields, which are recorded. */
export interface ObservedBodies {
  AppendEntries: {
    readonly prevLogIndex: LogIndex;
    readonly prevLogTerm: Term;
    readonly leaderCommit: LogIndex;
    readonly entries: readonly ObservedEntry[];
  };
  /** `matchIndex` is 0 if the reply says nothing about the log, as with a heartbeat. */
  AppendEntriesReply: { readonly success: boolean; readonly matchIndex: LogIndex };
  RequestVote: { readonly lastLogIndex: LogIndex; readonly lastLogTerm: Term };
  RequestVoteReply: { readonly granted: boolean };
  PreVote: ObservedBodies['RequestVote'];
  PreVoteReply: ObservedBodies['RequestVoteReply'];
  InstallSnapshot: { readonly lastIndex: LogIndex };
  InstallSnapshotReply: { readonly installed: boolean; readonly lastIndex: LogIndex };
}

export type MessageOf<Type extends keyof ObservedBodies> = Message & {
  readonly type: Type;
  readonly body: ObservedBodies[Type];
};

export function isOfType<Type extends keyof ObservedBodies>(
  message: Message,
  type: Type,
): message is MessageOf<Type> {
  return message.type === type;
}

/** Returns the contents of an entry that the system wrote for its own purposes, such as a member's attributes. */
export function createInternalEntry(index: LogIndex, name: string): EntryContents {
  return { id: `system/${index}`, data: encodeInternalEntry(name) };
}
