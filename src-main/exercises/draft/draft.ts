/** An exercise draft as data. It can be sent to another process as JSON. */
import type { ExerciseAction } from '../checkpoints.ts';

export type DraftActionKind =
  | Exclude<ExerciseAction, 'release' | 'workload' | 'replace' | 'force-new-cluster' | 'lying-disk'>
  /** Ends the partition, unlike `heal` without restarting or resuming any node. */
  | 'reconnect'
  /** A client operation, which the student starts with a button. */
  | 'call';

export const ROLES = ['leader', 'healthy-follower', 'healthy-node'] as const;
export type Role = (typeof ROLES)[number];

/** A node that the student chooses by role, or one that is already known. `name` is its alias or its id. */
export type DraftNode = { readonly name: string } & ({ readonly role: Role } | { readonly words: string });

export interface DraftEffect {
  readonly condition: string;
  /** Set if the condition must stay true (`when`) or false (`none`) for a while. */
  readonly lasts?: 'when' | 'none';
  /** A condition that must hold from the action until the last effect, or else the objective starts over. */
  readonly guard?: string | undefined;
  /** A clause for the objective's text. Absent if the effect only confirms the action. */
  readonly words?: string;
}

export interface DraftObjective {
  readonly kind: DraftActionKind;
  /** The number in the objective's id and aliases. It stays the same if an earlier objective is removed. */
  readonly number: number;
  /** The minority sides of a partition. Any other action has one side with its node, or none. */
  readonly sides: readonly (readonly DraftNode[])[];
  readonly effects: readonly DraftEffect[];
  /** The id that the solution gives to the node that it adds or promotes. The student's may have another. */
  readonly addedId?: string | undefined;
  /** True for a partition that takes the place of an active one. */
  readonly isReplacement?: boolean | undefined;
  /** The button of a `call`, and the words in which the objective asks for it. */
  readonly offer?: { readonly label: string; readonly do: object; readonly words?: string } | undefined;
  /** The action in the run, such as `Kill n3 at 4.2 s`. */
  readonly origin: string;
  /** What a rehearsal changed in this objective. */
  readonly notes?: readonly string[];
}

export interface Draft {
  readonly title: string;
  /** With `logs`, the nodes differ from each other, so the draft names them by id and not by role. */
  readonly cluster: { readonly nodes: number; readonly logs?: object; readonly options?: object };
  readonly workload: object | undefined;
  /** The longest election timeout. */
  readonly timeoutMs: number;
  readonly objectives: readonly DraftObjective[];
  /** How the draft differs from the run. */
  readonly notes: readonly string[];
}

/** Returns the id of an objective, which is also the name of its button. */
export function getObjectiveId({ kind, number }: Pick<DraftObjective, 'kind' | 'number'>): string {
  return `${kind}-${number}`;
}

/** Returns the number for an objective that is appended. */
export function getNextNumber({ objectives }: Draft): number {
  return Math.max(0, ...objectives.map(({ number }) => number)) + 1;
}

/** Thrown if a run or scenario cannot become an exercise. */
export class DraftError extends Error {
  constructor(reason: string) {
    super(`Cannot make an exercise, because ${reason}`);
  }
}
