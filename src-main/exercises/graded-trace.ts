/** Grades what a trace holds, whoever reads it: a process, or a window's lab. */
import type { EventId, Nanoseconds } from '../trace/model/events.ts';
import type { QueryAnswer, QueryName, QueryParams } from '../trace/model/queries.ts';
import type { Exercise } from './exercise.ts';
import { Grader } from './grader.ts';
import type { Graded, OfferAnswer } from './model/graded.ts';

/** Asks the reader of one trace. */
export type AskTrace = <Q extends QueryName>(query: Q, params: QueryParams<Q>) => Promise<QueryAnswer<Q>>;

const EVENTS_AT_ONCE = 5_000;
const END_NS = Number.MAX_SAFE_INTEGER;

/** Which exercise the run is an attempt at: what its hand-over says. Undefined for any other run. */
export async function exerciseOfTrace(ask: AskTrace): Promise<string | undefined> {
  const { events } = await ask('events', {
    ...{ fromNs: 0, toNs: END_NS, limit: 1 },
    filter: { kinds: ['operator'], sources: ['lab'], text: '"kind":"hand-over"' },
  });
  const event = events[0]?.event;
  const command = event?.kind === 'operator' ? (event.command as { exercise?: unknown }) : undefined;
  return typeof command?.exercise === 'string' ? command.exercise : undefined;
}

export async function gradeTrace(exercise: Exercise, ask: AskTrace): Promise<Graded> {
  return (await readGraded(exercise, ask)).graded;
}

/** The whole trace. */
export async function readGraded(exercise: Exercise, ask: AskTrace): Promise<GradedReading> {
  const reading = new GradedReading(exercise, ask);
  await reading.readTo(END_NS);
  return reading;
}

/** Goes on where it stopped: a run may still be recorded. */
export class GradedReading {
  readonly #grader: Grader;
  readonly #ask: AskTrace;
  #after: { readonly id: EventId; readonly atNs: Nanoseconds } | undefined;

  constructor(exercise: Exercise, ask: AskTrace) {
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

  /** What came back for what a button asked. */
  answerTo(offer: string): OfferAnswer | undefined {
    return this.#grader.answerTo(offer);
  }

  /** The label of a button that was pressed while the window did not offer it. */
  get untimely(): string | undefined {
    return this.#grader.untimely;
  }

  get graded(): Graded {
    return this.#grader.graded;
  }
}
