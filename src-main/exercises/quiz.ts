/** The final questions of an exercise, which apply its idea to a new situation. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { AttemptGrade } from './model/graded.ts';
import { isRightAtFirst, QUIZ_ID, toFinalFields } from './model/understanding.ts';

export const ONE_RIGHT_CHOICE = 'exactly one choice must have "right: true"';

const line = z.string().trim().min(1).max(400);

const NUMBER_WORDS = 'none|zero|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|all';
/** A number with a few words around it: `3`, `Two`, `150 ms`, `About one range in nine`, `None of them`. */
const QUANTITY = new RegExp(
  String.raw`^(?:(?:about|only|exactly|at least|at most|more than|less than|fewer than) )?(?:${NUMBER_WORDS}|-?\d[\d.,]* ?(?:%|[µm]?s)?)(?: [\p{L}\d]+){0,3}\.?$`,
  'iu',
);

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

/** What the `quiz` and the entries of `questions` have in common. */
export interface ChoiceQuestion {
  readonly id: string;
  readonly ask: string;
  readonly final?: boolean | undefined;
  readonly choices: readonly { say: string; right?: boolean | undefined; why?: string | undefined }[];
}

interface QuestionFields {
  readonly questions: readonly ChoiceQuestion[];
  readonly quiz?: z.infer<typeof quizSchema> | undefined;
}

/** Returns the questions that are asked once the exercise is solved, in order. */
export function listFinalQuestions({ questions, quiz }: QuestionFields): ChoiceQuestion[] {
  return [
    ...questions.filter(({ final }) => final),
    ...(quiz === undefined ? [] : [{ ...quiz, id: QUIZ_ID }]),
  ];
}

/** Returns the position of the choice that is marked `right`, starting at 1, or 0 if none is. */
export function getRightChoice({ choices }: Pick<ChoiceQuestion, 'choices'>): number {
  return choices.findIndex(({ right }) => right) + 1;
}

/**
 * Returns the choices in the order in which one student sees them. If all are numbers, that is the order of the file.
 *
 * @param key Identifies the seat and the question. The same key always gives the same order.
 */
export function shuffleChoices<Choice extends { readonly say: string }>(
  choices: readonly Choice[],
  key: string,
): Choice[] {
  if (choices.every(({ say }) => QUANTITY.test(say))) return [...choices];
  return choices
    .map((choice, at) => ({ choice, rank: createHash('sha256').update(`${key}/${at}`).digest('hex') }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ choice }) => choice);
}

/** Collects the answers to the final questions. Each one is repeated until it is answered correctly. */
export class QuizTracker {
  readonly #asked: readonly (ChoiceQuestion & { readonly answers: number[] })[];
  #wasMissedBefore = false;

  constructor(exercise: QuestionFields) {
    this.#asked = listFinalQuestions(exercise).map((question) => ({ ...question, answers: [] }));
  }

  /** Processes a recorded `answer` command. Repeating a choice, as in a double click, is not a new attempt. */
  answer({ question, choice, missedBefore }: Readonly<Record<string, unknown>>): void {
    const asked = this.#asked.find(({ id }) => id === question);
    if (typeof choice !== 'number' || asked?.choices[choice - 1] === undefined) return;
    if (asked.answers.includes(getRightChoice(asked)) || asked.answers.includes(choice)) return;
    asked.answers.push(choice);
    if (missedBefore === true) this.#wasMissedBefore = true;
  }

  get graded(): Pick<AttemptGrade, 'finals' | 'quiz' | 'understood'> {
    const all = this.#asked.map((asked) => ({
      id: asked.id,
      answers: [...asked.answers],
      isCorrect: asked.answers.includes(getRightChoice(asked)),
    }));
    return {
      ...toFinalFields(all),
      understood: all.length > 0 && all.every(isRightAtFirst) && !this.#wasMissedBefore,
    };
  }
}
