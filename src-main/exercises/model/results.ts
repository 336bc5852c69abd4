/** Types for the results that students submit and for the results table of a class. */
import { z } from 'zod';
import type { DeepReadonly } from '../../text/records.ts';
import { gradedRunSchema } from './graded.ts';

export const submissionSchema = z.object({
  /** The Quorum Lab version that graded the attempts. */
  lab: z.string().max(400),
  /** A random code that identifies the student's computer, so that students do not have to give a name. */
  seat: z.string().regex(/^[A-Z0-9]{1,8}$/, 'expected a code made of capital letters and digits'),
  /** The name or student number that the student entered. */
  name: z.string().max(80),
  attempts: z.array(gradedRunSchema).max(10_000),
});
export type StudentSubmission = DeepReadonly<z.infer<typeof submissionSchema>>;

export interface ObjectiveResult {
  readonly id: string;
  readonly met: boolean;
}

/** A student's first answer to one question. Choices are numbered as in the exercise file, from 1. */
export interface FirstAnswer {
  /** `quiz` is a final question. */
  readonly kind: 'question' | 'quiz';
  /** The question's position among the exercise's questions of this kind, from 0. */
  readonly index: number;
  /** Null, with no `choices`, if the results are from an earlier release and the exercise is unknown. */
  readonly ask: string | null;
  readonly choices: readonly string[];
  readonly choice: number;
  /** Null if no attempt got far enough to show the outcome. */
  readonly isCorrect: boolean | null;
  /** Null if none of the student's attempts revealed it, and no known exercise marks it. */
  readonly correctChoice: number | null;
  readonly runId: string;
}

/** How a class answered one question. */
export interface AnswerTally {
  readonly exercise: string;
  readonly title: string;
  readonly kind: FirstAnswer['kind'];
  readonly ask: string | null;
  readonly answered: number;
  readonly choices: readonly {
    readonly number: number;
    readonly say: string;
    readonly count: number;
    /** Null if this is unknown, or if the correct choice differs between attempts. */
    readonly isCorrect: boolean | null;
  }[];
}

/** The combined result of one student's attempts at one exercise. */
export interface StudentResultRow {
  readonly seat: string;
  /** The name that the student entered. May be empty. */
  readonly name: string;
  readonly exercise: string;
  /** The exercise's title, or its id if the title is unknown. */
  readonly title: string;
  /** The exercise's position in the student's pack, if the results record it. */
  readonly packPosition: number | undefined;
  readonly answers: readonly FirstAnswer[];
  readonly hasQuiz: boolean;
  /** The Quorum Lab version that graded the attempts. */
  readonly version: string;
  readonly solved: boolean;
  /** True if the student's very first answer to every final question was correct. */
  readonly understood: boolean;
  /** The number of answers to final questions, in all runs. */
  readonly attempts: number;
  /** The number of events submitted in a find-the-bug exercise, in all runs. */
  readonly picks: number;
  /** The objectives of the attempt in which the student made the most progress. */
  readonly objectives: readonly ObjectiveResult[];
  /** The bonus objectives of the attempt in which the student made the most progress. */
  readonly bonus: readonly ObjectiveResult[];
  readonly asked: number;
  /** The number of questions answered correctly on the first try. */
  readonly right: number;
  readonly hints: number;
  /** How often the student watched the solution. */
  readonly shown: number;
  readonly resets: number;
  readonly stuckMs: number;
  readonly tookMs: number | null;
  readonly runId: string;
}
