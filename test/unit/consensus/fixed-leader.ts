/**
 * The smallest protocol that a node can run. The first voter is always the leader, and a node treats every
 * entry on its disk as committed. The protocol tolerates no faults.
 */
import type { ReplicaConfig, TimerSettings } from '../../../src-main/consensus/protocol-definition.ts';
import { RaftLog } from '../../../src-main/consensus/raft/log.ts';
import type {
  ReplicaEffects,
  Entry,
  ReplicaInput,
  Message,
  StorageRow,
  ReplicaTransition,
} from '../../../src-main/consensus/replica.ts';
import type { ReplicaStatus, InspectableReplica } from '../../../src-main/consensus/status.ts';

const TERM = 1;

export function createFixedLeader({
  id,
  configuration,
  applied,
}: ReplicaConfig<TimerSettings, never>): InspectableReplica {
  const log = new RaftLog();
  const leader = configuration.voters[0] ?? null;
  const role = id === leader ? 'leader' : 'follower';
  let persists = 0;
  let durable = 0;
  let handedOut = applied;
  let done = applied;

  function append(entries: readonly Entry[], puts: StorageRow[], transitions: ReplicaTransition[]): void {
    for (const entry of entries) {
      const { index, ...value } = entry;
      if (index !== log.lastIndex + 1) continue;
      const hash = log.append(entry);
      puts.push({ space: 'log', key: index, value: { ...value, hash } });
      transitions.push({ kind: 'append', first: index, last: index, term: TERM, hash });
    }
  }

  function step(input: ReplicaInput): ReplicaEffects {
    const puts: StorageRow[] = [];
    const transitions: ReplicaTransition[] = [];
    const send: Message[] = [];
    const replies: ReplicaEffects['replies'][number][] = [];
    if (input.kind === 'propose' && role === 'leader') {
      const first = log.lastIndex + 1;
      const entries = input.proposals.map((proposal, at): Entry => ({
        ...proposal,
        index: first + at,
        term: TERM,
        kind: 'command',
      }));
      append(entries, puts, transitions);
      for (const to of configuration.voters)
        if (to !== id) send.push({ type: 'Copy', from: id, to, term: TERM, body: { entries } });
    } else if (input.kind === 'propose') {
      for (const { id: operation } of input.proposals)
        replies.push({
          kind: 'redirect',
          id: operation,
          leader: leader ?? undefined,
          reason: 'the first voter is always the leader',
        });
    } else if (input.kind === 'receive') {
      append((input.message.body as { readonly entries: readonly Entry[] }).entries, puts, transitions);
    } else if (input.kind === 'persisted') durable = log.lastIndex;
    else if (input.kind === 'applied') done = input.index;
    const apply = log.slice(handedOut + 1, durable);
    if (apply.length > 0) {
      transitions.push({ kind: 'commit', from: handedOut, to: durable, hash: log.hashAt(durable) });
      handedOut = durable;
    }
    return {
      ...(puts.length > 0 && { persist: { id: ++persists, deletes: [], puts } }),
      send: [],
      sendAfterPersist: send,
      apply,
      applyHash: apply.length > 0 ? log.hashAt(handedOut) : 0,
      reads: [],
      machine: [],
      replies,
      transitions,
    };
  }

  return {
    deadline: undefined,
    step,
    log,
    get status(): ReplicaStatus {
      return {
        id,
        role,
        term: TERM,
        votedFor: null,
        leader,
        commitIndex: handedOut,
        appliedIndex: done,
        durableIndex: durable,
        lastIndex: log.lastIndex,
        lastHash: log.hashAt(log.lastIndex),
        runs: log.runs,
        snapshot: null,
        configuration: { index: 0, configuration },
        leaseHeld: false,
        transferTo: null,
      };
    },
  };
}
