import type { EventHeader } from '../../../trace/model/events.ts';
import type { Configuration, LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { TrackedNodeState } from '../known-nodes.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import { UNKNOWN_TERM } from '../log-runs.ts';
import { formatAside, nameEntryAt } from '../name-entry.ts';
import { requireKnownNode } from '../rule.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';
import { getQuorumSize, MAJORITY_QUORUMS } from '../../../trace/model/quorums.ts';

/** A leader's commit that is checked once all events with the same timestamp have been processed. */
interface Commit {
  readonly leader: NodeId;
  readonly leaderTerm: Term;
  readonly index: LogIndex;
  readonly term: Term;
  readonly configuration: Configuration;
  readonly at: EventRef;
}

type Half = 'outgoing' | 'voters';

/**
 * Checks that when a leader's commit index increases, a quorum of its active configuration has synced the
 * entry or a snapshot that includes it. A joint configuration needs a majority of each half (etcd-io/raft,
 * `etcdraft.tla`, CommittedIsDurableInv). A disk counts even if its node is down, and a wiped disk counts
 * with its contents before the wipe.
 */
export class CommittedIsDurableRule implements InvariantRule {
  readonly id = 'committed-is-durable';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #commits: Commit[] = [];

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = { commit: (event, at) => this.#commit(event, at) };

  settle(): void {
    for (const commit of this.#commits) {
      const { configuration } = commit;
      if (configuration.outgoing.length > 0) this.#judge(commit, 'outgoing');
      this.#judge(commit, 'voters');
    }
    this.#commits.length = 0;
  }

  #commit(event: PayloadOf<'commit'>, at: EventHeader): void {
    const node = this.#watch.cluster.node(at.source);
    if (node.role !== 'leader' || !requireKnownNode(this.#watch, this.id, node)) return;
    const { id: leader, term: leaderTerm, configuration } = node;
    if (configuration === undefined || configuration.voters.length === 0) {
      this.#watch.markUnknown(this.id, `the active configuration of ${leader} is unknown`);
      return;
    }
    const term = Math.max(node.log.termAt(event.to), UNKNOWN_TERM);
    this.#commits.push({ leader, leaderTerm, index: event.to, term, configuration, at: toEventRef(at) });
    this.#watch.settleLater(this);
  }

  #judge(commit: Commit, half: Half): void {
    this.checked++;
    const voters = commit.configuration[half];
    const needed = getQuorumSize(voters.length, (this.#watch.facts.quorums ?? MAJORITY_QUORUMS).commit);
    let synced = 0;
    let unknown: NodeId | undefined;
    for (const voter of voters) {
      const node = this.#watch.cluster.find(voter);
      if (node === undefined || !node.known) unknown = voter;
      else if (hasSynced(node, commit)) synced++;
      else if (!node.isDiskKnown) unknown = voter;
      if (synced === needed) return;
    }
    if (unknown !== undefined)
      this.#watch.markUnknown(this.id, `the contents of ${unknown}’s disk are unknown`);
    else this.#report(commit, half, synced, needed);
  }

  #report(commit: Commit, half: Half, synced: number, needed: number): void {
    const { leader, leaderTerm, index, term, configuration, at } = commit;
    const voters = configuration[half];
    const joint = configuration.outgoing.length > 0;
    const of = joint
      ? `voters in the ${half === 'outgoing' ? 'outgoing' : 'incoming'} configuration`
      : 'voters';
    const value = formatAside(nameEntryAt(this.#watch, index, term));
    const sentence = `${leader}, the leader of term ${leaderTerm}, committed entry ${index} of term ${term}${value} when only ${synced} of the ${voters.length} ${of} had synced it to disk; a quorum is ${needed}`;
    const without = voters.map((voter) => {
      const node = this.#watch.cluster.find(voter);
      return node === undefined || hasSynced(node, commit) ? undefined : node.syncedBy;
    });
    this.#watch.findings.report(this.id, sentence, at, without);
  }
}

function hasSynced({ disk, formerDisk }: TrackedNodeState, { index, term }: Commit): boolean {
  return disk.holds(index, term) || formerDisk?.holds(index, term) === true;
}
