import type { EventHeader } from '../../../trace/model/events.ts';
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import type { EventRef } from '../finding.ts';
import { toEventRef } from '../finding.ts';
import { LogTermRanges } from '../log-runs.ts';
import { formatAside, nameEntryAt } from '../name-entry.ts';
import { requireKnownNode } from '../rule.ts';
import type { PayloadOf, RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

/** A leader's log at the time of its election. */
interface Election {
  readonly term: Term;
  readonly leader: NodeId;
  readonly log: LogTermRanges;
  readonly at: EventRef;
}

/**
 * The last entry that the leader of a term committed. By Log Matching it also represents all earlier entries.
 */
interface Committed {
  readonly leaderTerm: Term;
  readonly leader: NodeId;
  index: LogIndex;
  term: Term;
  at: EventRef;
}

/**
 * The number of recent elections for which the winner's log is kept. The logs are needed only when a deposed
 * leader commits before it learns of a higher term.
 */
const ELECTIONS_MAX = 64;

/**
 * Checks that the leader of a term has every entry that a leader of a lower term commits, whether before or
 * after the election. Only lower terms count, because a candidate may legitimately win a term after a higher
 * term has committed (Raft §5.4). Compacted entries count as present.
 */
export class LeaderCompletenessRule implements InvariantRule {
  readonly id = 'leader-completeness';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #elections: Election[] = [];
  #highestTerm: Term = 0;
  readonly #committed: Committed[] = [];

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    role: (event, at) => {
      if (event.to === 'leader') this.#elected(event, at);
    },
    commit: (event, at) => this.#commit(event, at),
  };

  rollBack({ keptIndex }: ForcedCluster): void {
    for (const committed of this.#committed) {
      if (committed.index <= keptIndex) continue;
      committed.index = keptIndex;
      committed.term = this.#watch.sequence.termAt(keptIndex);
    }
  }

  #elected(event: PayloadOf<'role'>, at: EventHeader): void {
    const { term } = event;
    const leader = at.source;
    const node = this.#watch.cluster.node(leader);
    if (!requireKnownNode(this.#watch, this.id, node)) return;
    const log = new LogTermRanges();
    log.copy(node.log);
    const election = { term, leader, log, at: toEventRef(at) };
    for (const committed of this.#committed) {
      if (committed.leaderTerm < term) this.#compare(election, committed, election.at);
    }
    this.#elections.push(election);
    if (this.#elections.length > ELECTIONS_MAX) this.#elections.shift();
    this.#highestTerm = Math.max(this.#highestTerm, term);
  }

  #commit(event: PayloadOf<'commit'>, at: EventHeader): void {
    const node = this.#watch.cluster.node(at.source);
    if (node.role !== 'leader' || !requireKnownNode(this.#watch, this.id, node)) return;
    const committed = this.#note(node.id, node.term, event.to, node.log.termAt(event.to), toEventRef(at));
    if (node.term >= this.#highestTerm) return;
    for (const election of this.#elections) {
      if (election.term > node.term) this.#compare(election, committed, committed.at);
    }
  }

  #note(leader: NodeId, leaderTerm: Term, index: LogIndex, term: Term, at: EventRef): Committed {
    const last = this.#committed[this.#committed.length - 1];
    const known =
      last?.leaderTerm === leaderTerm && last.leader === leader
        ? last
        : this.#committed.find((each) => each.leaderTerm === leaderTerm && each.leader === leader);
    if (known === undefined) {
      const committed = { leaderTerm, leader, index, term, at };
      this.#committed.push(committed);
      return committed;
    }
    known.index = index;
    known.term = term;
    known.at = at;
    return known;
  }

  #compare({ term, leader, log, at: elected }: Election, committed: Committed, at: EventRef): void {
    this.checked++;
    const { index } = committed;
    if (committed.term < 0 || log.holds(index, committed.term)) return;
    const found = log.termAt(index);
    const value = (of: Term): string => formatAside(nameEntryAt(this.#watch, index, of));
    const has =
      found < 0
        ? `a log that ended at entry ${log.lastIndex}`
        : `an entry of term ${found}${value(found)} at index ${index}`;
    const sentence = `${leader} was elected leader of term ${term} with ${has}, but entry ${index} of term ${committed.term}${value(committed.term)} was committed by ${committed.leader}, the leader of term ${committed.leaderTerm}`;
    this.#watch.findings.report(this.id, sentence, at, [elected, committed.at]);
  }
}
