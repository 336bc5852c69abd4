import type { ChainHash, LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef } from '../finding.ts';
import type { ForcedCluster } from '../forced-clusters.ts';
import type { EventRef } from '../finding.ts';
import { NO_ENTRY, UNKNOWN_HASH } from '../log-runs.ts';
import { formatAside, nameEntryAt } from '../name-entry.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

interface Applied {
  readonly hash: ChainHash;
  readonly by: EventRef;
}

/**
 * Checks that no two nodes apply different entries at the same index, even across restarts (Raft §5.4.3). It
 * compares cumulative log hashes where two nodes report one for the same index, and otherwise the terms of
 * the committed entries.
 */
export class StateMachineSafetyRule implements InvariantRule {
  readonly id = 'state-machine-safety';
  checked = 0;
  readonly #watch: RuleContext;
  readonly #applied = new BoundedRecentEntriesMap<LogIndex, Applied>();
  #conflictsSeen = 0;

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    commit: (event, at) => {
      if (event.hash === UNKNOWN_HASH) this.checked++;
      const same = this.#compare(at, event.to, event.hash);
      this.#compareTerms(at, same);
    },
    apply: (event, at) => {
      this.#compare(at, event.to, event.hash);
    },
    snapshot: (event, at) => {
      if (event.stage === 'saved' || event.stage === 'installed') this.#compare(at, event.index, event.hash);
    },
    'node-started': (event, at) => {
      if (event.snapshot !== undefined) this.#compare(at, event.snapshot.index, event.snapshot.hash);
    },
  };

  rollBack({ keptIndex }: ForcedCluster): void {
    this.#applied.deleteWhere((_applied, index) => index > keptIndex);
  }

  /** Returns false if the hash differs from the one first reported for this index. */
  #compare(at: EventHeader, index: LogIndex, hash: ChainHash): boolean {
    if (hash === UNKNOWN_HASH) return true;
    this.checked++;
    const known = this.#applied.get(index);
    if (known === undefined) {
      this.#applied.set(index, { hash, by: toEventRef(at) });
      return true;
    }
    if (known.hash === hash) return true;
    const { by } = known;
    const what = `different ${this.#watch.words.values} at or before ${this.#watch.words.entry} ${index}`;
    const sentence =
      at.source === by.source
        ? `At different times, ${at.source} ${this.#watch.words.learned} ${what}`
        : `${at.source} and ${by.source} ${this.#watch.words.learned} ${what}`;
    this.#watch.findings.report(this.id, sentence + this.#describeDifference(at, index), at, [by]);
    return false;
  }

  /** Names the first entry up to `last` that the node has and that was committed as something else, if both are known. */
  #describeDifference({ source }: EventHeader, last: LogIndex): string {
    const { cluster, sequence, words } = this.#watch;
    const { known, log } = cluster.node(source);
    const index = sequence.findFirstDifference(log, last) ?? last;
    const first = sequence.committedBy(index)?.source;
    if (!known || first === undefined) return '';
    const term = log.termAt(index);
    const isGap = term === NO_ENTRY && index <= log.lastIndex;
    const own = isGap ? `no ${words.value}` : nameEntryAt(this.#watch, index, term, source);
    const other = nameEntryAt(
      this.#watch,
      index,
      sequence.termAt(index),
      first === source ? undefined : first,
    );
    if (own === undefined || other === undefined || own === other) return '';
    return `: at ${words.entry} ${index}, ${source} has ${own}, but ${first} had ${words.learned} ${other}`;
  }

  /**
   * Reports commits of entries with different terms at the same index.
   *
   * @param same False if a violation was already reported for this event.
   */
  #compareTerms(at: EventHeader, same: boolean): void {
    const { conflicts } = this.#watch.sequence;
    if (conflicts.length === this.#conflictsSeen) return;
    this.#conflictsSeen = conflicts.length;
    const conflict = conflicts[conflicts.length - 1];
    if (conflict === undefined || !same) return;
    const { index, term, otherTerm } = conflict;
    const by = this.#watch.sequence.committedBy(index);
    const first = by === undefined ? 'another node' : by.source;
    const { entry, learned, named } = this.#watch.words;
    const name = (of: Term, node: NodeId | undefined): string =>
      `${entry} ${index} from ${named(of)}${formatAside(nameEntryAt(this.#watch, index, of, node))}`;
    const sentence = `${at.source} ${learned} ${name(otherTerm, at.source)}, but ${first} ${learned} ${name(term, by?.source)}`;
    this.#watch.findings.report(this.id, sentence, at, [by]);
  }
}
