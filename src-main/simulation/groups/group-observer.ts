import { IncrementalRunChecker } from '../../checks/live/run-checks.ts';
import type { ProtocolSettings } from '../../checks/model/rule.ts';
import type { LogIndex, NodeId, OperationId } from '../../consensus/replica.ts';
import {
  ELECTION_EVENT_KINDS,
  AvailabilityTracker,
} from '../../trace/model/elections/availability-tracker.ts';
import {
  formatEventId,
  type EventHeader,
  type EventPayload,
  type MessageId,
  type Nanoseconds,
} from '../../trace/model/events.ts';

/** A write or a read, as its client saw it. */
export interface ObservedCall {
  /** When its client got a reply or gave up. */
  readonly toNs: Nanoseconds;
  readonly id: OperationId;
  readonly isWrite: boolean;
  readonly outcome: 'ok' | 'fail' | 'unknown';
  readonly index: LogIndex | null;
}

/** Follows the events of one group, in place of the trace that is not written: its outages, its totals and its checks. */
export class GroupObserver {
  /** Absent if the group is not checked. */
  readonly checker: IncrementalRunChecker | undefined;
  /** The calls that have ended, in that order. */
  readonly calls: ObservedCall[] = [];
  readonly snapshotsInstalledNs: Nanoseconds[] = [];
  /** The number of messages sent. */
  sent = 0;
  /** The leader that no fault blocks. */
  leader: NodeId | null = null;
  /** True if that leader sleeps. */
  isAsleep = false;
  readonly detector: AvailabilityTracker;
  readonly #undelivered = new Set<MessageId>();
  readonly #sleepers = new Set<NodeId>();
  readonly #readsInFlight = new Set<OperationId>();
  readonly #onChange: (leaderBefore: NodeId | null) => void;

  /** @param onChange Called when `leader` or `isAsleep` has changed. */
  constructor(
    checked: ProtocolSettings | undefined,
    options: object,
    onChange: (leaderBefore: NodeId | null) => void,
  ) {
    this.detector = new AvailabilityTracker(options);
    this.checker = checked && new IncrementalRunChecker(checked);
    this.#onChange = onChange;
  }

  /** The number of messages of which no copy was delivered. */
  get undelivered(): number {
    return this.#undelivered.size;
  }

  take(payload: EventPayload, head: EventHeader): void {
    if (this.checker?.wants(payload) === true) this.checker.feed({ ...head, ...payload });
    switch (payload.kind) {
      case 'send':
        this.sent++;
        this.#undelivered.add(formatEventId(head));
        break;
      case 'deliver':
        this.#undelivered.delete(payload.message);
        break;
      case 'invoke':
        if (payload.call === 'get') this.#readsInFlight.add(payload.operation);
        break;
      case 'complete':
        this.#complete(payload, head.atNs);
        break;
      case 'snapshot':
        if (payload.stage === 'installed') this.snapshotsInstalledNs.push(head.atNs);
        break;
      default:
    }
    if (ELECTION_EVENT_KINDS.has(payload.kind)) this.#followLeader(payload, head);
  }

  #complete(result: Extract<EventPayload, { kind: 'complete' }>, toNs: Nanoseconds): void {
    const { operation: id, outcome, index = null } = result;
    this.calls.push({ id, isWrite: !this.#readsInFlight.delete(id), outcome, index, toNs });
  }

  #followLeader(payload: EventPayload, head: EventHeader): void {
    if (payload.kind === 'sleep') this.#sleepers.add(head.source);
    if (payload.kind === 'wake' || payload.kind === 'node-started') this.#sleepers.delete(head.source);
    this.detector.feed(Object.assign({}, head, payload));
    const before = this.leader;
    const { leader } = this.detector;
    const isAsleep = leader !== null && this.#sleepers.has(leader);
    if (leader === before && isAsleep === this.isAsleep) return;
    this.leader = leader;
    this.isAsleep = isAsleep;
    this.#onChange(before);
  }
}
