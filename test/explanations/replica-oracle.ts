/**
 * Watches what simulated replicas receive, decide and believe. It uses neither the trace, nor the lab's or the
 * replicas' functions for quorums.
 */
import { getProtocol, type ProtocolId } from '../../src-main/consensus/protocols.ts';
import type { Message, Replica, ReplicaTransition } from '../../src-main/consensus/replica.ts';
import type { InspectableReplica, ReplicaStatus } from '../../src-main/consensus/status.ts';
import { SimNode } from '../../src-main/simulation/engine/sim-node.ts';
import { VirtualTimeline } from '../../src-main/simulation/engine/timeline.ts';

export interface TrueVoters {
  readonly voters: readonly string[];
  readonly outgoing: readonly string[];
}

/** What a replica believed after one of its steps. */
export interface Belief extends Pick<ReplicaStatus, 'role' | 'term' | 'votedFor'>, TrueVoters {
  readonly atNs: number;
  readonly node: string;
}

export interface Decision {
  readonly atNs: number;
  readonly node: string;
  readonly transition: ReplicaTransition;
  /** How many `grants` had been received. Several can arrive in one instant. */
  readonly grants: number;
  /** The replica before and after the step that made the decision. */
  readonly before: Belief;
  readonly after: Belief;
}

const SWITCHES = ['start', 'kill', 'abort', 'pause', 'resume'] as const;

export class ReplicaOracle {
  readonly beliefs: Belief[] = [];
  readonly decisions: Decision[] = [];
  /** The votes, pre-votes and promises that reached a replica. */
  readonly grants: (Message & { readonly atNs: number })[] = [];
  /** The nodes that were up and not paused, from each change on. */
  readonly running: { readonly atNs: number; readonly nodes: readonly string[] }[] = [];
  readonly #nodes = new Set<SimNode>();
  #readNs = () => 0;

  /** Watches every node of the protocol that starts from now on, until the returned function is called. */
  watch(protocolId: ProtocolId): () => void {
    const restores: (() => void)[] = [];
    const wrap = <T extends object>(
      target: T,
      name: keyof T,
      call: (self: T, args: never[], original: (...args: unknown[]) => unknown) => unknown,
    ) => {
      const original = Reflect.get(target, name) as (...args: unknown[]) => unknown;
      Reflect.set(target, name, function (this: T, ...args: never[]) {
        return call(this, args, original.bind(this));
      });
      restores.push(() => Reflect.set(target, name, original));
    };
    wrap(VirtualTimeline.prototype, 'at', (clock, [atNs, task], at) => {
      this.#readNs = () => clock.nowNs;
      at(atNs, () => {
        (task as unknown as () => void)();
        this.#noteRunning();
      });
    });
    for (const name of SWITCHES)
      wrap(SimNode.prototype, name, (node, args, original) => {
        original(...args);
        this.#nodes.add(node);
        this.#noteRunning();
      });
    wrap(getProtocol(protocolId), 'create', (_, args, create) =>
      this.#watchReplica(create(...args) as InspectableReplica),
    );
    return () => restores.splice(0).forEach((restore) => restore());
  }

  /** Returns the latest belief of each replica, whether or not it is still running. */
  listBeliefs(atNs: number): Belief[] {
    return [
      ...new Map(this.beliefs.filter((one) => one.atNs <= atNs).map((one) => [one.node, one])).values(),
    ];
  }

  listRunning(atNs: number): readonly string[] {
    return this.running.findLast((one) => one.atNs <= atNs)?.nodes ?? [];
  }

  #noteRunning(): void {
    const nodes = [...this.#nodes].filter(({ running }) => running).map(({ id }) => id);
    if (nodes.join() !== this.running.at(-1)?.nodes.join())
      this.running.push({ atNs: this.#readNs(), nodes });
  }

  #watchReplica(replica: InspectableReplica): Replica {
    const look = (): Belief => {
      const { id: node, role, term, votedFor, configuration } = replica.status;
      const { voters, outgoing } = configuration.configuration;
      return { atNs: this.#readNs(), node, role, term, votedFor, voters, outgoing };
    };
    let before = look();
    this.beliefs.push(before);
    const step = replica.step.bind(replica);
    replica.step = (input, now) => {
      const effects = step(input, now);
      const after = look();
      const { atNs, node } = after;
      if (input.kind === 'receive' && isGrant(input.message)) this.grants.push({ ...input.message, atNs });
      for (const transition of effects.transitions)
        this.decisions.push({ atNs, node, transition, before, after, grants: this.grants.length });
      if (JSON.stringify({ ...before, atNs }) !== JSON.stringify(after)) this.beliefs.push(after);
      before = after;
      return effects;
    };
    return replica;
  }
}

function isGrant({ type, body }: Message): boolean {
  return type === 'Promise'
    ? !('next' in body)
    : type.endsWith('VoteReply') && 'granted' in body && body.granted === true;
}

/** Counts in the form of the lab's `QuorumCount`, with sorted nodes. `size` is that of a flexible quorum. */
export function countTruly(
  { voters, outgoing }: TrueVoters,
  size: number | undefined,
  nodes: readonly string[],
) {
  const sets = [outgoing, voters]
    .filter((set) => set.length > 0)
    .map((set) => ({
      voters: set.toSorted(),
      needed: size || Math.ceil((set.length + 1) / 2),
      counted: set.filter((node) => nodes.includes(node)).sort(),
    }));
  const isMajority = sets.every(({ voters, needed }) => [1, 2].includes(2 * needed - voters.length));
  return {
    isQuorum: sets.length > 0 && sets.every(({ counted, needed }) => counted.length >= needed),
    name: isMajority ? 'majority' : 'quorum',
    sets,
  };
}
