/** Finds the effects that an action had in a run, as conditions that the grader can test. */
import { countAcknowledged } from '../../scenarios/performing/conditions.ts';
import { findRunningLeader, type ClusterState } from '../../trace/model/state/state.ts';
import type { DraftActionKind, DraftEffect } from './draft.ts';
import type { RunAction } from './list-run-actions.ts';

/** What the run shows between an action and the next one. */
export interface Aftermath {
  readonly start: ClusterState;
  /** The states halfway through and at the end. Replies that were in flight arrive in the first half. */
  readonly middle: ClusterState;
  readonly end: ClusterState;
  /** The winner of the last election, if there was one. */
  readonly elected: string | undefined;
  /** True if enough time passed to say that something did not happen. */
  readonly isLong: boolean;
  /** True if clients were writing. */
  readonly hasWriters: boolean;
  /** True if the cluster has given logs, so that a lost election does not depend on the timing. */
  readonly hasGivenLogs: boolean;
}

const CONFIRMATIONS: Readonly<Partial<Record<DraftActionKind, (node: string) => string>>> = {
  kill: (node) => `${node} is down`,
  pause: (node) => `${node} is paused`,
  restart: (node) => `${node} is up`,
  resume: (node) => `${node} is up`,
  heal: () => 'faults are over',
  add: (node) => `${node} is learner`,
  promote: (node) => `${node} is follower`,
  remove: () => 'configuration committed',
};

/** @param name The alias of the action's node, or the name of its button. */
export function findEffects(action: RunAction, name: string, aftermath: Aftermath): DraftEffect[] {
  if (action.kind === 'call') return findReply(action, name, aftermath);
  const confirmation = CONFIRMATIONS[action.kind]?.(name);
  const effects = [
    confirmation === undefined ? undefined : { condition: confirmation },
    findLeaderEffect(action, name, aftermath),
    findCatchUp(action, name, aftermath),
    findWriteEffect(action, aftermath),
  ].filter((effect) => effect !== undefined);
  return [...effects.filter(({ lasts }) => !lasts), ...effects.filter(({ lasts }) => lasts)];
}

function findReply({ after }: RunAction, name: string, { start, end, isLong }: Aftermath): DraftEffect[] {
  const condition = `${name} is acknowledged`;
  const hasReply = end.operations.acknowledged > start.operations.acknowledged;
  if (after.hasMajority) return hasReply ? [{ condition, words: 'the request succeeds' }] : [];
  return isLong && !hasReply
    ? [{ condition, lasts: 'none', words: 'the request is not acknowledged without a majority' }]
    : [];
}

function findLeaderEffect(
  { kind, sides, before, after }: RunAction,
  name: string,
  { end, elected, isLong, hasWriters, hasGivenLogs }: Aftermath,
): DraftEffect | undefined {
  const hasElection = elected !== undefined;
  const leader = elected ?? findRunningLeader(end.nodes)?.id;
  if (kind === 'campaign' && hasGivenLogs && leader !== sides[0]?.[0])
    return { condition: `${name} is leader`, lasts: 'none', words: 'it does not become the leader' };
  if (kind === 'transfer' || kind === 'campaign')
    return leader === sides[0]?.[0]
      ? { condition: `${name} is leader`, words: 'it becomes the leader' }
      : undefined;
  if (leader === undefined)
    return isLong && !after.hasMajority && before.leader !== undefined
      ? { condition: 'no leader', lasts: 'when', words: 'the cluster stays without a leader' }
      : undefined;
  if (before.leader === undefined)
    return hasElection ? { condition: 'a leader', words: 'the cluster has a leader again' } : undefined;
  // An election that did not follow from the loss of the leader depends on the timing.
  if (after.impaired.includes(before.leader) || !after.voters.includes(before.leader))
    return hasElection ? expectNewLeader(kind, name) : undefined;
  if (!isLong || hasElection || after.impaired.length <= before.impaired.length) return undefined;
  if (after.hasMajority)
    return {
      condition: 'a leader',
      lasts: 'when',
      guard: 'at most 0 leaders elected',
      words: 'the leader stays the same',
    };
  // An isolated old leader would meet the condition in place of the current one.
  if (end.nodes.filter(({ role, status }) => role === 'leader' && status === 'running').length > 1)
    return undefined;
  // With clients, their failing writes show the loss of the majority better.
  return hasWriters
    ? undefined
    : { condition: 'a leader', lasts: 'when', words: 'the leader keeps its role without a majority' };
}

/** If the student brought the old leader back, it could win the election itself. */
function expectNewLeader(kind: DraftActionKind, name: string): DraftEffect {
  const guard = kind === 'kill' || kind === 'pause' ? CONFIRMATIONS[kind]?.(name) : undefined;
  return { condition: 'leader elected', guard, words: 'a new leader is elected' };
}

function findCatchUp(
  { sides, before, after }: RunAction,
  name: string,
  { middle, end }: Aftermath,
): DraftEffect | undefined {
  const back = end.nodes.filter(({ id }) => before.impaired.includes(id) && !after.impaired.includes(id));
  const committed = Math.max(...middle.nodes.map(({ commit }) => commit));
  const hasCaughtUp = back.every(({ status, commit }) => status === 'running' && commit >= committed);
  if (back.length === 0 || !hasCaughtUp || !after.hasMajority || !findRunningLeader(end.nodes))
    return undefined;
  if (sides.length === 0)
    return { condition: 'everybody is caught up', words: 'every running node catches up' };
  return back[0]?.id === sides[0]?.[0]
    ? { condition: `${name} is caught up`, words: 'the node catches up' }
    : undefined;
}

function findWriteEffect(
  { after }: RunAction,
  { middle, end, isLong, hasWriters }: Aftermath,
): DraftEffect | undefined {
  if (!hasWriters) return undefined;
  if (countAcknowledged(end).writes > countAcknowledged(middle).writes)
    return { condition: '5 writes acknowledged', words: 'writes succeed' };
  return isLong && !after.hasMajority
    ? { condition: '1 write acknowledged', lasts: 'none', words: 'no write succeeds' }
    : undefined;
}
