/** Invented ways to write Raft's messages. The arguments use the paper's numbering. */
import path from 'node:path';
import type { RaftNames } from '../../../../src-main/node/node-messages.ts';
import { readRaftNamesFile } from '../../../../src-main/scenarios/raft-names-file.ts';

interface Head {
  id: number;
  term: number;
}
type Reply = (message: Head & { isYes: boolean }) => unknown;

export interface Dialect {
  readonly names?: RaftNames;
  vote(message: Head & { last: number; lastTerm: number }): unknown;
  append(
    message: Head & {
      prev: number;
      prevTerm: number;
      commit: number;
      entries: { term: number; op: object }[];
    },
  ): unknown;
  readonly voteReply: Reply;
  readonly appendReply: Reply;
}

export const PAPER: Dialect = {
  vote: ({ id, term, last, lastTerm }) => ({
    type: 'ask',
    msg_id: id,
    term,
    last_log_index: last,
    last_log_term: lastTerm,
  }),
  voteReply: ({ id, term, isYes }) => ({ type: 'ask_ok', in_reply_to: id, term, vote_granted: isYes }),
  append: ({ id, term, prev, prevTerm, entries, commit }) => ({
    type: 'copy',
    msg_id: id,
    term,
    entries,
    prev_log_index: prev,
    prev_log_term: prevTerm,
    leader_commit: commit,
  }),
  appendReply: ({ id, term, isYes }) => ({ type: 'copy_ok', in_reply_to: id, term, success: isYes }),
};

/** What a program adds to the paper's index in a field, and the value that it sends in place of the paper's 0. */
export type FieldNumbering = readonly [offset: number, none?: number];

/** Returns the paper's dialect with another numbering of the last, the previous and the commit index. */
export function renumber(last: FieldNumbering, prev: FieldNumbering, commit: FieldNumbering): Dialect {
  const convert = (index: number, [offset, none = offset]: FieldNumbering): number =>
    index === 0 ? none : index + offset;
  return {
    ...PAPER,
    vote: (message) => PAPER.vote({ ...message, last: convert(message.last, last) }),
    append: (message) =>
      PAPER.append({
        ...message,
        prev: convert(message.prev, prev),
        commit: convert(message.commit, commit),
      }),
  };
}

const withoutZeros = (body: object): object =>
  Object.fromEntries(Object.entries(body).filter(([, value]) => value));

export const DIALECTS = {
  paper: PAPER,
  'a placeholder entry': renumber([1], [1], [1, 0]),
  'lengths in votes and positions in appends': renumber([0], [-1], [-1]),
  'positions that are never negative in votes': renumber([-1, 0], [-1], [-1]),
  'nested, from -1, without ids': {
    vote: ({ term, last, lastTerm }) => ({
      Poll: { Term: term, LastIdx: last - 1, LastTerm: lastTerm || -1 },
    }),
    voteReply: ({ term, isYes }) => ({ Ballot: { Term: term, Vote: isYes } }),
    append: ({ term, prev, prevTerm, entries, commit }) => ({
      Push: {
        Term: term,
        PrevIdx: prev - 1,
        PrevTerm: prevTerm || -1,
        LogEntries: entries.length > 0 ? entries : null,
        CommitIdx: commit - 1,
      },
    }),
    appendReply: ({ term, isYes }) => ({ Pushed: { Term: term, Ok: isYes } }),
  },
  'one msg_id for all messages': {
    vote: (message) => PAPER.vote({ ...message, id: 1 }),
    voteReply: (message) => PAPER.voteReply({ ...message, id: 1 }),
    append: (message) => PAPER.append({ ...message, id: 1 }),
    appendReply: (message) => PAPER.appendReply({ ...message, id: 1 }),
  },
  'mapped fields': {
    names: readRaftNamesFile(path.resolve(import.meta.dirname, '../../../golden/fields/v1.yaml')),
    vote: ({ id, term, last, lastTerm }) => ({
      msg_id: id,
      epoch: term,
      log_length: last,
      log_epoch: lastTerm,
    }),
    voteReply: ({ id, term, isYes }) => ({ in_reply_to: id, epoch: term, agreed: isYes }),
    append: ({ id, term, prev, prevTerm, entries, commit }) => ({
      msg_id: id,
      epoch: term,
      prefix_length: prev,
      prefix_epoch: prevTerm,
      stable_length: commit,
      suffix: entries.map(({ term: epoch, op }) => ({ epoch, op })),
    }),
    appendReply: ({ id, term, isYes }) => ({ in_reply_to: id, epoch: term, stored: isYes }),
  },
  'mapped types without zero fields': {
    names: {
      types: {
        RequestVote: 'ask',
        RequestVoteReply: 'ask_ok',
        AppendEntries: 'copy',
        AppendEntriesReply: 'copy_ok',
      },
    },
    vote: (message) => withoutZeros(PAPER.vote(message) as object),
    voteReply: (message) => withoutZeros(PAPER.voteReply(message) as object),
    append: (message) => withoutZeros(PAPER.append(message) as object),
    appendReply: (message) => withoutZeros(PAPER.appendReply(message) as object),
  },
} satisfies Record<string, Dialect>;

const OFFSETS = [-1, 0, 1];
/**
 * Each field has any offset. A commit index may also start at 0 in spite of a placeholder that other fields count,
 * and a vote request may send 0 for an empty log whatever the numbering of the AppendEntries.
 */
export const NUMBERINGS = OFFSETS.flatMap((last) =>
  OFFSETS.flatMap((prev): (readonly [FieldNumbering, FieldNumbering, FieldNumbering])[] => [
    ...OFFSETS.map((commit) => [[last], [prev], [commit]] as const),
    ...(last === 1 || prev === 1 ? [[[last], [prev], [1, 0]] as const] : []),
    ...(last === prev && last !== 0 ? [[[last, 0], [prev], [prev]] as const] : []),
  ]),
);
