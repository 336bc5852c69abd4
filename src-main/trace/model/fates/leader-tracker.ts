import type { NodeId, Term } from '../../../consensus/replica.ts';
import type { TraceEvent } from '../events.ts';
import type { Voters } from '../quorums.ts';

/** Follows which nodes lead, and which voters the leader counts. Pass the events in trace order. */
export class LeaderTracker {
  /** Those of the leader with the highest term. While no node leads, they stay as they were. */
  voters: Voters;
  readonly #terms = new Map<NodeId, Term>();
  readonly #configurations = new Map<NodeId, Voters | undefined>();
  #hasSeenLeader = false;

  constructor(voters: Voters) {
    this.voters = voters;
  }

  /** False for every node until the trace has shown a leader, because it may not record roles. */
  isFollower(node: NodeId): boolean {
    return this.#hasSeenLeader && !this.#terms.has(node);
  }

  feed(event: TraceEvent): void {
    switch (event.kind) {
      case 'role':
        if (event.to === 'leader') this.#terms.set(event.source, event.term);
        else this.#terms.delete(event.source);
        break;
      case 'process-exited':
        this.#terms.delete(event.node);
        break;
      case 'node-started':
        this.#terms.delete(event.source);
        this.#configurations.set(event.source, event.configuration);
        break;
      case 'configuration':
        if (event.stage !== 'committed') this.#configurations.set(event.source, event.configuration);
        break;
      default:
        return;
    }
    const [newest] = [...this.#terms].sort(([, a], [, b]) => b - a);
    this.#hasSeenLeader ||= newest !== undefined;
    const configuration = newest && this.#configurations.get(newest[0]);
    if (configuration?.voters.length) this.voters = configuration;
  }
}
