/** Runs scripted attempts at an exercise in virtual time and grades them. */
import { invariant } from '../consensus/invariant.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
  type ClusterSetup,
} from '../scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../scenarios/language/names.ts';
import type { ScenarioEngine } from '../scenarios/evaluate-scenario.ts';
import { findEngineObstacle } from '../scenarios/planning/engine-obstacle.ts';
import { VirtualTimeScenarioRun, type VirtualTimeScenarioPlan } from '../scenarios/virtual-run.ts';
import { FileError } from '../scenarios/text-file.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import { selectPlantedBug, getSolutionWithBonusSteps } from './exercise.ts';
import type { Exercise } from './exercise-fields.ts';
import { buildAttemptScenario } from './exercise-scenario.ts';
import { Grader } from './grader.ts';
import type { AttemptGrade } from './model/graded.ts';
import { getRightChoice, listFinalQuestions } from './quiz.ts';
import { compareEvents } from '../trace/reader/rows.ts';

/** A named list of steps to run in place of a student. */
export interface AttemptScript {
  readonly name: string;
  readonly steps: readonly unknown[];
}

export const SOLUTION_SCRIPT_NAME = 'solution';
const IDLE_SCRIPT_NAME = 'nothing';
/** The name of the script that runs the solution and then the bonus steps. */
export const BONUS_SCRIPT_NAME = 'bonus';

/**
 * How long the script that takes no action waits when it runs on real processes. The wait is short because it
 * takes real time.
 */
const IDLE_ON_PROCESSES = '10s';

/**
 * Returns the script that solves the exercise and its bonus objectives, or undefined if the exercise has
 * none.
 */
export function getBonusScript(exercise: Exercise): AttemptScript | undefined {
  return exercise.further === undefined
    ? undefined
    : { name: BONUS_SCRIPT_NAME, steps: getSolutionWithBonusSteps(exercise) };
}

/**
 * Returns the scripts to test: the solution, a script that only waits, and every deliberately wrong solution
 * (`decoys`). In the simulation, the script that only waits runs for twice the exercise's expected duration.
 */
export function listAttemptScripts(
  { minutes, solution, decoys }: Exercise,
  engine: ScenarioEngine,
): [AttemptScript, AttemptScript, ...AttemptScript[]] {
  const idle = engine === 'process' ? IDLE_ON_PROCESSES : `${minutes * 2}m`;
  return [
    { name: SOLUTION_SCRIPT_NAME, steps: solution as unknown[] },
    { name: IDLE_SCRIPT_NAME, steps: [{ after: idle, say: 'Nothing was done' }] },
    ...decoys.map(({ name, steps }) => ({ name, steps: steps as unknown[] })),
  ];
}

/**
 * Returns the script with answers to the final questions at its end.
 *
 * @param choices The positions of the choices in the file, starting at 1. A correct choice moves on to the next
 * question. The default is the correct choice of each question.
 */
export function withQuizAnswers(
  exercise: Exercise,
  part: AttemptScript,
  choices?: readonly number[],
): AttemptScript {
  const questions = listFinalQuestions(exercise);
  let question = questions[0];
  if (question === undefined) return part;
  const answers: object[] = [];
  for (const choice of choices ?? questions.map(getRightChoice)) {
    if (choice > question.choices.length)
      throw new FileError(
        `The question “${question.ask}” has no choice ${choice}. Use 1 to ${question.choices.length}.`,
      );
    answers.push({ answer: { question: question.id, choice } });
    if (choice === getRightChoice(question))
      question = questions[questions.indexOf(question) + 1] ?? question;
  }
  return { ...part, steps: [...part.steps, ...answers] };
}

export interface ScriptResult extends AttemptGrade {
  /** Describes the step that failed and why. Null if no step failed. */
  readonly failure: string | null;
}

/** Runs a script on a new cluster with the given seed, and grades it. */
export type ScriptedAttemptRunner = (
  exercise: Exercise,
  part: AttemptScript,
  seed: number,
) => Promise<ScriptResult>;

/** The inputs for running a script, with or without recording. */
type ScriptedAttemptPlan = Pick<VirtualTimeScenarioPlan, 'scenario' | 'options' | 'seed' | 'bug'> &
  ClusterSetup;

/**
 * Builds the plan for running a script.
 *
 * @throws FileError if the exercise cannot run on this engine.
 */
export function planScriptedAttempt(
  exercise: Exercise,
  { name, steps }: AttemptScript,
  seed: number,
  engine: ScenarioEngine,
): ScriptedAttemptPlan {
  const scenario = buildAttemptScenario(selectPlantedBug(exercise, seed), name, steps);
  const setup = resolveClusterSetup(scenario);
  const obstacle = findEngineObstacle(scenario, setup.system, engine);
  if (engine === 'process') assertPlatformSupportsScenario(scenario, undefined, setup.system);
  else if (obstacle !== undefined) {
    const reason =
      obstacle === 'bug'
        ? `the bug ${scenario.bug} needs real disks. Add "engines: [process]" to its file.`
        : `its file says "engines: [${exercise.engines.join(', ')}]". Use --engine process.`;
    throw new FileError(`The exercise ${exercise.id} cannot run in the simulation: ${reason}`);
  }
  return { ...setup, scenario, seed, ...(scenario.bug && { bug: scenario.bug }) };
}

/**
 * Combines a scripted attempt's grade with the failure of any of its steps. The solution script also fails if
 * it used a button that was not available.
 *
 * @param failure Describes the step that failed and why.
 */
export function toScriptResult(
  { graded, untimely }: Pick<Grader, 'graded' | 'untimely'>,
  { name }: AttemptScript,
  failure: string | null,
): ScriptResult {
  const tooEarly =
    [SOLUTION_SCRIPT_NAME, BONUS_SCRIPT_NAME].includes(name) && untimely !== undefined
      ? `“${untimely}” is used at a time when the window does not offer it.`
      : null;
  return { ...graded, failure: failure ?? tooEarly };
}

/**
 * Runs a script in the simulation without writing a trace, which is several times faster than `runAndRecordAttempt`.
 * Both give the same grade, because they run the same plan and the grader sees the same state-changing events
 * in the same order.
 */
export const runSimulatedAttempt: ScriptedAttemptRunner = async (exercise, part, seed) => {
  const plan = planScriptedAttempt(exercise, part, seed, 'simulation');
  const grader = new Grader(exercise);
  const nodes = createInitialNodeIds(plan.scenario.cluster.nodes);
  let last: TraceEvent | undefined;
  let isInOrder = true;
  const run = new VirtualTimeScenarioRun({ ...plan, nodes }, (event) => {
    if (last !== undefined && compareEvents(last, event) > 0) isInOrder = false;
    last = event;
    grader.take(event);
  });
  const { performed } = await run.perform();
  invariant(isInOrder, 'the simulation emits events in the order of a trace');
  return toScriptResult(grader, part, performed.failure);
};
