import type { ChainHash, LogIndex, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef } from '../finding.ts';
import type { EventRef } from '../finding.ts';
import { UNKNOWN_HASH, UNKNOWN_TERM, findFirstTermMismatch } from '../log-runs.ts';
import { nameEntry } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

/** The log prefix that ends at an entry, as first reported by any node. */
interface Prefix {
  readonly term: Term;
  readonly hash: ChainHash;
  readonly by: EventRef;
  /** Another entry at the same index with a different term. */
  readonly next: Prefix | undefined;
}

/**
 * Checks that two logs with an entry of the same index and term are identical up to that entry (Raft §5.3).
 * It compares the cumulative hashes of the logs or, if the trace has none, the terms of their entries.
 */
export class LogMatchingRule implements InvariantRule {
  readonly id = 'log-matching';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #prefixes = new BoundedRecentEntriesMap<LogIndex, Prefix>();

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    append: (event, at) => {
      if (event.hash === UNKNOWN_HASH) this.#compareTerms(at, event.last, event.term);
      else this.#compare(at, event.last, event.term, event.hash);
    },
    commit: (event, at) => this.#ofOwnLog(at, event.to, event.hash),
    apply: (event, at) => this.#ofOwnLog(at, event.to, event.hash),
    snapshot: (event, at) => {
      if (event.stage === 'saved' || event.stage === 'installed')
        this.#compare(at, event.index, event.term, event.hash);
    },
    'node-started': (event, at) => {
      const { snapshot } = event;
      if (snapshot !== undefined) this.#compare(at, snapshot.index, snapshot.term, snapshot.hash);
    },
  };

  /** Checks a log hash from an event that has no term, looking the term up in the node's log. */
  #ofOwnLog(at: EventHeader, index: LogIndex, hash: ChainHash): void {
    const node = this.#watch.cluster.node(at.source);
    const term = node.known ? node.log.termAt(index) : 0;
    if (term > 0) this.#compare(at, index, term, hash);
  }

  #compareTerms(at: EventHeader, index: LogIndex, term: Term): void {
    if (term === UNKNOWN_TERM) return;
    const { cluster, findings } = this.#watch;
    const { log } = cluster.node(at.source);
    for (const other of cluster.nodes) {
      if (other.id === at.source || !other.known || other.log.termAt(index) !== term) continue;
      this.checked++;
      const differs = findFirstTermMismatch(log, other.log, 1, index);
      if (differs === undefined) continue;
      const sentence = `${at.source} and ${other.id} both have entry ${index} of term ${term}, but their logs differ at entry ${differs}, which has term ${log.termAt(differs)} on ${at.source} and term ${other.log.termAt(differs)} on ${other.id}`;
      findings.report(this.id, sentence, at, [other.syncedBy]);
      return;
    }
  }

  #compare(at: EventHeader, index: LogIndex, term: Term, hash: ChainHash): void {
    if (hash === UNKNOWN_HASH) return;
    this.checked++;
    const first = this.#prefixes.get(index);
    for (let known = first; known !== undefined; known = known.next) {
      if (known.term !== term) continue;
      if (known.hash !== hash) this.#report(at, index, term, known);
      return;
    }
    this.#prefixes.set(index, { term, hash, by: toEventRef(at), next: first });
  }

  #report(at: EventHeader, index: LogIndex, term: Term, { by }: Prefix): void {
    const sentence =
      at.source === by.source
        ? `${at.source} had two different logs up to entry ${index} of term ${term}`
        : `${at.source} and ${by.source} both have entry ${index} of term ${term}, but their logs up to that entry differ`;
    const names = new Set(
      this.#watch.created.listEntries(index, term).flatMap((one) => nameEntry(one) ?? []),
    );
    const versions = names.size < 2 ? '' : `: it was created as ${[...names].join(' and as ')}`;
    this.#watch.findings.report(this.id, sentence + versions, at, [by]);
  }
}
