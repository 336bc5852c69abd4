/** The exercise types that the API sends to the UI. */
import type {
  AttemptGrade,
  ExerciseButtonResult,
  FinalAnswers,
  GradedQuestion,
  StepGuidance,
} from '../exercises/model/graded.ts';
import type { StepChanges } from '../exercises/model/step-changes.ts';
import type { Understanding } from '../exercises/model/understanding.ts';
import type { MethodParams } from './schemas.ts';

export interface ExerciseSummary {
  name: string;
  title: string;
  group: string;
  minutes: number;
  /** The id of the protocol that the exercise's cluster runs. */
  protocol: string;
  /** What the student will do, without spoilers. Null if the file has no summary. */
  summary: string | null;
  /** The idea that the exercise teaches, in one sentence. It is a spoiler for the exercise's questions. */
  goal: string;
  /** True if a student has solved the exercise on this machine. */
  solved: boolean;
  /** The outcome of the student's first answers to the final questions. Null if there are none. */
  understanding: Understanding | null;
}

/** An exercise in the list of a course. */
export interface ListedExercise extends ExerciseSummary {
  /** The reason why the exercise cannot run on this machine, or null if it can. */
  unavailable: string | null;
  /** The student's runs that solved the exercise, oldest first. */
  solvedRuns: string[];
}

/** One of the user's own exercise files. */
export interface ListedUserExercise {
  /** The file's name for the editor and for packs. The exercise's own `name` also identifies the revision. */
  name: string;
  /** Null if the file is invalid. */
  exercise: ListedExercise | null;
  problem: string | null;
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
  exercises: ListedExercise[];
  mine: ListedUserExercise[];
  /** The built-in exercises, also while a pack is open. */
  builtIn: Pick<ExerciseSummary, 'name' | 'title' | 'group' | 'minutes'>[];
  /** An anonymous code that identifies the student. */
  seat: string;
  /** The student's name, or an empty string if none was entered. */
  name: string;
}

/** An action of the student that is recorded in the trace. */
export type StudentActionRecord = MethodParams<'noteInExercise'>['note'];

/** A multiple-choice question, with its choices in the order for this student's seat. */
export interface ShownQuestion {
  readonly id: string;
  ask: string;
  /** `number` is the choice's position in the file, starting at 1. `why` is null until it may be shown. */
  choices: { number: number; say: string; why: string | null }[];
}

/** A question before or between the steps, with the student's answers. */
export interface StepQuestion extends ShownQuestion, GradedQuestion {
  /** True if the question takes one answer, and false if it is repeated until the answer is correct. */
  isPrediction: boolean;
  /** True if the question is asked on the page of the bonus task. */
  isBonus: boolean;
  /** The number of steps that come before the question. */
  stepsBefore: number;
  /** The number of steps finished since the outcome was shown. Null while it must not be shown. */
  stepsSinceOutcome: number | null;
}

export interface FinalQuestion extends ShownQuestion, FinalAnswers {
  /** True if the student first answered this question in another run. Only a live run then accepts answers. */
  isPractice: boolean;
}

export interface ShownHint {
  text: string;
  isRead: boolean;
  /** Records that the student has read the hint. */
  note: Extract<StudentActionRecord, { kind: 'hint' }>;
}

/** An exercise and the progress of an attempt, as shown in the exercise panel. */
export interface ExerciseAttempt extends ExerciseSummary {
  /** The questions that the student has reached, in the order in which they are asked. */
  questions: StepQuestion[];
  /** Empty until the exercise is solved, and always empty in a demonstration. */
  finalQuestions: FinalQuestion[];
  /** The actions that the exercise allows. */
  tools: string[];
  /** True if held messages must be delivered one at a time. */
  oneAtATime: boolean;
  guidance: StepGuidance;
  /** The time up to which a live attempt has been graded. Null for a saved run. */
  gradedToNs: number | null;
  /** True if the exercise is about the nodes' logs, so they should be shown. */
  logs: boolean;
  /** The key whose value each node shows, or null. */
  showKey: string | null;
  /** True if the student must select a trace event as the answer. */
  asksForEvent: boolean;
  /**
   * The exercise's buttons, which run commands that the student would otherwise have to type.
   */
  offers: {
    name: string;
    label: string;
    isNow: boolean;
    /** The result of the last click on this button. */
    answer: ExerciseButtonResult | null;
  }[];
  /** The hints of the current step, followed by those of the whole exercise. */
  hints: ShownHint[];
  /** The explanation to show once the exercise is solved. */
  explain: string;
  source: string;
  graded: AttemptGrade;
  /** The time since the student took control of the cluster. */
  sinceMs: number;
}

export type { StepChanges };
export type StepChange =
  | { add: string; command?: string | undefined; replacesLast?: boolean | undefined }
  /** `remove` is the id of the step's objective. */
  | { remove: string };

/** The result of `quorum-lab exercise check`. `passed` is a phrase such as `solved in 20 of 20 runs`. */
export type ExerciseCheck = { passed: string } | { problems: string[] };

/** What the editor shows about an exercise besides its words. */
export interface ExerciseOutline {
  /** For each step, the words that follow “Done when”. */
  completions: string[];
  stepChanges: StepChanges;
  /** How a draft differed from the run that it was made from. */
  draftNotes: string[];
  /** The hash that results refer to. */
  revision: string;
  /** False if a check starts real processes. */
  isSimulated: boolean;
}
