/** Tracks the questions before and between the steps: the student's answers and the correct choices. */
import type { WaitStartPosition } from '../scenarios/performing/conditions.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { AttemptState } from './attempt.ts';
import type { Exercise, Question } from './exercise-fields.ts';
import type { GradedQuestion } from './model/graded.ts';
import { getRightChoice } from './quiz.ts';

type Choice = Question['choices'][number];

/** A question with its place among the steps. Both numbers count the objectives that must be met. */
export interface PlacedQuestion extends Question {
  readonly askedAt: number;
  /** From here on, a student who has answered may see the outcome. */
  readonly revealedAt: number;
}

/** Returns all questions but the final ones, in the order in which they are asked. */
export function placeQuestions({
  questions,
  objectives,
}: Pick<Exercise, 'questions' | 'objectives'>): PlacedQuestion[] {
  const place = ({ before, after }: Question) => {
    const step = objectives.findIndex(({ id }) => id === (before ?? after));
    if (step < 0) return { askedAt: 0, revealedAt: objectives.filter(({ bonus }) => !bonus).length };
    return { askedAt: before === undefined ? step + 1 : step, revealedAt: step + 1 };
  };
  return questions
    .filter(({ final }) => final !== true)
    .map((question) => ({ ...question, ...place(question) }))
    .sort((a, b) => a.askedAt - b.askedAt);
}

export class QuestionTracker {
  readonly #asked: readonly PlacedQuestion[];
  /** The answers given to each question, in order. */
  readonly #answers = new Map<string, number[]>();
  readonly #truths = new Map<string, number>();
  /** The time since which each choice's condition has held continuously. */
  readonly #heldNs = new Map<Choice, Nanoseconds>();
  /** For a prediction before a later step, the position at which that step began. */
  readonly #stepStarts = new Map<string, WaitStartPosition>();
  readonly #countMet: () => number;

  /** @param countMet Returns the number of objectives that are met, which unlocks questions. */
  constructor(exercise: Pick<Exercise, 'questions' | 'objectives'>, countMet: () => number) {
    this.#asked = placeQuestions(exercise);
    this.#countMet = countMet;
    for (const question of this.#asked)
      if (getRightChoice(question) > 0) this.#truths.set(question.id, getRightChoice(question));
  }

  /**
   * Records an answer. For a question that repeats until it is answered correctly, returns whether the answer
   * is correct. Otherwise returns undefined.
   */
  answer(question: unknown, choice: unknown): boolean | undefined {
    const asked = this.#asked.find(({ id }) => id === question);
    if (asked === undefined || typeof choice !== 'number' || asked.choices[choice - 1] === undefined)
      return undefined;
    if (!this.#isOpen(asked)) return undefined;
    this.#answers.set(asked.id, [...this.#answersTo(asked), choice]);
    return asked.after === undefined ? undefined : choice === this.#truths.get(asked.id);
  }

  look(attempt: AttemptState, handedOver: WaitStartPosition, atNs: Nanoseconds): void {
    for (const { id, choices, before, askedAt } of this.#asked) {
      if (this.#truths.has(id)) continue;
      if (before !== undefined && this.#countMet() < askedAt) {
        this.#stepStarts.set(id, attempt.now);
        continue;
      }
      const since = this.#stepStarts.get(id) ?? handedOver;
      for (const choice of choices) {
        const { when, while: meanwhile } = choice;
        if (when === undefined) continue;
        const isSo =
          attempt.holds(when, since) && (meanwhile === undefined || attempt.holds(meanwhile, since));
        if (!isSo) this.#heldNs.delete(choice);
        else if (!this.#heldNs.has(choice)) this.#heldNs.set(choice, atNs);
      }
    }
    this.passTo(atNs);
  }

  /**
   * Advances the tracker's clock. For each question, the first choice whose condition has held for its
   * required duration becomes the correct answer.
   */
  passTo(atNs: Nanoseconds): void {
    if (this.#heldNs.size === 0) return;
    for (const { id, choices } of this.#asked) {
      if (this.#truths.has(id)) continue;
      let firstNs = Infinity;
      for (const [place, choice] of choices.entries()) {
        const soNs = (this.#heldNs.get(choice) ?? Infinity) + (choice.for ?? 0) * 1e6;
        if (soNs > atNs || soNs >= firstNs) continue;
        firstNs = soNs;
        this.#truths.set(id, place + 1);
      }
    }
  }

  get graded(): GradedQuestion[] {
    return this.#asked.map((question) => {
      const { id, after, revealedAt } = question;
      const answers = this.#answersTo(question);
      // Only the first answer is graded.
      const [answer = null] = answers;
      const isOpen = this.#isOpen(question);
      const latest = answers.slice(1).at(-1);
      // A marked choice is known from the start, but must not give away what the step will show.
      const isSecret = getRightChoice(question) > 0 && (answer === null || this.#countMet() < revealedAt);
      const truth = isSecret ? null : (this.#truths.get(id) ?? null);
      return {
        id,
        answer,
        answers: answers.length,
        ...(latest !== undefined && { latest }),
        isOpen,
        // Hide the correct choice while the student still has to find it.
        truth: after !== undefined && !this.#isFound(question) ? null : truth,
        right: answer === null || truth === null ? null : answer === truth,
      };
    });
  }

  /**
   * True if the question currently accepts an answer. A prediction accepts only one answer, and a question with
   * `after` accepts answers until one is correct.
   */
  #isOpen(question: PlacedQuestion): boolean {
    if (this.#countMet() < question.askedAt) return false;
    return question.after === undefined ? this.#answersTo(question).length === 0 : !this.#isFound(question);
  }

  #isFound(question: Question): boolean {
    return this.#answersTo(question).some((choice) => choice === this.#truths.get(question.id));
  }

  #answersTo({ id }: Question): readonly number[] {
    return this.#answers.get(id) ?? [];
  }
}
