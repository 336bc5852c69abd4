/** The scenario that reproduces a diagnosed incident, as the window shows it and `diagnose --scenario` writes it. */
import type { NodeId } from '../../consensus/replica.ts';

export interface ReproducedSettings {
  readonly electionTimeoutMs: { readonly min: number; readonly max: number };
  readonly heartbeatMs: number;
  readonly preVote: boolean;
}

/**
 * One input of a model. `known`: the logs or the user state it. `bounded`: the logs put it between `min` and `max`.
 * `assumed`: it is a default, and `min` and `max` are only the usual range.
 */
export interface ModelInput<Value = number> {
  readonly certainty: 'known' | 'bounded' | 'assumed';
  /** What the model uses. */
  readonly value: Value;
  readonly min: Value;
  readonly max: Value;
}

export interface ModelInputs {
  /** The number of nodes. */
  readonly size: ModelInput;
  /** The lower end of the random election timeout. */
  readonly electionTimeoutMs: ModelInput;
  /** Its `value`, `min` and `max` are booleans. */
  readonly preVote: ModelInput<boolean>;
  /** How long each fault lasted, before the model shortens it. Null means that it did not end. */
  readonly faultsMs: readonly (ModelInput<number | null> & { readonly server: NodeId })[];
}

/** How far the logs support a model, beyond its inputs. */
export interface ModelEvidence {
  /** The scenario with all lower bounds and with all upper bounds, unless that is the same scenario. */
  readonly bounds: readonly { readonly name: 'lower' | 'upper'; readonly text: string }[];
  /** The assumptions that the reader needs in order to understand the numbers. */
  readonly caveats: readonly string[];
  /** True if the length of the outage timed a fault, so that it cannot confirm the model. */
  readonly isFitted: boolean;
  /** True if the outage continued beyond the logs. */
  readonly isOpenEnded: boolean;
  /** An election timeout that a member logged at its last start, if it is not that of the incident. */
  readonly laterTimeoutMs: number | null;
  /** When the members logged the timers that the model uses, relative to the incident. */
  readonly timersLogged: 'before' | 'after' | 'never';
  /** True if the logs do not show the leader, and the model chose a member without a fault. */
  readonly isLeaderAssumed: boolean;
}

export interface ReproducingScenario {
  /** The scenario file, in YAML. */
  readonly text: string;
  /** Which node of the scenario stands for which node of the logs. `server` is null if the logs do not name it. */
  readonly nodes: readonly { readonly node: NodeId; readonly server: NodeId | null }[];
  readonly settings: ReproducedSettings;
  readonly inputs: ModelInputs;
  /** Sentences about what the scenario does: its nodes, the settings that the logs show, and its faults. */
  readonly model: readonly string[];
  /** Sentences about what the logs do not show, and what the scenario uses instead. */
  readonly assumptions: readonly string[];
}

/** A scenario for the incident with this number, or a sentence that says why there is none. */
export type Reproduction = { readonly incident: number } & (
  | ReproducingScenario
  | { readonly reason: string }
);
