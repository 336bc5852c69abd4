/**
 * Tracks the state of an exercise attempt from its events: the cluster state, past events, and the outcome of
 * the client operations that each exercise button started.
 */
import { listVoters } from '../consensus/members.ts';
import type { NodeId, OperationId } from '../consensus/replica.ts';
import { findLeader, type ObservedClusterState } from '../control/live-state.ts';
import { CLIENT_CALL_SCHEMAS } from '../scenarios/language/calls.ts';
import {
  ConditionEvaluator,
  countAcknowledged,
  type ConditionEventSource,
  type WaitStartPosition,
} from '../scenarios/performing/conditions.ts';
import { IncrementalEventFoldCache } from '../scenarios/performing/event-fold-cache.ts';
import {
  formatEventId,
  type EventId,
  type EventKind,
  type Nanoseconds,
  type TraceEvent,
} from '../trace/model/events.ts';
import { createInitialClusterState, reduceClusterState } from '../trace/model/state/reducer.ts';
import type { ClusterState, NodeState } from '../trace/model/state/state.ts';
import { findMatchingButton } from './recorded-actions.ts';
import type { Exercise } from './exercise-fields.ts';
import { getButtonSteps } from './exercise-scenario.ts';
import type { ExerciseButtonResult } from './model/graded.ts';
import type { ExerciseCondition, ButtonClientRequestStatus } from './checkpoints.ts';
import { formsQuorum, type QuorumRule, type Quorums } from '../trace/model/quorums.ts';
import { getClusterVoters } from '../trace/model/state/members.ts';
import { getExerciseQuorums } from './exercise-scenario.ts';

/** The event kinds needed by conditions that wait for something to happen, such as an election. */
const TRACKED_EVENT_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  'role',
  'truncate',
  'refuse',
  'snapshot',
  'configuration',
  'process-exited',
]);

const CALLS = Object.keys(CLIENT_CALL_SCHEMAS);

/** The client operations started by the most recent click on an exercise button. */
interface OfferOperations {
  readonly operations: Set<OperationId>;
  /** The number of operations that have not been issued yet. */
  unasked: number;
  unanswered: number;
  /** The outcome of the first operation that was not acknowledged. */
  failure: 'fail' | 'unknown' | undefined;
  value: string | null;
  /** The time of the click or, once there are replies, of the latest reply. */
  atNs: Nanoseconds;
}

export class AttemptState {
  readonly state: ClusterState = createInitialClusterState([]);
  readonly quorums: Quorums;
  /**
   * Maps node aliases to nodes. An exercise defines an alias with the `as` field of a checkpoint (one part of
   * an objective).
   */
  readonly named = new Map<string, NodeId>();
  /** The planted bug. Set when the student takes control. */
  bug: string | undefined;
  readonly #offers: Exercise['offers'];
  readonly #conditions: ConditionEvaluator;
  readonly #happenings: IncrementalEventFoldCache;
  readonly #happened: TraceEvent[] = [];
  readonly #offered = new Map<string, OfferOperations>();
  /** The last time that each button issued a command, whether or not it was a client operation. */
  readonly #done = new Map<string, Nanoseconds>();
  /**
   * Maps the id of a command's event to the exercise button that issued the command, so that the resulting
   * client operations can be attributed to that button.
   */
  readonly #pressed = new Map<EventId, string>();
  #seen: ObservedClusterState = { atNs: 0, state: this.state, notable: [] };
  #isAcknowledged = false;

  constructor({ offers, setup }: Pick<Exercise, 'offers' | 'setup'>) {
    this.#offers = offers;
    this.quorums = getExerciseQuorums({ setup });
    const latest = (): ObservedClusterState => this.#seen;
    const happened = this.#happened;
    const recording: ConditionEventSource = {
      get latest() {
        return latest();
      },
      get position() {
        return happened.length;
      },
      eventsSince: (position) => happened.slice(position),
    };
    this.#happenings = new IncrementalEventFoldCache(recording);
    this.#conditions = new ConditionEvaluator(
      recording,
      { now: (target) => this.#nodes(target) },
      { areOver: () => this.state.faults.length === 0 },
    );
  }

  /**
   * Updates the attempt's state with the next event.
   *
   * @param offers The exercise's buttons. If several match a command, the command is attributed to the first.
   */
  take(event: TraceEvent, offers: Exercise['offers']): void {
    reduceClusterState(this.state, event);
    this.#seen = { atNs: event.atNs, state: this.state, notable: [] };
    if (TRACKED_EVENT_KINDS.has(event.kind)) this.#happened.push(event);
    this.#isAcknowledged = event.kind === 'complete' && event.outcome === 'ok';
    this.#follow(event, offers);
  }

  /**
   * The current counts of tracked events and acknowledged operations. Conditions use them as a baseline, so
   * that only later events count.
   */
  get now(): WaitStartPosition {
    return { position: this.#happened.length, ...countAcknowledged(this.state) };
  }

  /** Gives each alias the node at the same position. */
  name(aliases: readonly string[], nodes: readonly NodeId[]): void {
    for (const [at, alias] of aliases.entries()) {
      const node = nodes[at];
      if (node !== undefined) this.named.set(alias, node);
    }
  }

  get leader(): NodeId | undefined {
    return findLeader(this.#seen);
  }

  holds(condition: ExerciseCondition, since: WaitStartPosition): boolean {
    switch (condition.kind) {
      case 'offer':
        return statusOf(this.#offered.get(condition.offer)) === condition.standing;
      case 'offer-gives':
        return this.#offered.get(condition.offer)?.value === condition.value;
      case 'refuses-to-start':
      case 'refused-for-log': {
        const toWhom = condition.kind === 'refuses-to-start' ? whoFailed : whoWasBehind;
        const nodes = this.#happenings.nodes(condition, since, toWhom);
        return this.#nodes(condition.node).some((node) => nodes.has(node));
      }
      case 'planted':
        return this.bug === condition.bug;
      case 'unanswered': {
        const { invoked, acknowledged, failed, unknown } = this.state.operations;
        return !this.#isAcknowledged && invoked > acknowledged + failed + unknown;
      }
      case 'split-vote':
        return isSplit(this.state.nodes, this.quorums.elect);
      default:
        return this.#conditions.holds(condition, since, this.#seen);
    }
  }

  /**
   * Returns the reply to the client operation that an exercise button started, as a value or a short status.
   * Undefined if the button has not been clicked.
   */
  answerTo(offer: string): ExerciseButtonResult | undefined {
    const offered = this.#offered.get(offer);
    const standing = statusOf(offered);
    if (offered === undefined || standing === undefined) {
      const doneNs = this.#done.get(offer);
      return doneNs === undefined ? undefined : { text: 'done', atNs: doneNs };
    }
    const { atNs, value } = offered;
    if (standing === 'open') return { text: 'no reply yet', atNs };
    if (standing === 'failed')
      return { text: offered.failure === 'fail' ? 'failed' : 'outcome unknown', atNs };
    const isRead = getButtonSteps(this.#offers[offer]).some((step) => Object.hasOwn(step, 'get'));
    return { text: value ?? (isRead ? 'nothing' : 'ok'), atNs };
  }

  #follow(event: TraceEvent, offers: Exercise['offers']): void {
    if (event.kind === 'operator') {
      const offer = findMatchingButton(event, offers);
      if (offer === undefined) return;
      this.#done.set(offer, event.atNs);
      if (!isCall(event.command)) return;
      this.#pressed.set(formatEventId(event), offer);
      const before = this.#offered.get(offer);
      if (before !== undefined && before.unasked > 0) before.unasked--;
      else this.#offered.set(offer, this.#newOperations(offer, event.atNs));
    } else if (event.kind === 'invoke' && event.cause !== undefined) {
      const offer = this.#pressed.get(event.cause);
      if (offer !== undefined) this.#offered.get(offer)?.operations.add(event.operation);
    } else if (event.kind === 'complete') {
      const one = [...this.#offered.values()].find(({ operations }) => operations.has(event.operation));
      if (one === undefined) return;
      one.unanswered--;
      if (event.outcome !== 'ok') one.failure ??= event.outcome;
      one.value = event.value ?? null;
      one.atNs = event.atNs;
    }
  }

  #newOperations(offer: string, atNs: Nanoseconds): OfferOperations {
    const calls = getButtonSteps(this.#offers[offer]).filter((step) =>
      CALLS.some((call) => Object.hasOwn(step, call)),
    ).length;
    return {
      operations: new Set(),
      unasked: calls - 1,
      unanswered: calls,
      failure: undefined,
      value: null,
      atNs,
    };
  }

  #nodes(target: string): NodeId[] {
    if (target.startsWith('$')) return [this.named.get(target)].filter((node) => node !== undefined);
    if (target !== 'leader' && target !== 'follower') return [target];
    const { leader } = this;
    if (target === 'leader') return leader === undefined ? [] : [leader];
    return this.state.nodes
      .filter(({ id, status }) => id !== leader && status === 'running')
      .map(({ id }) => id);
  }
}

function whoFailed(event: TraceEvent): NodeId | undefined {
  return event.kind === 'process-exited' && event.reason === 'failed' ? event.node : undefined;
}

function whoWasBehind(event: TraceEvent): NodeId | undefined {
  return event.kind === 'refuse' && event.reasonCode === 'log-behind' ? event.peer : undefined;
}

function statusOf(offered: OfferOperations | undefined): ButtonClientRequestStatus | undefined {
  if (offered === undefined) return undefined;
  if (offered.unanswered > 0) return 'open';
  return offered.failure === undefined ? 'acknowledged' : 'failed';
}

function isCall(command: object): boolean {
  return CALLS.includes(String((command as { kind?: unknown }).kind));
}

/** True if every running voter has voted in the latest term and no candidate has a quorum. */
function isSplit(nodes: readonly NodeState[], rule: QuorumRule): boolean {
  const term = Math.max(...nodes.map((node) => node.term));
  const voters = getClusterVoters(nodes);
  const running = nodes.filter(({ id, status }) => status === 'running' && listVoters(voters).includes(id));
  if (running.some((node) => node.term < term || node.votedFor === null)) return false;
  const camps = [...Map.groupBy(running, ({ votedFor }) => votedFor).values()];
  return (
    camps.length > 1 &&
    !camps.some((camp) => formsQuorum(voters, rule, (voter) => camp.some(({ id }) => id === voter)))
  );
}
