/** Questions of an exercise: what somebody guessed, and what came about. */
import type { Since } from '../scenarios/performing/conditions.ts';
import type { Nanoseconds } from '../trace/model/events.ts';
import type { Attempt } from './attempt.ts';
import type { Exercise } from './exercise.ts';
import type { GradedQuestion } from './model/graded.ts';

type Question = Exercise['questions'][number];
type Choice = Question['choices'][number];

export class Questions {
  readonly #asked: readonly Question[];
  /** In their order. */
  readonly #answers = new Map<string, number[]>();
  readonly #truths = new Map<string, number>();
  /** Since when what a choice says is so without a break. */
  readonly #heldNs = new Map<Choice, Nanoseconds>();
  readonly #isMet: (objective: string) => boolean;

  /** @param isMet of an objective, after which a question may be asked */
  constructor({ questions }: Pick<Exercise, 'questions'>, isMet: (objective: string) => boolean) {
    this.#asked = questions;
    this.#isMet = isMet;
  }

  /** @returns whether it is right, of a question that is asked until the answer is; undefined for anything else */
  answer(question: unknown, choice: unknown): boolean | undefined {
    const asked = this.#asked.find(({ id }) => id === question);
    if (asked === undefined || typeof choice !== 'number' || asked.choices[choice - 1] === undefined)
      return undefined;
    if (!this.#isOpen(asked)) return undefined;
    this.#answers.set(asked.id, [...this.#answersTo(asked), choice]);
    return asked.after === undefined ? undefined : choice === this.#truths.get(asked.id);
  }

  look(attempt: Attempt, since: Since, atNs: Nanoseconds): void {
    for (const { id, choices } of this.#asked) {
      if (this.#truths.has(id)) continue;
      for (const choice of choices) {
        const { when, while: meanwhile } = choice;
        const isSo =
          attempt.holds(when, since) && (meanwhile === undefined || attempt.holds(meanwhile, since));
        if (!isSo) this.#heldNs.delete(choice);
        else if (!this.#heldNs.has(choice)) this.#heldNs.set(choice, atNs);
      }
    }
    this.passTo(atNs);
  }

  /** What was so for long enough by now has come about. */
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
      // The first guess is kept.
      const [answer = null] = answers;
      const isOpen = this.#isOpen(question);
      const truth = this.#truths.get(id) ?? null;
      return {
        ...{ id, answer, answers: answers.length, isOpen },
        // Who is still to find it out is not told.
        truth: after !== undefined && !this.#isFound(question) ? null : truth,
        right: answer === null || truth === null ? null : answer === truth,
      };
    });
  }

  /** A guess is taken once. What is to be found out is asked until it is. */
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
