/** Lets the lab do an exercise in place of a person, in virtual time, and grades what it did. */
import { invariant } from '../consensus/invariant.ts';
import type { ProtocolId } from '../consensus/protocols.ts';
import { assertRunsHere, beginningOf } from '../scenarios/beginning.ts';
import { firstNodes } from '../scenarios/header.ts';
import type { Engine } from '../scenarios/judge.ts';
import { StagedRun, type StagedPlan } from '../scenarios/staged-run.ts';
import { FileError } from '../scenarios/text-file.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import { compareEvents } from '../trace/recorder/spool-folder.ts';
import { drawnFrom, furtherPlay, type Exercise } from './exercise.ts';
import { playOf } from './exercise-scenario.ts';
import { Grader } from './grader.ts';
import type { Graded } from './model/graded.ts';

/** Steps, and what they are called. */
export interface Part {
  readonly name: string;
  readonly steps: readonly unknown[];
}

export const SOLUTION = 'solution';
export const NOTHING = 'nothing';
/** The solution, and then what meets the bonus. */
export const BONUS = 'bonus';

/** Who watches real processes wants to see the end of it. */
const IDLE_ON_PROCESSES = '10s';

/** Undefined where the exercise has no bonus. */
export function bonusPart(exercise: Exercise): Part | undefined {
  return exercise.further === undefined ? undefined : { name: BONUS, steps: furtherPlay(exercise) };
}

/** The solution; nobody touching anything, in virtual time for twice as long as it may take; and every decoy. */
export function partsOf({ minutes, solution, decoys }: Exercise, engine: Engine): [Part, Part, ...Part[]] {
  const idle = engine === 'process' ? IDLE_ON_PROCESSES : `${minutes * 2}m`;
  return [
    { name: SOLUTION, steps: solution as unknown[] },
    { name: NOTHING, steps: [{ after: idle, say: 'Nothing was done' }] },
    ...decoys.map(({ name, steps }) => ({ name, steps: steps as unknown[] })),
  ];
}

export interface Played extends Graded {
  /** The step that could not be done, and why. */
  readonly failure: string | null;
}

/** Plays it on a new cluster, by this seed. */
export type Player = (exercise: Exercise, part: Part, seed: number) => Promise<Played>;

/** What a run of a part is made from, whether or not it is recorded. */
export type PlayPlan = Pick<StagedPlan, 'scenario' | 'options' | 'seed' | 'bug'> & {
  readonly protocol: ProtocolId;
};

/** @throws FileError if the exercise cannot run on this engine */
export function planOf(exercise: Exercise, { name, steps }: Part, seed: number, engine: Engine): PlayPlan {
  if (engine === 'simulation' && !exercise.engines.includes(engine))
    throw new FileError(
      `The exercise ${exercise.id} cannot run in the simulation: its file says "engines: [${exercise.engines.join(', ')}]". Use --engine process.`,
    );
  const scenario = playOf(drawnFrom(exercise, seed), name, steps);
  if (engine === 'process') assertRunsHere(scenario);
  const { protocol, options } = beginningOf(scenario);
  return { scenario, protocol, options, seed, ...(scenario.bug === undefined ? {} : { bug: scenario.bug }) };
}

/** @param failure the step that could not be done, and why */
export function playedOf(
  { graded, untimely }: Pick<Grader, 'graded' | 'untimely'>,
  { name }: Part,
  failure: string | null,
): Played {
  const tooEarly =
    [SOLUTION, BONUS].includes(name) && untimely !== undefined
      ? `“${untimely}” is pressed while the window does not offer it.`
      : null;
  return { ...graded, failure: failure ?? tooEarly };
}

/**
 * Plays in the simulation without writing a trace, which is several times faster. The result equals that of `playRecorded`: the plan is the
 * same, the grader skips the events that the query `changes` leaves out, and the simulation emits events in the order of a trace.
 */
export const playSimulated: Player = async (exercise, part, seed) => {
  const plan = planOf(exercise, part, seed, 'simulation');
  const grader = new Grader(exercise);
  const nodes = firstNodes(plan.scenario.cluster.nodes);
  let last: TraceEvent | undefined;
  let isInOrder = true;
  const run = new StagedRun({ ...plan, nodes }, (event) => {
    if (last !== undefined && compareEvents(last, event) > 0) isInOrder = false;
    last = event;
    grader.take(event);
  });
  const { performed } = await run.perform();
  invariant(isInOrder, 'the simulation emits events in the order of a trace');
  return playedOf(grader, part, performed.failure);
};
