/** The answer to "What would have helped?". The command, the window and the reports only print it. */
import type { ModelInputs } from '../../formats/model/reproduction.ts';
import type { Corrections } from './results.ts';

/** `unsafe`: the change broke a rule that held without it. */
export type WhatIfVerdict = 'helps' | 'same' | 'hurts' | 'unsafe';

/** The quantity that the verdicts compare. Lower is better. */
export interface WhatIfMeasure {
  readonly id: 'unavailable' | 'write-latency' | 'violations' | 'expectations';
  /** Such as `Time in outages`. */
  readonly title: string;
  /** With `runs`, the value of a run is 1 if it failed and 0 if it did not. */
  readonly unit: 'ms' | 'runs';
}

/** The runs of one setting. */
export interface WhatIfRow {
  /** `baseline`, `custom`, `fix`, or the name of a usual change, such as `pre-vote`. */
  readonly name: string;
  /** Such as `Five members`. */
  readonly title: string;
  /** Such as `two more`. */
  readonly detail: string;
  /** The total time in outages, whichever measure is compared. Null if no run measured it. */
  readonly unavailableMs: { readonly p50: number | null; readonly p90: number | null };
  /** The compared value of each run. */
  readonly values: readonly number[];
  /** The median of `values` or, for the unit `runs`, their mean. */
  readonly value: number;
  /** Set if runs did not sustain their load, so that their write latency is only a lower bound. */
  readonly isLowerBound?: true | undefined;
  /** `value` for display, such as `10.0 s` or `3 of 40`. */
  readonly valueText: string;
  /** The seed of the median run or, for an unsafe change, of a run that broke a rule. */
  readonly typicalSeed: number;
}

/** The start of the note that says why a change must not be applied. */
export const NOT_RECOMMENDED = 'Not recommended.';

export interface WhatIfChange extends WhatIfRow {
  readonly verdict: WhatIfVerdict;
  /** Such as `Helps` or `No difference`. */
  readonly verdictText: string;
  /** What the median does not show, such as `Prevents the election`. */
  readonly effects: readonly string[];
  /** What the change costs. Null unless it helps. */
  readonly price: string | null;
  /** Sentences that qualify the verdict, such as what was assumed, or why the change is not recommended. */
  readonly notes: readonly string[];
  /** False if the change must not be recommended: the planner rejects it, or its benefit depends on a guess. */
  readonly isWithinLimits: boolean;
  /** The text that applies the change. Null unless the change can be recommended and the system has flags for it. */
  readonly flags: string | null;
}

/** The cluster of the model as it was. */
export interface WhatIfSettings {
  readonly nodes: number;
  readonly protocol: string;
  readonly profile: string;
  readonly electionTimeoutMs: { readonly min: number; readonly max: number };
  readonly heartbeatMs: number;
  /** Null if the protocol has no such option. */
  readonly preVote: boolean | null;
  readonly checkQuorum: boolean | null;
}

export interface WhatIfResult {
  /** The number of the incident, or null if the model is the whole run. */
  readonly incident: number | null;
  /** The name of the famous incident whose fix was tried, such as `incidents/cloudflare-2020`. */
  readonly famous: string | null;
  /** True if the user's own change was tried in place of the usual ones. */
  readonly isCustom: boolean;
  /** The number of incidents in the run. Set only if the answer leaves some of them out. */
  readonly incidentCount?: number | undefined;
  /** The answer, without a full stop. */
  readonly headline: string;
  /** The sentences below the headline: what happened, and how well the model matches it. */
  readonly summary: readonly string[];
  /** The name of the change in the headline, or null if nothing is recommended. */
  readonly recommended: string | null;
  readonly measure: WhatIfMeasure;
  /** The value of the measure in the input. Null if it is unknown, or is no duration. */
  readonly observed: { readonly ms: number; readonly isLowerBound: boolean } | null;
  /** Whether the model matches the input. Null if the input has nothing to compare it with. */
  readonly modelAgrees: boolean | null;
  readonly baseline: WhatIfRow;
  /** From the best to the worst. */
  readonly changes: readonly WhatIfChange[];
  /** The changes without a verdict. `reason` is a sentence. */
  readonly skipped: readonly { readonly name: string; readonly title: string; readonly reason: string }[];
  readonly engine: 'simulation' | 'process';
  /** The number of runs of each setting. */
  readonly trials: number;
  /** Such as `40 simulated runs each`. */
  readonly method: string;
  /** Sentences about what the model does, what it assumes and how accurate it is. */
  readonly assumptions: readonly string[];
  readonly settings: WhatIfSettings;
  /** What server logs show of the model's inputs. Null for a run or a scenario. */
  readonly inputs: ModelInputs | null;
  /** Present if the lab needs the user's timers, or was given them. */
  readonly timers?: { readonly form: 'durations' | 'multiplier'; readonly given: string | null } | undefined;
  /** Set for a saved answer that [other code](experiments.md#results-from-other-code) computed. */
  readonly corrections?: Corrections;
  /** The names that the sentences use for the nodes. */
  readonly members: readonly string[];
}

export interface WhatIfProgress {
  readonly done: number;
  readonly wanted: number;
}
