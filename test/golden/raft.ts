/** The Raft adapter for golden transcripts. */
import { extendChainHash } from '../../src-main/consensus/chain-hash.ts';
import { RAFT_BUGS } from '../../src-main/consensus/raft/planted-bugs.ts';
import type { RaftOptionsInput } from '../../src-main/consensus/raft/options.ts';
import { createRaft, type RaftReplica, type RaftStatus } from '../../src-main/consensus/raft/replica.ts';
import type { NodeId, StorageRow } from '../../src-main/consensus/replica.ts';
import type { ReplicaStatus } from '../../src-main/consensus/status.ts';
import type { GoldenProtocol } from './golden-protocol.ts';
import {
  messageText,
  persistText,
  progressText,
  statusText,
  transitionText,
  transitionTexts,
} from './raft-lines.ts';

export const GOLDEN_RAFT: GoldenProtocol = {
  create(found, { options, bug }) {
    const planted = RAFT_BUGS.find((known) => known === bug);
    return createRaft({ ...found, options: options as RaftOptionsInput, ...(planted && { bug: planted }) });
  },
  beginning: 'term 0',
  switches: {
    prevote: { preVote: true },
    checkquorum: { checkQuorum: true },
    lease: { checkQuorum: true, reads: 'lease' },
    'no-no-op': { termStartNoOp: false },
    'no-hints': { conflictHints: false },
    'write-first': { overlapPersistence: false },
    'leader-stays': { stepDownOnRemoval: false },
  },
  numbers: {
    'entries-a-message': 'maxEntriesPerMessage',
    inflight: 'maxInflightMessages',
    'inflight-bytes': 'maxInflightBytes',
    uncommitted: 'maxUncommittedBytes',
    'snapshot-every': 'snapshotEveryEntries',
    'snapshot-keep': 'snapshotKeepEntries',
    chunk: 'snapshotChunkBytes',
  },
  optionOf: (name, value) => (name === 'priorities' ? { priorities: prioritiesOf(value) } : undefined),
  rowsOf,
  messageText,
  persistText,
  transitionTexts: (effects, replica) => transitionTexts(effects, replica as RaftReplica),
  transitionText,
  isSaidBy: ({ type }, text) =>
    type === 'AppendEntriesReply' && text.startsWith('rejects AppendEntries from '),
  progressTexts(before, after) {
    return progressOf(after).flatMap(({ peer, state, match, next }) => {
      const earlier = progressOf(before).find((each) => each.peer === peer);
      if (earlier === undefined || earlier.state === state) return [];
      return [`${peer}: ${earlier.state} → ${state}, match ${match}, next ${next}`];
    });
  },
  statusText: (status) => statusText(status as RaftStatus),
  moreTexts(status, { options }) {
    const window = (options as RaftOptionsInput).maxInflightMessages ?? Infinity;
    return progressOf(status).map((progress) => progressText(progress, window));
  },
};

function progressOf(status: ReplicaStatus): RaftStatus['progress'] {
  return (status as RaftStatus).progress;
}

/**
 * Parses the arguments of `history`, such as `1 1 2 term 3 vote n2`. As in the Raft paper's figures, each
 * entry is written as its term.
 */
function rowsOf(words: readonly string[]): StorageRow[] {
  const at = words.indexOf('term');
  const terms = words.slice(0, at === -1 ? undefined : at).map(Number);
  const term = at === -1 ? (terms.at(-1) ?? 0) : Number(words[at + 1]);
  const vote = words.indexOf('vote');
  const votedFor = vote === -1 ? null : (words[vote + 1] ?? null);
  const rows: StorageRow[] = [{ space: 'meta', key: 0, value: { term, votedFor } }];
  let hash = 0;
  terms.forEach((of, place) => {
    const entry = { term: of, kind: 'command' as const, data: String(of) };
    hash = extendChainHash(hash, entry);
    rows.push({ space: 'log', key: place + 1, value: { ...entry, hash } });
  });
  return rows;
}

/** Parses priorities such as `n1:5,n2:1`. */
function prioritiesOf(text: string): Record<NodeId, number> {
  return Object.fromEntries(
    text.split(',').map((each) => {
      const [id = '', priority] = each.split(':');
      return [id, Number(priority)];
    }),
  );
}
