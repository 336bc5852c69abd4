import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import type { EventRef } from '../finding.ts';
import { toEventRef } from '../finding.ts';
import type { RuleHandlers, PayloadOf, InvariantRule, RuleContext } from '../rule.ts';

interface Leadership {
  readonly leader: NodeId;
  readonly since: EventRef;
  /** Other nodes that were found to be leader in the same term. */
  readonly rivals: Set<NodeId>;
}

/**
 * Checks that each term has at most one leader. A node counts as leader if it says so or if another node
 * recognises it as leader (Raft §5.2).
 */
export class ElectionSafetyRule implements InvariantRule {
  readonly id = 'election-safety';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #terms = new Map<Term, Leadership>();
  /** The first leader seen in each term, including leaders whose term is only assumed. */
  readonly #presumed = new Map<Term, NodeId>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    role: (event, at) => {
      if (event.to === 'leader' && this.#isEvidence(at.source, event))
        this.#leads(at.source, event.term, at, 'became leader');
    },
    leader: (event, at) => {
      const { leader, term } = event;
      if (leader !== null && leader !== at.source && this.#isEvidence(leader, event))
        this.#leads(leader, term, at, `was recognised by ${at.source} as the leader`);
    },
  };

  /**
   * True if the event's term can be used as evidence. A term that the importer guessed cannot, and if it
   * would give a term two leaders, the verdict becomes unknown.
   */
  #isEvidence(leader: NodeId, { term, termAssumed }: PayloadOf<'role' | 'leader'>): boolean {
    if (this.#watch.coverage.terms === 'full') return true;
    const first = this.#presumed.get(term) ?? leader;
    this.#presumed.set(term, first);
    // Term 0 has no leader. In an imported trace it represents a term that was never logged.
    if (term === 0 || first !== leader)
      this.#watch.markUnknown(
        this.id,
        `the trace does not record in which term ${first === leader ? leader : `${first} or ${leader}`} was leader`,
      );
    return termAssumed !== true && term !== 0;
  }

  #leads(leader: NodeId, term: Term, at: EventHeader, how: string): void {
    this.checked++;
    const known = this.#terms.get(term);
    if (known === undefined) {
      this.#terms.set(term, { leader, since: toEventRef(at), rivals: new Set() });
      return;
    }
    if (known.leader === leader || known.rivals.has(leader)) return;
    known.rivals.add(leader);
    const sentence = `${leader} ${how} of ${this.#watch.words.named(term)}, which already had ${known.leader} as its leader`;
    this.#watch.findings.report(this.id, sentence, at, [known.since]);
  }
}
