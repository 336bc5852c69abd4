/** The story of a run: one row for each effect, the faults that have no row, and the notes that users left. */
import type { FaultId, Nanoseconds } from '../../trace/model/events.ts';

/** A `transfer` is planned and brief. `trouble` is anything else that deserves a row, such as a crash or the warnings of a server. */
export type EffectKind = 'lost-data' | 'outage' | 'transfer' | 'slowdown' | 'trouble';

/** One effect on the cluster or its clients, with the faults that caused it. */
export interface Effect {
  /** The row's id in links. For the first effect of an incident, it is that incident's number. */
  readonly id: string;
  /** `trouble` is anything else that has a row. */
  readonly kind: EffectKind;
  /** The position by gravity, starting at 1. The first lines of Summary describe rank 1. */
  readonly rank: number;
  /** The number of the incident that has the causes and the evidence, if there is one. */
  readonly incident: number | null;
  /** The numbers of the incidents that have no row, because their faults caused this effect. */
  readonly included: readonly number[];
  /** The ids of its faults. */
  readonly faults: readonly FaultId[];
  /** For the kind `slowdown`, its index among the slowdowns of the summary. */
  readonly slowdown?: number;
  readonly atNs: Nanoseconds;
  /** Null if the trace does not show the end. */
  readonly toNs: Nanoseconds | null;
  /** Such as `12.0 s` or `05:46:19`. Empty if the source has no timestamps. */
  readonly when: string;
  /** Such as `Failover, 1.84 s`. Empty if the effect of the trouble is unknown. */
  readonly label: string;
  /** Such as `n1 was killed, and n4 took over.` */
  readonly what: string;
}

/** Faults that are in no row, and about whose effect the same is known. */
export interface OtherFaults {
  /** Such as `No measured effect on writes`. */
  readonly label: string;
  readonly faults: readonly { readonly title: string; readonly incident: number }[];
}

export interface Story {
  /** The rows of Summary, in time order. */
  readonly effects: readonly Effect[];
  /** The faults that are in no row, grouped by what is known about their effect. */
  readonly otherFaults: readonly OtherFaults[];
}

/** A note that a user left on a run. It is stored as a bookmark. */
export interface UserNote {
  readonly atNs: Nanoseconds;
  /** The time for display. */
  readonly time: string;
  /** Plain text with `\n` line endings. */
  readonly text: string;
}
