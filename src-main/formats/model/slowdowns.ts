/** What the faults of a run did to its writes. */
import type { NodeId } from '../../consensus/replica.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import type { WritePart } from '../../trace/model/writes/write-path.ts';

/** A time outside the outages in which writes were clearly worse than usual under the same workload. */
export interface Slowdown extends TimeInterval {
  /** What got worse: the typical write, only some writes, or only the number of acknowledged writes. */
  readonly kind: 'typical' | 'tail' | 'throughput';
  /** The length, without any outages or pauses of a recurring fault. */
  readonly durationMs: number;
  /** The time that it is compared with. That is a later time if the run has no suitable earlier one. */
  readonly baseline: TimeInterval;
  /** The median latencies of acknowledged writes, from when they were due. `duringMs` is null if there was none. */
  readonly beforeMs: number;
  readonly duringMs: number | null;
  /** Acknowledged writes per second. */
  readonly beforePerSecond: number;
  readonly duringPerSecond: number;
  /** The fraction of the writes that failed or got no answer. */
  readonly unacknowledgedShare: number;
  /** For the kind `tail`, the fraction of the writes that were slow, and their median latency. */
  readonly tail?: { readonly share: number; readonly ms: number };
  /** For the kind `tail`, the node through which the slow writes went, if the other nodes were fast. */
  readonly through?: NodeId;
  /** For the kind `tail`, how many of the clients spent most of the time waiting for slow writes. */
  readonly blockedClients?: { readonly count: number; readonly of: number };
  /** Set if the clients fell behind their rate: the longest wait for a free client. */
  readonly queuedMs?: number;
  /** Set if that wait is a material part of `duringMs`, or of `tail.ms`: the median time of the cluster's answer. */
  readonly answerMs?: number;
  /** The ids of the faults with which it began or ended. Empty if the trace does not single any out. */
  readonly faults: readonly string[];
  /** If `faults` is empty, the ids of the faults that may have caused it. */
  readonly suspects: readonly string[];
  /** Set if it began when this node became the leader. */
  readonly leader?: NodeId;
}

export interface DescribedSlowdown extends Slowdown {
  /** The number of the incident in whose row it is shown. */
  readonly incident: number | null;
  /** Such as `Writes were 28 times slower for 12.0 s`. */
  readonly title: string;
  /** The sentences that follow the title. */
  readonly text: string;
  /**
   * Where the writes spent most of the added time, if the trace shows that. It is computed for the ten largest
   * slowdowns, or for three above 200,000 events.
   */
  readonly part?: WritePart;
  /** The sentence of `text` that says where the added time was spent. */
  readonly where?: string;
}

export type UnknownEffectReason =
  | 'not-recorded'
  | 'no-writes'
  | 'few-writes'
  | 'no-baseline'
  | 'overlap'
  | 'outage-suspect'
  | 'slowdown-suspect'
  | 'inconclusive';

interface Medians {
  readonly beforeMs: number;
  readonly duringMs: number;
}

/** The gravest thing that a fault did to writes. */
export type WriteEffect =
  | {
      /** The fault lost writes, caused an outage, slowed writes down or reduced their number. */
      readonly kind: 'lost-writes' | 'outage' | 'slower-writes' | 'fewer-writes';
    }
  | {
      /** The fault removed a leader that could not commit, and that no other node was about to replace. */
      readonly kind: 'ended-outage';
    }
  | {
      /** No effect was measured. With `isAloneOnly`, the fault was also active during a slowdown, to which it may have contributed. */
      readonly kind: 'none';
      readonly isAloneOnly: boolean;
    }
  | {
      /** `reason` says why the effect is unknown. */
      readonly kind: 'unknown';
      readonly reason: UnknownEffectReason;
      /** Set for `inconclusive` if the median latency rose, but not clearly enough for a slowdown. */
      readonly medians?: Medians;
    };
