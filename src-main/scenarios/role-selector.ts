/** Makes the steps of a generated scenario act on nodes that have the same roles as in the recorded run. */
import type { NodeId } from '../consensus/replica.ts';
import type { Abilities } from '../trace/model/coverage/abilities.ts';
import type { RunStateTracker } from './run-state-tracker.ts';

export type Step = Record<string, unknown>;

export class RoleSelector {
  /** The cluster's state at the time of the step being generated. */
  readonly #state: RunStateTracker;
  /** What the protocol and the system cannot do. */
  readonly #missing: Abilities;
  /** The `let` name of each node that a step has selected by its role. */
  readonly #aliases = new Map<NodeId, string>();
  #aliasCount = 0;
  /**
   * The latest term for which a step has already been generated to give leadership to the node that led that
   * term in the recorded run.
   */
  #establishedTerm = 0;
  /** The term and leader that result if the last requested leadership transfer succeeds. */
  #expectedTransfer: { readonly node: NodeId; readonly term: number } | undefined;
  readonly #firstNodes: number;

  constructor(state: RunStateTracker, missing: Abilities, firstNodes: number) {
    this.#state = state;
    this.#missing = missing;
    this.#firstNodes = firstNodes;
  }

  /** Like {@link sameLeader}, but only for the first leader of the run. */
  firstLeader(): Step[] {
    return this.#establishedTerm === 0 ? this.sameLeader() : [];
  }

  /**
   * Returns the steps that give leadership to the node that was the leader at this time in the recorded run.
   * A new run may elect a different node, and it matters whether a command hits the leader or a follower.
   */
  sameLeader(): Step[] {
    const { leader, canTransfer } = this.#state;
    if (!this.#canChooseLeader) return [];
    if (leader === undefined || leader.term === this.#establishedTerm || !canTransfer) return [];
    this.#establishedTerm = leader.term;
    const isHanded =
      leader.node === this.#expectedTransfer?.node && leader.term === this.#expectedTransfer.term;
    return this.#firstNodes === 1 || isHanded ? [] : [this.#takeOver(leader.node)];
  }

  /** Returns the steps that give the leadership back to a leader that has kept it through a fault. */
  restoreLeader(): Step[] {
    const { recoveredLeader, canTransfer } = this.#state;
    if (recoveredLeader === undefined || !canTransfer || !this.#canChooseLeader) return [];
    return [{ if: 'a leader', ...this.#takeOver(recoveredLeader) }];
  }

  /**
   * Returns a step that makes `node` the leader. If the protocol has no leadership transfer, the step starts
   * an election instead. The step is allowed to be rejected, because a node refuses to start an election
   * while the leader's lease may depend on it.
   */
  #takeOver(node: NodeId): Step {
    return this.#missing.transfer === undefined ? { transfer: node } : { campaign: node, refused: 'allowed' };
  }

  get #canChooseLeader(): boolean {
    return this.#missing.transfer === undefined || this.#missing.campaign === undefined;
  }

  /**
   * Returns the target for a step that acts on `node`, and the steps that define it. If the scenario cannot
   * choose the leader, it selects a node that has the same role as `node` had.
   */
  select(node: NodeId): { before: Step[]; target: string } {
    const { leader } = this.#state;
    if (this.#canChooseLeader || leader === undefined) return { before: [], target: this.targetOf(node) };
    const target = `$node${++this.#aliasCount}`;
    this.#aliases.set(node, target);
    return { before: [{ let: { [target]: node === leader.node ? 'leader' : 'follower' } }], target };
  }

  /** Returns the name under which an earlier step selected `node`, or else its id. */
  targetOf(node: NodeId): string {
    return this.#aliases.get(node) ?? node;
  }

  /** Returns the leader if steps must select it by its role, because the scenario cannot choose the leader. */
  get leaderByRole(): NodeId | undefined {
    return this.#canChooseLeader ? undefined : this.#state.leader?.node;
  }

  expectTransfer(node: NodeId): void {
    this.#expectedTransfer = { node, term: (this.#state.leader?.term ?? 0) + 1 };
  }
}
