/**
 * Executes a schedule's actions at their planned times, by injecting faults and sending operator commands.
 */
import type { AnyProtocolOptionChanges } from '../../consensus/protocols.ts';
import type { NodeId, OperatorInput } from '../../consensus/replica.ts';
import type { EventId, EventPayload } from '../../trace/model/events.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import { createOperatorEvent, RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type {
  ScheduleAction,
  PlannedMembershipChange,
  PlannedCommand,
  NodeRef,
  NodeResolver,
} from '../schedule/schedule.ts';
import type { SimulatedFaults } from './simulated-faults.ts';
import { resolveFaultTargets } from '../../trace/model/faults/resolve-fault-targets.ts';
import type { SimNode } from './sim-node.ts';
import type { VirtualTimeline } from './timeline.ts';
import type { Triggers } from './triggers.ts';

interface ActionSchedulerDependencies {
  readonly timeline: VirtualTimeline;
  readonly triggers: Triggers;
  readonly book: SimulatedFaults;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  readonly resolve: NodeResolver;
  /** Returns the current leader as an operator would see it, or undefined if there is none. */
  readonly leader: () => SimNode | undefined;
  /** True if the cluster would still have a quorum of intact disks after losing this node's disk. */
  readonly mayLose: (node: SimNode) => boolean;
  /** Starts a node that is not in any configuration. */
  readonly join: (id: NodeId, cause: EventId) => void;
  /** Changes the options of all nodes. */
  readonly setOptions: (changes: AnyProtocolOptionChanges, cause: EventId) => void;
  /** Switches all random number generators to a new seed. */
  readonly reseed: (seed: number) => void;
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
}

type Resolve = (ref: NodeRef) => NodeId;
type Of<K extends ScheduleAction['kind']> = ScheduleAction & { readonly kind: K };

/**
 * The maximum number of attempts for an operator command whose target node is unavailable, and the interval
 * between attempts.
 */
const ATTEMPTS_MAX = 8;
const RETRY_NS = 40e6;

export class ActionScheduler {
  readonly #world: ActionSchedulerDependencies;
  #isClosed = false;

  constructor(world: ActionSchedulerDependencies) {
    this.#world = world;
  }

  schedule(actions: readonly ScheduleAction[]): void {
    const { timeline, triggers } = this.#world;
    for (const action of actions) {
      const when = 'when' in action ? action.when : undefined;
      const act = (origin?: NodeId): void => this.#act(action, (ref) => this.#world.resolve(ref, origin));
      timeline.at(action.atNs, when === undefined ? act : () => triggers.wait(when, act));
    }
  }

  /**
   * Stops executing the schedule's actions. A run that is forked from this run can still execute the
   * remaining actions.
   */
  close(): void {
    this.#isClosed = true;
  }

  #act(action: ScheduleAction, resolve: Resolve): void {
    if (action.kind === 'fork' && action.endsStablePhase) this.#isClosed = false;
    if (this.#isClosed && action.kind !== 'fork') return;
    switch (action.kind) {
      case 'fault':
        this.#inject(action, resolve);
        return;
      case 'join':
        this.#world.join(action.node, this.#ask({ kind: 'join', node: action.node }));
        return;
      case 'operator':
        this.#operate(action.command, resolve, ATTEMPTS_MAX);
        return;
      case 'options':
        this.#world.setOptions(action.options, this.#ask({ kind: 'set-options', options: action.options }));
        return;
      case 'fork':
        this.#ask({
          kind: 'fork',
          from: action.from,
          ...(action.seed !== undefined && { seed: action.seed }),
        });
        if (action.seed !== undefined) this.#world.reseed(action.seed);
    }
  }

  #inject({ fault: planned, forNs }: Of<'fault'>, resolve: Resolve): void {
    const { book } = this.#world;
    const fault = resolveFaultTargets(planned, resolve);
    const refused = this.#checkDiskWipe(fault) ?? book.findRejection(fault);
    const command = { kind: 'inject', fault, ...(forNs !== undefined && { forMs: forNs / 1e6 }) };
    const cause = this.#ask(command, refused);
    if (refused === undefined) book.inject(fault, cause, forNs, 'death');
  }

  /** Rejects a disk wipe that would leave no quorum with intact disks, which no protocol can survive. */
  #checkDiskWipe(fault: Fault): RequestRejectedError | undefined {
    if (fault.type !== 'wiped-disk') return undefined;
    const node = this.#world.nodes.get(fault.node);
    if (node === undefined || this.#world.mayLose(node)) return undefined;
    return new RequestRejectedError('disk-needed', `The disk of ${fault.node} is needed for a quorum.`);
  }

  #operate(command: PlannedCommand, resolve: Resolve, attempts: number): void {
    if (this.#isClosed) return;
    const node = 'node' in command ? this.#world.nodes.get(resolve(command.node)) : this.#world.leader();
    if (node === undefined || !node.running) {
      if (attempts > 1)
        this.#world.timeline.after(RETRY_NS, () => this.#operate(command, resolve, attempts - 1));
      return;
    }
    const input = this.#input(command, resolve);
    node.operator(input, this.#ask({ ...input, node: node.id }));
  }

  #input(command: PlannedCommand, resolve: Resolve): OperatorInput {
    switch (command.kind) {
      case 'change-membership':
        return { ...command, changes: command.changes.map((change) => this.#change(change, resolve)) };
      case 'transfer-leadership':
        return { kind: command.kind, to: resolve(command.to) };
      case 'leave-joint':
        return command;
      default:
        return { kind: command.kind };
    }
  }

  /**
   * Converts a membership change from the schedule into the format of an operator command, resolving its node
   * reference to a node id. A node that is being added is registered with the id of its current disk.
   */
  #change(
    { kind, node: ref }: PlannedMembershipChange,
    resolve: Resolve,
  ): Extract<OperatorInput, { kind: 'change-membership' }>['changes'][number] {
    const node = resolve(ref);
    if (kind === 'remove') return { kind, node };
    const storage = this.#world.nodes.get(node)?.storageId;
    return storage === undefined ? { kind, node } : { kind, node, storage };
  }

  #ask(command: object, rejection?: RequestRejectedError): EventId {
    return this.#world.record(createOperatorEvent(command, 'schedule', rejection));
  }
}
