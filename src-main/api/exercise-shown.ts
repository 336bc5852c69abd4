/** Exercises as the window shows them. */
import type { Graded, OfferAnswer } from '../exercises/model/graded.ts';
import type { Note } from '../trace/model/commands.ts';

export interface ExerciseSummary {
  name: string;
  title: string;
  group: string;
  minutes: number;
  /** The idea that it teaches, in a sentence. It tells the answers. */
  goal: string;
  /** By somebody on this machine. */
  solved: boolean;
}

/** The exercises that are offered, and whose results these are. */
export interface CourseShown {
  title: string;
  /** The lab's own, and not a pack that was handed out. */
  isOwn: boolean;
  minutes: number | null;
  /** So long after its beginning the lab may show an exercise. */
  showAfterMs: number;
  /** Why the pack that was in use cannot be read any more. */
  problem: string | null;
  exercises: ExerciseSummary[];
  /** A code instead of a name. */
  seat: string;
  /** Empty unless somebody typed one. */
  name: string;
}

/** Put on record by the person who does an exercise. */
export type ExerciseNote =
  | Extract<Note, { kind: 'answer' | 'hint' | 'stuck' }>
  | { kind: 'point'; event: string };

/** An exercise as its panel shows it, and how far the attempt has come. */
export interface ExerciseAttempt extends ExerciseSummary {
  /** Asked while `graded` says that it waits for an answer. */
  question: { id: string; ask: string; choices: string[] } | null;
  /** The logs are what there is to see. */
  logs: boolean;
  /** An event is to be pointed at. */
  asksForEvent: boolean;
  /** Buttons for what would have to be typed; some are for the bonus alone. */
  offers: {
    name: string;
    label: string;
    isBonus: boolean;
    isNow: boolean;
    /** The answer to the last press. */
    answer: OfferAnswer | null;
  }[];
  /** Where to look; what to do; which clicks. */
  hints: string[];
  /** For who has solved it. */
  explain: string;
  source: string;
  graded: Graded;
  /** How long ago the cluster was handed over. */
  sinceMs: number;
}
