/**
 * Changes the membership while faults are active. Only one change runs at a time, and each ends with the
 * original number of voters.
 */
import { isJoint } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { WantedChange } from '../../trace/model/commands.ts';
import { committedConfiguration } from '../../control/committed.ts';
import type { Watched } from '../../control/live-state.ts';
import type { Ask } from '../../control/performer.ts';
import type { StagedCluster } from '../../cluster/running-cluster.ts';

/** How long a membership change may take after all faults have been healed. */
export const UNDISTURBED_MS_MAX = 30_000;

const NAMES: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9'];

interface Disturbed {
  readonly msMax: number;
}

export class MemberExchange {
  readonly #cluster: StagedCluster;
  readonly #live: Watched;
  readonly #ask: Ask;
  #underWay: Promise<void> | undefined;
  #replaced: NodeId | undefined;

  constructor(cluster: StagedCluster, live: Watched, ask: Ask) {
    this.#cluster = cluster;
    this.#live = live;
    this.#ask = ask;
  }

  /** The voters that can be changed now. Empty while another change is in progress. */
  get exchangeable(): readonly NodeId[] {
    const configuration = committedConfiguration(this.#live.latest);
    if (this.#underWay !== undefined || configuration === undefined || isJoint(configuration)) return [];
    return configuration.voters.length < 3 ? [] : configuration.voters;
  }

  /**
   * The node whose disk is being replaced, or whose replacement failed. It cannot start from its old disk.
   */
  get replaced(): NodeId | undefined {
    return this.#replaced;
  }

  /** The node names that are not in use. */
  get free(): readonly NodeId[] {
    return NAMES.filter((name) => !this.#cluster.nodes.some(({ id }) => id === name));
  }

  /**
   * Starts demoting and re-promoting the voter, or replacing it with `successor`. Use {@link settled} to wait
   * for the result.
   */
  begin(voter: NodeId, successor: NodeId | undefined, disturbed: Disturbed): void {
    const ask = this.#asking(disturbed);
    this.#replaced = undefined;
    this.#see(
      successor === undefined ? this.#pausesVoting(voter, ask) : this.#succeeds(voter, successor, ask),
    );
  }

  /**
   * Starts giving the voter an empty disk and promoting it once it has caught up. Use {@link settled} to wait
   * for the result.
   */
  replaceDisk(voter: NodeId, disturbed: Disturbed): void {
    this.#replaced = voter;
    this.#see(this.#getsNewDisk(voter, this.#asking(disturbed)));
  }

  #asking({ msMax }: Disturbed): Ask {
    return (command, unsaid) => this.#ask(command, unsaid, msMax);
  }

  #see(exchange: Promise<void>): void {
    this.#underWay = exchange;
    // A failure is reported by `settled`.
    this.#underWay.then(
      () => {
        this.#underWay = undefined;
        this.#replaced = undefined;
      },
      () => undefined,
    );
  }

  /** Resolves when no change is in progress. Rejects if a change failed. */
  async settled(): Promise<void> {
    await this.#underWay;
  }

  async #pausesVoting(node: NodeId, ask: Ask): Promise<void> {
    await ask({ kind: 'demote', node });
    await ask({ kind: 'promote', node });
  }

  async #getsNewDisk(node: NodeId, ask: Ask): Promise<void> {
    await ask({ kind: 'replace-node', node });
    await ask({ kind: 'promote', node });
  }

  async #succeeds(voter: NodeId, node: NodeId, ask: Ask): Promise<void> {
    await ask({ kind: 'add-node', node, as: 'learner' });
    const changes: WantedChange[] = [
      { kind: 'add-voter', node },
      { kind: 'remove', node: voter },
    ];
    await ask({ kind: 'change-membership', changes }, { starts: [] });
  }
}
