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
export const LEADERLESS_KINDS: readonly EventKind[] = [
  ...ABILITY_KINDS,
  ...STEADY_KINDS,
  'release',
  'forgotten',
];

/** Each of these can deliver replies that were waiting for the leader. */
const RELEASING: ReadonlySet<EventKind> = new Set<EventKind>([
  'process-resumed',
  'fault-lifted',
  'fault-ended',
  'release',
]);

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
  /** Whether a node was resumed, a fault ended or a message was released since the loss. */
  #isReleased = false;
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
    if (RELEASING.has(event.kind)) this.#isReleased = true;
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
    this.#isReleased = false;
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
    // Replies that were in flight at the loss let the leader commit a little longer. Replies that are released later show no such thing.
    else if (this.#ability.leader === null && !this.#isReleased) this.#sinceNs = atNs;
  }

  #interrupted(toNs: Nanoseconds, endedBy: 'commit' | 'quorum'): void {
    const fromNs = this.#sinceNs;
    if (fromNs !== null) this.#interruptions.push({ leader: this.#lost, fromNs, toNs, endedBy });
    this.#sinceNs = null;
    this.#regainedNs = null;
    this.#lost = null;
  }
}
