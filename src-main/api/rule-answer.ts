/** The answer of the search for a run in which changed rules cause harm. */
import type { HarmKind } from '../checks/model/harms.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { EndState } from './end-state.ts';

/** How many runs of each kind the search has tried. */
export interface TriedRuns {
  /** Short runs in which the search chooses the order of all messages. */
  readonly walks: number;
  readonly scenarios: number;
  /** Random fault schedules. */
  readonly schedules: number;
}

/** What one candidate, leader or proposer does in a row. */
export interface HarmStep {
  readonly title: string;
  readonly text: string;
  /** The sentence of `text` that says where the two rules first decide differently. Only one step has it. */
  readonly difference?: string;
  /** The time of the step's last decision, in the simulation with seed 1. */
  readonly endNs: Nanoseconds;
  readonly nodes: readonly string[];
}

/** A scenario or a schedule, as the text of a file. */
export interface RunFile {
  readonly format: 'scenario' | 'schedule';
  readonly text: string;
}

/** The same steps, run with the changed rules or with the standard ones. */
export interface HarmRun {
  readonly file: RunFile;
  /** Empty if a timeout prevents progress, because that has no short run. */
  readonly steps: readonly HarmStep[];
  /** How the run ends, in one sentence. */
  readonly outcome: string;
  /** What each node holds at the end. Only the window asks for it. */
  readonly end?: EndState;
}

export interface Harm {
  readonly kind: HarmKind;
  /** The harm in one sentence, without a full stop. */
  readonly headline: string;
  /** What the run needs, such as "It takes three nodes and twelve messages." */
  readonly needs: string;
  readonly nodes: number;
  /** The messages that were delivered up to the harm. */
  readonly messages: number;
  /** The index or slot that has two values, if that is the harm. */
  readonly index?: number | undefined;
  readonly changed: HarmRun;
  readonly standard: HarmRun;
}

export interface RuleAnswer {
  readonly harm: Harm | null;
  /** A harm that needs a membership change, which a rule about quorum sizes or commits is not expected to survive. */
  readonly membershipHarm: Harm | null;
  readonly tried: TriedRuns;
  /** Other sentences about rules for which no harm was found. */
  readonly remarks: readonly string[];
}

export interface RuleSearchProgress {
  readonly tried: TriedRuns;
  /** From 0 to 1. The search ends earlier if it finds a harm. */
  readonly share: number;
}
