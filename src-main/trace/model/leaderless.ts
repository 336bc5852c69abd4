/**
 * Leaderless time: from the last moment at which a leader could commit to the next commit by anybody. Pure. Elections take from here when
 * the leader before was lost; where the same leader commits again, there was no election, and the stretch stands here.
 */
import type { LogIndex, NodeId, OperationId } from '../../consensus/replica.ts';
import { ABILITY_KINDS, CommitAbility } from './commit-ability.ts';
import type { EventKind, Nanoseconds, TraceEvent } from './events.ts';
import type { LeaderlessRow } from './rows.ts';

/** The events of a leader that can commit: what clients ask for, and what is committed. */
export const STEADY_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'append',
  'accept',
  'commit',
  'invoke',
  'complete',
]);

/** Besides those, all that changes who could commit. */
export const LEADERLESS_KINDS: readonly EventKind[] = [...ABILITY_KINDS, ...STEADY_KINDS, 'forgotten'];

/** A stretch that a leader ended by committing again. */
export type Interruption = Omit<LeaderlessRow, 'election'>;

export class LeaderlessClock {
  readonly #ability: CommitAbility;
  /** The last moment at which a leader could commit; null while one can, and before the first. */
  #sinceNs: Nanoseconds | null = null;
  /** The leader that could commit then; null once somebody was elected since. */
  #lost: NodeId | null = null;
  /** Since when the lost leader has a quorum again, and something to commit with it. */
  #regainedNs: Nanoseconds | null = null;
  /** A leader may commit while it counts as lost: the longest wait for such a commit. */
  #longest: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds } | null = null;
  /** Last entry that the leader created, and how far it has committed. */
  #created: LogIndex = 0;
  #committed: LogIndex = 0;
  /** Writes that clients wait for. */
  readonly #waiting = new Set<OperationId>();
  readonly #interruptions: Interruption[] = [];

  /** @param quorum as {@link CommitAbility} has it */
  constructor(quorum = 0) {
    this.#ability = new CommitAbility(quorum);
  }

  /** Since when no leader could commit; null while one can, and before the first. */
  get sinceNs(): Nanoseconds | null {
    return this.#sinceNs;
  }

  /** The leader that could commit last, while none can; null where somebody was elected since. */
  get lost(): NodeId | null {
    return this.#lost;
  }

  /** Whether a client waits for a write. */
  get isAwaited(): boolean {
    return this.#waiting.size > 0;
  }

  /** Stretches that no election ended, in their order. */
  get interruptions(): readonly Interruption[] {
    return this.#interruptions;
  }

  /**
   * The start of an election that ends at that moment; null while a leader can commit. A leader that wakes or is released may commit once on old answers
   * and be replaced at once: the wait before that commit is part of the election's time.
   */
  lostBefore(electedNs: Nanoseconds): Nanoseconds | null {
    if (this.#sinceNs === null) return null;
    return this.#waitLongerThan(electedNs - this.#sinceNs)?.fromNs ?? this.#sinceNs;
  }

  feed(event: TraceEvent): void {
    switch (event.kind) {
      case 'invoke':
        if (event.call !== 'get') this.#waiting.add(event.operation);
        return;
      case 'complete':
        this.#waiting.delete(event.operation);
        return;
      case 'forgotten':
        // Writes and entries that were under way may have ended there.
        this.#waiting.clear();
        this.#created = 0;
        this.#committed = 0;
        return;
      case 'append':
        if (event.entries !== undefined && this.#ability.leads(event.source)) this.#created = event.last;
        return;
      case 'accept':
        // A leader of Paxos also proposes again what others proposed before.
        if (this.#ability.leads(event.source)) this.#created = Math.max(this.#created, event.last);
        return;
      case 'commit':
        if (this.#ability.leads(event.source)) this.#commit(event.to, event.atNs);
        return;
      default:
        this.#change(event);
    }
  }

  #change(event: TraceEvent): void {
    const before = this.#ability.leader;
    this.#ability.feed(event);
    const now = this.#ability.leader;
    if (event.kind === 'role' && event.to === 'leader') this.#elect();
    if (now === before) return;
    if (now === null) this.#lose(before, event.atNs);
    else if (now === this.#lost) this.#regain(event.atNs);
    else this.#sinceNs = null;
  }

  #lose(leader: NodeId | null, atNs: Nanoseconds): void {
    // The lost leader had a quorum for a while, and committed nothing with it.
    if (this.#regainedNs !== null) this.#interrupted(this.#regainedNs, 'quorum');
    this.#sinceNs = atNs;
    this.#lost = leader;
    this.#longest = null;
  }

  /** The next commit is due to this election, even if the lost leader makes it. */
  #elect(): void {
    if (this.#regainedNs !== null) this.#interrupted(this.#regainedNs, 'quorum');
    this.#lost = null;
    this.#regainedNs = null;
    this.#created = 0;
    this.#committed = 0;
  }

  #regain(atNs: Nanoseconds): void {
    if (this.#created > this.#committed || this.isAwaited) this.#regainedNs = atNs;
    else this.#interrupted(atNs, 'quorum');
  }

  #commit(to: LogIndex, atNs: Nanoseconds): void {
    this.#committed = Math.max(this.#committed, to);
    if (this.#sinceNs === null) return;
    if (this.#regainedNs !== null) this.#interrupted(atNs, 'commit');
    else if (this.#ability.leader === null) {
      // This leader could commit after all: answers were under way when its quorum was lost, or the fault is over and not yet on record as over.
      if (atNs - this.#sinceNs >= this.#longestNs) this.#longest = { fromNs: this.#sinceNs, toNs: atNs };
      this.#sinceNs = atNs;
    }
  }

  get #longestNs(): Nanoseconds {
    return this.#longest === null ? 0 : this.#longest.toNs - this.#longest.fromNs;
  }

  /** The longest wait as a stretch, if it is longer than the time since the last commit. A shorter one is taken for answers under way. */
  #waitLongerThan(sinceLastNs: Nanoseconds): Interruption | undefined {
    if (this.#longest === null || this.#longestNs <= sinceLastNs) return undefined;
    return { leader: this.#lost, ...this.#longest, endedBy: 'commit' };
  }

  #interrupted(toNs: Nanoseconds, endedBy: 'commit' | 'quorum'): void {
    const fromNs = this.#sinceNs;
    if (fromNs !== null)
      this.#interruptions.push(
        this.#waitLongerThan(toNs - fromNs) ?? { leader: this.#lost, fromNs, toNs, endedBy },
      );
    this.#sinceNs = null;
    this.#regainedNs = null;
    this.#lost = null;
  }
}
