/** What a check of a whole trace says: how every rule stands, what it found, and whether the clients saw one copy of the data. */
import type { Coverage } from '../../trace/model/coverage.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { Finding } from './finding.ts';
import type { Explanation } from './linearizability/explain.ts';
import type { WitnessReport } from './linearizability/witness.ts';
import type { Staleness } from './staleness.ts';

/** One of the events that contradict each other. */
export interface Evidence {
  readonly id: EventId;
  readonly atNs: Nanoseconds;
  /** One sentence for a person. */
  readonly text: string;
}

export interface ShownFinding extends Finding {
  /** `events`, as far as they stand in the trace, in words. */
  readonly evidence: readonly Evidence[];
}

export interface RuleVerdict {
  readonly id: string;
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** How often it compared something. */
  readonly checked: number;
  /** How often it was broken; of many, only the first are among the findings. */
  readonly violations: number;
  readonly findings: readonly ShownFinding[];
  /** Why it is unknown. */
  readonly reason: string | null;
}

export interface LinearizabilityVerdict {
  readonly verdict: 'linearizable' | 'not-linearizable' | 'unknown';
  /** The model that judged it: `kv` for runs of this lab, else the one that fits the history. null: none does. */
  readonly model: string | null;
  readonly keys: number;
  readonly operations: number;
  readonly ms: number;
  /** Why it is unknown; of a run that cannot be checked again, also what was found. */
  readonly reason: string | null;
  /** What the applied order alone shows. */
  readonly witness: WitnessReport;
  /** Explains the first key found that has no order. */
  readonly explanation: Explanation | null;
  /** The calls and returns that contradict each other, in order of time. */
  readonly evidence: readonly Evidence[];
}

export interface TraceCheck {
  /** The one that ran, in whose words the rest is told. */
  readonly protocol: string;
  /** What the trace observed. A rule that needs something else is unknown. */
  readonly coverage: Coverage;
  readonly rules: readonly RuleVerdict[];
  readonly linearizability: LinearizabilityVerdict;
  /** How old the answers to stale reads were; null where there were none, and where it was not kept. */
  readonly staleness: Staleness | null;
  /** Only windows of the run were kept: this is what was said while it went on, and it cannot be made again from what is left. */
  readonly isToldLive: boolean;
  readonly events: number;
  /** Up to which moment of the run: of one that goes on, how far it was recorded. */
  readonly untilNs: Nanoseconds;
  readonly ms: number;
}

/** How far a check has come: first all events go through the rules, then the clients' operations are put in order, key by key. */
export interface CheckProgress {
  readonly phase: 'rules' | 'orders';
  /** How much of the phase is done, 0 to 1. */
  readonly share: number;
}
