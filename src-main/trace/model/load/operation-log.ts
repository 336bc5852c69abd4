/** Collects the client operations of a run from its events, with the workloads and faults that divide it. */
import type { OperationId } from '../../../consensus/replica.ts';
import { parseRecordedCommand } from '../commands/parse-recorded-command.ts';
import type { EventKind, Nanoseconds, TraceEvent } from '../events.ts';
import { isAnswer } from '../state/answers.ts';
import type { TimeInterval } from '../time-intervals.ts';

export interface TimedOperation {
  readonly id: OperationId;
  readonly isRead: boolean;
  readonly invokedNs: Nanoseconds;
  /** How long it waited for a free client before `invokedNs`. Null unless a workload with a rate scheduled it. */
  readonly queuedNs: Nanoseconds | null;
  /** When its client got a reply or gave up. Infinity until then. */
  endedNs: Nanoseconds;
  /** A compare-and-set that did not match is answered, but not acknowledged. */
  isAnswered: boolean;
  isAcknowledged: boolean;
}

/** A time in which a workload with a rate was running. */
export interface RatePeriod extends TimeInterval {
  readonly perSecond: number;
  readonly clients: number;
}

export function getDueNs({ invokedNs, queuedNs }: TimedOperation): Nanoseconds {
  return invokedNs - (queuedNs ?? 0);
}

export class OperationLog {
  static readonly kinds: ReadonlySet<EventKind> = new Set([
    'invoke',
    'complete',
    'fault-started',
    'operator',
  ]);
  /** In the order in which they were invoked. */
  readonly operations: TimedOperation[] = [];
  /** When the last fault began, or 0. An experiment measures the operations that were due from then on. */
  lastFaultNs: Nanoseconds = 0;
  readonly #inFlight = new Map<OperationId, TimedOperation>();
  /** Each change of the workload. `rate` is absent while no operations are scheduled. */
  readonly #changes: { atNs: Nanoseconds; rate: Omit<RatePeriod, keyof TimeInterval> | undefined }[] = [];
  #rate: Omit<RatePeriod, keyof TimeInterval> | undefined;
  #isStepping = false;

  feed(event: TraceEvent): void {
    if (event.kind === 'fault-started') this.lastFaultNs = event.atNs;
    else if (event.kind === 'operator' && event.refused === undefined)
      this.feedCommand(event.command, event.atNs);
    else if (event.kind === 'invoke') {
      const operation = {
        id: event.operation,
        isRead: event.call === 'get',
        invokedNs: event.atNs,
        queuedNs: event.waitedNs ?? null,
        endedNs: Infinity,
        isAnswered: false,
        isAcknowledged: false,
      };
      this.operations.push(operation);
      this.#inFlight.set(operation.id, operation);
    } else if (event.kind === 'complete') {
      const operation = this.#inFlight.get(event.operation);
      if (operation === undefined) return;
      this.#inFlight.delete(operation.id);
      operation.endedNs = event.atNs;
      operation.isAcknowledged = event.outcome === 'ok';
      operation.isAnswered = isAnswer(event);
    }
  }

  feedCommand(recorded: object, atNs: Nanoseconds): void {
    const command = parseRecordedCommand(recorded);
    if (command?.kind === 'zero-fault') this.lastFaultNs = atNs;
    if (command?.kind === 'workload') {
      const { clients, perSecond = 0 } = command;
      this.#rate = clients >= 1 && perSecond > 0 ? { clients, perSecond } : undefined;
    } else if (command?.kind === 'stepping') this.#isStepping = command.on;
    else return;
    // Step mode freezes the clients' clock, so nothing becomes due.
    this.#changes.push({ atNs, rate: this.#isStepping ? undefined : this.#rate });
  }

  /** Returns the periods that began before `endNs`, in time order. */
  listRatePeriods(endNs: Nanoseconds): RatePeriod[] {
    return this.#changes.flatMap(({ atNs: fromNs, rate }, at) => {
      const toNs = Math.min(this.#changes[at + 1]?.atNs ?? Infinity, endNs);
      return rate && fromNs < toNs ? { fromNs, toNs, ...rate } : [];
    });
  }
}
