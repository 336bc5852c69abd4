/** Types for the grade of an exercise attempt. */
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';

export type ObjectiveVerdict = 'met' | 'not-yet' | 'failed';

export interface GradedObjective {
  readonly id: string;
  readonly text: string;
  readonly verdict: ObjectiveVerdict;
  readonly reason: string;
  /** The event that decided the verdict, and its time. */
  readonly event: EventId | null;
  readonly atNs: Nanoseconds | null;
}

export interface GradedQuestion {
  readonly id: string;
  /**
   * The student's first answer, as the position of the choice starting at 1. Null if the question is
   * unanswered.
   */
  readonly answer: number | null;
  /** The number of answers given. */
  readonly answers: number;
  /** True if the question is waiting for an answer. */
  readonly isOpen: boolean;
  /**
   * The position of the correct choice, starting at 1. Null until it is known and may be shown to the
   * student.
   */
  readonly truth: number | null;
  readonly right: boolean | null;
}

/** The student's answers to the final question. */
export interface GradedQuiz {
  /** The choices in the order in which they were tried, as positions in the exercise file starting at 1. */
  readonly answers: readonly number[];
  /** True if the last answer is correct. */
  readonly isCorrect: boolean;
}

/** Details of the current step that the lesson panel shows. They are not part of the grade. */
export interface StepGuidance {
  /** The fixed period that the student has to wait for, while it is running. */
  readonly wait: { readonly totalMs: number; readonly endNs: Nanoseconds } | null;
  /** True if the objective's `reason` reports a mistake, such as a wrong pick. */
  readonly isSetback: boolean;
  /** The node of the faulty event, once the feedback on a wrong pick has named it. */
  readonly suspect: string | null;
}

/** The result of clicking an exercise button. */
export interface ExerciseButtonResult {
  /** The value that was read, or a short status such as "ok". */
  readonly text: string;
  readonly atNs: Nanoseconds;
}

/** The help that the student used. */
export interface HelpUsage {
  readonly hints: number;
  /** The total time that the student spent waiting for a teacher. */
  readonly stuckMs: number;
  readonly isStuck: boolean;
}

export interface AttemptGrade {
  readonly exercise: string;
  /**
   * The position of the selected planted bug in the exercise's list, starting at 1. Null if the exercise has
   * no planted bugs or is still being set up.
   */
  readonly drawn: number | null;
  readonly solved: boolean;
  /**
   * The name of the script that ran in place of a student, such as the solution. Null for a student's own
   * attempt.
   */
  readonly played: string | null;
  /** The time at which the student took control. Null during setup. */
  readonly beganNs: Nanoseconds | null;
  /** The time from the end of setup until all required objectives were met. Null until then. */
  readonly tookMs: number | null;
  readonly objectives: readonly GradedObjective[];
  /** Optional objectives for students who finish early. */
  readonly bonus: readonly GradedObjective[];
  readonly questions: readonly GradedQuestion[];
  /** Null if the exercise has no final question. */
  readonly quiz: GradedQuiz | null;
  /** True if the first answer to the final question was correct, and no earlier run had a wrong one. */
  readonly understood: boolean;
  /** The number of events that were submitted in a find-the-bug exercise. */
  readonly picks: number;
  readonly help: HelpUsage;
}

/** A graded attempt and the id of its run. */
export interface GradedRun extends AttemptGrade {
  readonly runId: string;
}
