/** Findings, and lightweight references to the events that they cite. */
import { formatEventId, SOURCE_ID } from '../../trace/model/events.ts';
import type { EventHeader, EventId, Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { ProtocolId } from '../../consensus/protocols.ts';
import { describeRule } from './rule-book.ts';
import type { RuleId } from './rule-book.ts';
import type { RuleHandlers } from './rule-handlers.ts';

/** A rule violation, with the events that prove it. */
export interface Finding {
  readonly rule: RuleId;
  readonly atNs: Nanoseconds;
  /** The event at which the violation becomes visible. */
  readonly event: EventId;
  /** One sentence that describes the violation and cites the source of the rule. */
  readonly text: string;
  /** The events that contradict each other, ending with `event`. */
  readonly events: readonly EventId[];
  /** Set if the writes were lost because an operator forced `node` to form a new cluster. */
  readonly forcedLoss?: ForcedLoss;
}

export interface ForcedLoss {
  readonly node: string;
  readonly writes: number;
  readonly isLowerBound: boolean;
}

export type AnswerEvent = Extract<TraceEvent, { readonly kind: 'answer' }>;

/** An operation that a linearizability finding lists, with a node's answer to it. */
export interface AnsweredOperation {
  /** The operation as the finding names it, such as `read 7`. */
  readonly text: string;
  readonly invoked: Nanoseconds;
  readonly answer: Pick<AnswerEvent, 'atNs' | 'by' | 'code'>;
  /** For a read of a value whose only writes failed, the error with which one of them was answered. */
  readonly failedWrite?: string | undefined;
}

/** The identity and timestamp of an event. */
export type EventRef = Pick<EventHeader, 'source' | 'incarnation' | 'seq' | 'atNs'>;

/** Copies the identifying fields, so that holding the reference does not retain the whole event. */
export function toEventRef(event: EventHeader): EventRef {
  const { source, incarnation, seq, atNs } = event;
  const ref = { source, incarnation, seq, atNs };
  return SOURCE_ID in event ? Object.assign(ref, { [SOURCE_ID]: event[SOURCE_ID] }) : ref;
}

/** The maximum number of findings to keep per rule. Further findings add little. */
export const FINDINGS_MAX = 16;

export class FindingCollector {
  readonly all: Finding[] = [];
  /** The events that the collector itself follows. */
  readonly on: RuleHandlers = {};
  /** The state trackers that the collector reads. */
  readonly follows: readonly { readonly on: RuleHandlers }[] = [];
  readonly #counts = new Map<RuleId, number>();
  readonly #protocol: ProtocolId;

  constructor(protocol: ProtocolId) {
    this.#protocol = protocol;
  }

  /** Returns the number of violations of a rule, including those not kept as findings. */
  count(rule: RuleId): number {
    return this.#counts.get(rule) ?? 0;
  }

  /**
   * Records a violation.
   *
   * @param sentence The description, without a final full stop.
   * @param others The events that `at` contradicts.
   */
  report(
    rule: RuleId,
    sentence: string,
    at: EventRef,
    others: readonly (EventRef | undefined)[],
    forcedLoss?: ForcedLoss,
  ): void {
    const count = this.count(rule) + 1;
    this.#counts.set(rule, count);
    if (count > FINDINGS_MAX) return;
    const event = formatEventId(at);
    const events: EventId[] = [];
    for (const other of others) {
      const id = other === undefined ? event : formatEventId(other);
      if (id !== event && !events.includes(id)) events.push(id);
    }
    events.push(event);
    const cited = `${sentence} (${describeRule(rule, this.#protocol).source}).`;
    const remark = this.findRemark(rule, at, others);
    const text = remark === undefined ? cited : `${cited} ${remark}`;
    this.all.push({ rule, atNs: at.atNs, event, text, events, ...(forcedLoss && { forcedLoss }) });
  }

  /** Returns the reason why violations of a rule are not recorded at present, if there is one. */
  explainWithheld(_rule: RuleId): string | undefined {
    return undefined;
  }

  /** Returns the sentences that follow the text of a linearizability finding, if there are any. */
  explainAnswers(_operations: readonly AnsweredOperation[]): string | undefined {
    return undefined;
  }

  /** Returns the sentences that follow the text of a rule's finding, if there are any. */
  protected findRemark(
    _rule: RuleId,
    _at: EventRef,
    _others: readonly (EventRef | undefined)[],
  ): string | undefined {
    return undefined;
  }

  /** Records the findings that are still waiting for evidence. */
  finish(): void {}
}
