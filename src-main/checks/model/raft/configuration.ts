import type { Configuration, LogIndex, NodeId } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import type { TrackedNodeState } from '../known-nodes.ts';
import { isConfigurationEntry } from '../created-entries.ts';
import { requireKnownNode } from '../rule.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

/**
 * Checks the membership changes that a leader makes in its term. At most one change may be pending
 * (dissertation §4.1). None may be made before an entry of the leader's term is committed (Ongaro, raft-dev,
 * 2015-07-10). Consecutive configurations must have overlapping quorums: they differ by one server, or one is
 * joint and shares a half with the other (§4.1, §4.3).
 */
export class MembershipChangeSafetyRule implements InvariantRule {
  readonly id = 'configuration';
  checked = 0;
  readonly #watch: RuleContext;

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    append: ({ entries, first }, at) => {
      if (entries === undefined) return;
      for (let next = 0; next < entries.length; next++) {
        if (isConfigurationEntry(entries[next])) this.#proposed(at, first + next);
      }
    },
    configuration: (event, at) => {
      if (event.stage === 'adopted') this.#adopted(event, at);
    },
  };

  #proposed(at: EventHeader, index: LogIndex): void {
    const leader = this.#watch.cluster.node(at.source);
    if (leader.role !== 'leader' || !requireKnownNode(this.#watch, this.id, leader)) return;
    this.#requireOwnCommit(at, leader, index);
    this.#requireNothingPending(at, leader, index);
  }

  #requireOwnCommit(at: EventHeader, leader: TrackedNodeState, index: LogIndex): void {
    this.checked++;
    const { id, term, commit, roleSince } = leader;
    const committed = leader.log.termAt(commit);
    if (committed === term) return;
    if (commit > 0 && committed <= 0) {
      this.#watch.markUnknown(
        this.id,
        `the term of entry ${commit}, the last entry that ${id} had committed, is unknown`,
      );
      return;
    }
    const has =
      commit === 0
        ? 'it had committed no entries'
        : `its last committed entry was ${commit}, from term ${committed}`;
    const sentence = `${id}, the leader of term ${term}, proposed a configuration change in entry ${index} before committing an entry of its own term: ${has}`;
    this.#watch.findings.report(this.id, sentence, at, [roleSince]);
  }

  /**
   * Checks that no earlier configuration entry is still uncommitted. An entry counts from its creation, even
   * if the leader is not using that configuration yet.
   */
  #requireNothingPending(at: EventHeader, leader: TrackedNodeState, index: LogIndex): void {
    this.checked++;
    const { configurations } = this.#watch.created;
    for (let last = configurations.length - 1; last >= 0; last--) {
      const other = configurations[last];
      if (other === undefined || other.index >= index || other.index <= leader.commit) continue;
      if (leader.log.termAt(other.index) !== other.term) continue;
      const sentence = `${leader.id}, the leader of term ${leader.term}, proposed a configuration change in entry ${index} while the change in entry ${other.index} was still uncommitted: its commit index was ${leader.commit}`;
      this.#watch.findings.report(this.id, sentence, at, [other.by]);
      return;
    }
  }

  #adopted(event: PayloadOf<'configuration'>, at: EventHeader): void {
    const leader = this.#watch.cluster.node(at.source);
    const before = leader.formerConfiguration;
    if (leader.role !== 'leader' || !leader.known || before === undefined || before.voters.length === 0)
      return;
    if (leader.log.termAt(event.index) !== leader.term) return;
    this.checked++;
    if (isSafeChange(before, event.configuration)) return;
    const sentence = `${leader.id}, the leader of term ${leader.term}, changed the voters from ${describe(before)} to ${describe(event.configuration)} in entry ${event.index}, so the old and new quorums are not guaranteed to overlap`;
    this.#watch.findings.report(this.id, sentence, at, [leader.formerConfigurationSince]);
  }
}

/** True if the change is one of those for which Raft guarantees that the old and new quorums overlap. */
function isSafeChange(before: Configuration, after: Configuration): boolean {
  if (after.voters.length === 0) return false;
  const leaves = before.outgoing.length > 0;
  const enters = after.outgoing.length > 0;
  if (leaves && enters)
    return sameSet(before.voters, after.voters) && sameSet(before.outgoing, after.outgoing);
  if (enters) return sameSet(before.voters, after.outgoing);
  if (leaves) return sameSet(before.voters, after.voters);
  return countMissing(before.voters, after.voters) + countMissing(after.voters, before.voters) <= 1;
}

function sameSet(left: readonly NodeId[], right: readonly NodeId[]): boolean {
  return countMissing(left, right) === 0 && countMissing(right, left) === 0;
}

/** Returns the number of `nodes` that are not in `others`. */
function countMissing(nodes: readonly NodeId[], others: readonly NodeId[]): number {
  let missing = 0;
  for (const node of nodes) if (!others.includes(node)) missing++;
  return missing;
}

function describe({ voters, outgoing }: Configuration): string {
  const half = voters.join(' ');
  return outgoing.length === 0 ? half : `${outgoing.join(' ')} → ${half}`;
}
