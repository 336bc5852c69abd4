/** The exercise types that the API sends to the UI. */
import type { AttemptGrade, ExerciseButtonResult } from '../exercises/model/graded.ts';
import type { RunAnnotation } from '../trace/model/commands.ts';

export interface ExerciseSummary {
  name: string;
  title: string;
  group: string;
  minutes: number;
  /** The idea that the exercise teaches, in one sentence. It is a spoiler for the exercise's questions. */
  goal: string;
  /** True if a student has solved the exercise on this machine. */
  solved: boolean;
}

/** The available exercises, and the student whose results are shown. */
export interface CourseSummary {
  title: string;
  /** True for the built-in course, and false for an exercise pack. */
  isOwn: boolean;
  minutes: number | null;
  /** How long the student must work on an exercise before they can ask to see the solution. */
  showAfterMs: number;
  /** The reason why the previously opened exercise pack can no longer be read, or null. */
  problem: string | null;
  exercises: ExerciseSummary[];
  /** An anonymous code that identifies the student. */
  seat: string;
  /** The student's name, or an empty string if none was entered. */
  name: string;
}

/** An action of the student that is recorded in the trace. */
export type StudentActionRecord =
  | Extract<RunAnnotation, { kind: 'answer' | 'hint' | 'stuck' }>
  | { kind: 'point'; event: string };

/** An exercise and the progress of an attempt, as shown in the exercise panel. */
export interface ExerciseAttempt extends ExerciseSummary {
  /** The question that the student must answer next, or null if none is pending. */
  question: { id: string; ask: string; choices: string[] } | null;
  /** True if the exercise is about the nodes' logs, so they should be shown. */
  logs: boolean;
  /** True if the student must select a trace event as the answer. */
  asksForEvent: boolean;
  /**
   * The exercise's buttons, which run commands that the student would otherwise have to type. Some are only
   * for the bonus task.
   */
  offers: {
    name: string;
    label: string;
    isBonus: boolean;
    isNow: boolean;
    /** The result of the last click on this button. */
    answer: ExerciseButtonResult | null;
  }[];
  /** Increasingly specific hints: where to look, what to do, and what to click. */
  hints: string[];
  /** The explanation to show once the exercise is solved. */
  explain: string;
  source: string;
  graded: AttemptGrade;
  /** The time since the student took control of the cluster. */
  sinceMs: number;
}
