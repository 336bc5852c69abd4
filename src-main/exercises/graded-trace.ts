/** Grades an exercise attempt from its trace. The caller supplies the function that queries the trace. */
import type { EventId, Nanoseconds } from '../trace/model/events.ts';
import type { TraceQueryFunction } from '../trace/model/queries/query-function.ts';
import type { Exercise } from './exercise-fields.ts';
import { Grader } from './grader.ts';
import type { AttemptGrade, ExerciseButtonResult, StepGuidance } from './model/graded.ts';

const EVENTS_AT_ONCE = 5_000;
const END_NS = Number.MAX_SAFE_INTEGER;

/**
 * Returns the id of the exercise that was attempted in this run, or undefined if the run is not an exercise
 * attempt. The id comes from the `hand-over` event, which marks the end of the setup.
 */
export async function findExerciseId(ask: TraceQueryFunction): Promise<string | undefined> {
  const { events } = await ask('events', {
    fromNs: 0,
    toNs: END_NS,
    limit: 1,
    filter: { kinds: ['operator'], sources: ['lab'], text: '"kind":"hand-over"' },
  });
  const event = events[0]?.event;
  const command = event?.kind === 'operator' ? (event.command as { exercise?: unknown }) : undefined;
  return typeof command?.exercise === 'string' ? command.exercise : undefined;
}

export async function gradeTrace(exercise: Exercise, ask: TraceQueryFunction): Promise<AttemptGrade> {
  return (await gradeWholeTrace(exercise, ask)).graded;
}

/** Feeds the whole trace to a new grader. */
export async function gradeWholeTrace(
  exercise: Exercise,
  ask: TraceQueryFunction,
): Promise<IncrementalGrader> {
  const reading = new IncrementalGrader(exercise, ask);
  await reading.readTo(END_NS);
  return reading;
}

/** Grades a trace incrementally, so that it can follow a run that is still being recorded. */
export class IncrementalGrader {
  readonly #grader: Grader;
  readonly #ask: TraceQueryFunction;
  #after: { readonly id: EventId; readonly atNs: Nanoseconds } | undefined;

  constructor(exercise: Exercise, ask: TraceQueryFunction) {
    this.#grader = new Grader(exercise);
    this.#ask = ask;
  }

  async readTo(toNs: Nanoseconds): Promise<void> {
    for (let more = true; more;) {
      const after = this.#after === undefined ? {} : { after: this.#after };
      const { events, next } = await this.#ask('changes', { ...after, toNs, limit: EVENTS_AT_ONCE });
      for (const event of events) this.#grader.take(event);
      const last = events.at(-1);
      if (last !== undefined)
        this.#after = { id: `${last.source}/${last.incarnation}/${last.seq}`, atNs: last.atNs };
      more = next !== null;
    }
    if (toNs < END_NS) this.#grader.passTo(toNs);
  }

  /** Adds answers to a final question that are not in the trace. An answer that is already known is ignored. */
  answerQuiz(question: string, choices: readonly number[]): void {
    for (const choice of choices) this.#grader.answerQuiz(question, choice);
  }

  /** Returns the reply to the client operation that an exercise button started. */
  answerTo(offer: string): ExerciseButtonResult | undefined {
    return this.#grader.answerTo(offer);
  }

  /**
   * The label of an exercise button that a script used while the button was unavailable. Undefined if that
   * never happened.
   */
  get untimely(): string | undefined {
    return this.#grader.untimely;
  }

  get guidance(): StepGuidance {
    return this.#grader.guidance;
  }

  get graded(): AttemptGrade {
    return this.#grader.graded;
  }
}
