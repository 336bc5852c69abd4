import type { EventHeader } from '../../../trace/model/events.ts';
import type { TrackedNodeState } from '../known-nodes.ts';
import type { RuleHandlers, InvariantRule, RuleContext } from '../rule.ts';

/** Checks that a leader only appends to its log and never truncates or overwrites it (Raft §5.3). */
export class LeaderAppendOnlyRule implements InvariantRule {
  readonly id = 'leader-append-only';
  checked = 0;
  readonly #watch: RuleContext;

  constructor(watch: RuleContext) {
    this.#watch = watch;
  }

  readonly on: RuleHandlers = {
    append: (event, at) => {
      const leader = this.#leader(at);
      if (leader === undefined) return;
      if (leader.overwritten === 0) return;
      const { first } = event;
      this.#report(
        leader,
        at,
        `overwrote ${formatEntries(first, first + leader.overwritten - 1)} in its own log`,
      );
    },
    truncate: (event, at) => {
      const leader = this.#leader(at);
      if (leader !== undefined)
        this.#report(leader, at, `removed ${formatEntries(event.first, event.last)} from its own log`);
    },
    snapshot: (event, at) => {
      if (event.stage !== 'installed') return;
      const leader = this.#leader(at);
      if (leader !== undefined)
        this.#report(leader, at, `replaced its log with a snapshot at entry ${event.index}`);
    },
  };

  /** Returns the node that changed its log if it is a leader, and counts that change as checked. */
  #leader({ source }: EventHeader): TrackedNodeState | undefined {
    const node = this.#watch.cluster.node(source);
    if (node.role !== 'leader' || !node.known) return undefined;
    this.checked++;
    return node;
  }

  #report(leader: TrackedNodeState, at: EventHeader, did: string): void {
    const sentence = `${leader.id}, the leader of term ${leader.term}, ${did}`;
    this.#watch.findings.report(this.id, sentence, at, [leader.roleSince]);
  }
}

function formatEntries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}
