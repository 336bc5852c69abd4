/** Tracks an exercise's questions: the student's answers and the correct choices. */
import type { WaitStartPosition } from '../scenarios/performing/conditions.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { AttemptState } from './attempt.ts';
import type { Exercise } from './exercise-fields.ts';
import type { GradedQuestion } from './model/graded.ts';

type Question = Exercise['questions'][number];
type Choice = Question['choices'][number];

export class QuestionTracker {
  readonly #asked: readonly Question[];
  /** The answers given to each question, in order. */
  readonly #answers = new Map<string, number[]>();
  readonly #truths = new Map<string, number>();
  /** The time since which each choice's condition has held continuously. */
  readonly #heldNs = new Map<Choice, Nanoseconds>();
  readonly #isMet: (objective: string) => boolean;

  /** @param isMet Reports whether an objective is met, which can unlock a question. */
  constructor({ questions }: Pick<Exercise, 'questions'>, isMet: (objective: string) => boolean) {
    this.#asked = questions;
    this.#isMet = isMet;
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

  look(attempt: AttemptState, since: WaitStartPosition, atNs: Nanoseconds): void {
    for (const { id, choices } of this.#asked) {
      if (this.#truths.has(id)) continue;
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
      const { id, after } = question;
      const answers = this.#answersTo(question);
      // Only the first answer is graded.
      const [answer = null] = answers;
      const isOpen = this.#isOpen(question);
      const truth = this.#truths.get(id) ?? null;
      return {
        id,
        answer,
        answers: answers.length,
        isOpen,
        // Hide the correct choice while the student still has to find it.
        truth: after !== undefined && !this.#isFound(question) ? null : truth,
        right: answer === null || truth === null ? null : answer === truth,
      };
    });
  }

  /**
   * True if the question currently accepts an answer. A question asked at the start of the exercise accepts
   * only one answer. A question that is unlocked by an objective (its `after` field) accepts answers until
   * one is correct.
   */
  #isOpen(question: Question): boolean {
    if (question.after === undefined) return this.#answersTo(question).length === 0;
    return this.#isMet(question.after) && !this.#isFound(question);
  }

  #isFound(question: Question): boolean {
    return this.#answersTo(question).some((choice) => choice === this.#truths.get(question.id));
  }

  #answersTo({ id }: Question): readonly number[] {
    return this.#answers.get(id) ?? [];
  }
}
