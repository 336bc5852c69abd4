/** The final question of an exercise, which applies its idea to a new situation. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { GradedQuiz } from './model/graded.ts';

/** The question id under which answers to the final question are recorded. */
export const QUIZ_ID = 'quiz';

export const ONE_RIGHT_CHOICE = 'exactly one choice must have "right: true"';

const line = z.string().trim().min(1).max(400);

export const quizSchema = z.strictObject({
  ask: line,
  choices: z
    .array(
      z.strictObject({
        say: line,
        right: z.boolean('expected true or false').default(false),
        /** Explains why the choice is right or wrong. It is shown once the student has chosen it. */
        why: line,
      }),
    )
    .min(2)
    .max(6)
    .refine((choices) => choices.filter(({ right }) => right).length === 1, {
      error: ONE_RIGHT_CHOICE,
    }),
});
type Quiz = z.infer<typeof quizSchema>;

/** Returns the position of the correct choice in the file, starting at 1. */
export function getRightChoice({ choices }: Quiz): number {
  return choices.findIndex(({ right }) => right) + 1;
}

/**
 * Returns the choices in the order in which one student sees them.
 *
 * @param key Identifies the seat and the question. The same key always gives the same order.
 */
export function shuffleChoices<Choice>(choices: readonly Choice[], key: string): Choice[] {
  return choices
    .map((choice, at) => ({ choice, rank: createHash('sha256').update(`${key}/${at}`).digest('hex') }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ choice }) => choice);
}

/** Collects the answers to the final question, which is repeated until it is answered correctly. */
export class QuizTracker {
  readonly #quiz: Quiz | undefined;
  readonly #answers: number[] = [];
  #wasMissedBefore = false;

  constructor(quiz: Quiz | undefined) {
    this.#quiz = quiz;
  }

  /** Processes a recorded `answer` command. Repeating a choice, as in a double click, is not a new attempt. */
  answer({ question, choice, missedBefore }: Readonly<Record<string, unknown>>): void {
    if (question !== QUIZ_ID || typeof choice !== 'number') return;
    if (this.#quiz?.choices[choice - 1] === undefined) return;
    if (this.graded?.isCorrect === true || this.#answers.includes(choice)) return;
    this.#answers.push(choice);
    if (missedBefore === true) this.#wasMissedBefore = true;
  }

  get graded(): GradedQuiz | null {
    if (this.#quiz === undefined) return null;
    return { answers: [...this.#answers], isCorrect: this.#answers.includes(getRightChoice(this.#quiz)) };
  }

  get isUnderstood(): boolean {
    return this.graded?.isCorrect === true && this.#answers.length === 1 && !this.#wasMissedBefore;
  }
}
