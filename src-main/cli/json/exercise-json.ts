/** The JSON output of `quorum-lab exercise`. */
import type { GradedRun } from '../../exercises/model/graded.ts';
import type { AnswerTally } from '../../exercises/model/results.ts';
import type { ExerciseVerification } from '../../exercises/verify-exercise.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';

export interface ExerciseListJson {
  readonly exercises: readonly {
    readonly id: string;
    readonly title: string;
    readonly goal: string;
    /** The chapter of the course. */
    readonly group: string;
    readonly order: number;
    readonly minutes: number;
    readonly nodes: number;
    readonly engines: readonly ScenarioEngine[];
    /** False if the exercise cannot run on this machine. `reason` then says why. */
    readonly available: boolean;
    readonly reason: string | null;
  }[];
}

export interface GradesJson {
  /** The attempts, each with the `seat` and `name` of its student. */
  readonly results: readonly (GradedRun & { readonly seat: string; readonly name: string })[];
  /** Each question, with the `count` of each choice. */
  readonly answers: readonly AnswerTally[];
  /** The traces whose missing events could change their grade either way. */
  readonly ungraded?: readonly UngradedTrace[];
}

export interface UngradedTrace {
  readonly file: string;
  readonly isMissingEvents: true;
}

export interface ExerciseChecksJson {
  readonly exercises: readonly ExerciseVerification[];
  /** The exercises that cannot run on this machine. */
  readonly skipped: readonly { readonly id: string; readonly reason: string }[];
}

export interface NewExerciseJson {
  /** The file that was written. */
  readonly file: string;
  /** The number of objectives. */
  readonly objectives: number;
  /** How the draft differs from the run. */
  readonly notes: readonly string[];
}
