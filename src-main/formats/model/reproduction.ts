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
  readonly size: ModelInput;
  /** The lower end of the random election timeout. */
  readonly electionTimeoutMs: ModelInput;
  readonly preVote: ModelInput<boolean>;
  /** How long each fault lasted, before the model shortens it. Null means that it did not end. */
  readonly faultsMs: readonly (ModelInput<number | null> & { readonly server: NodeId })[];
}

export interface ReproducingScenario {
  /** The scenario file, in YAML. */
  readonly text: string;
  /** Which node of the scenario stands for which server. `server` is null if the logs do not name it. */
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
