/** Runs scripted attempts at an exercise in virtual time and grades them. */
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

/** A named list of steps to run in place of a student. */
export interface Part {
  readonly name: string;
  readonly steps: readonly unknown[];
}

export const SOLUTION = 'solution';
export const NOTHING = 'nothing';
/** The name of the script that runs the solution and then the bonus steps. */
export const BONUS = 'bonus';

/**
 * How long the do-nothing script waits on real processes. It is short because the user waits in real time.
 */
const IDLE_ON_PROCESSES = '10s';

/** Returns the script that also meets the bonus, or undefined if the exercise has no bonus. */
export function bonusPart(exercise: Exercise): Part | undefined {
  return exercise.further === undefined ? undefined : { name: BONUS, steps: furtherPlay(exercise) };
}

/**
 * Returns the scripts to test: the solution, a script that does nothing (in virtual time, for twice the
 * exercise's duration), and every decoy.
 */
export function partsOf({ minutes, solution, decoys }: Exercise, engine: Engine): [Part, Part, ...Part[]] {
  const idle = engine === 'process' ? IDLE_ON_PROCESSES : `${minutes * 2}m`;
  return [
    { name: SOLUTION, steps: solution as unknown[] },
    { name: NOTHING, steps: [{ after: idle, say: 'Nothing was done' }] },
    ...decoys.map(({ name, steps }) => ({ name, steps: steps as unknown[] })),
  ];
}

export interface Played extends Graded {
  /** Describes the step that failed and why. Null if no step failed. */
  readonly failure: string | null;
}

/** Runs a script on a new cluster with the given seed, and grades it. */
export type Player = (exercise: Exercise, part: Part, seed: number) => Promise<Played>;

/** The inputs for running a script, with or without recording. */
export type PlayPlan = Pick<StagedPlan, 'scenario' | 'options' | 'seed' | 'bug'> & {
  readonly protocol: ProtocolId;
};

/**
 * Builds the plan for running a script.
 *
 * @throws FileError if the exercise cannot run on this engine.
 */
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

/**
 * Combines the grade with any failure. A solution also fails if it uses a button that was not available.
 *
 * @param failure Describes the step that failed and why.
 */
export function playedOf(
  { graded, untimely }: Pick<Grader, 'graded' | 'untimely'>,
  { name }: Part,
  failure: string | null,
): Played {
  const tooEarly =
    [SOLUTION, BONUS].includes(name) && untimely !== undefined
      ? `“${untimely}” is used at a time when the window does not offer it.`
      : null;
  return { ...graded, failure: failure ?? tooEarly };
}

/**
 * Runs a script in the simulation without writing a trace, which is several times faster. The result equals
 * that of `playRecorded`: the plan is the same, the grader skips the events that the `changes` query omits,
 * and the simulation emits events in trace order.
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
