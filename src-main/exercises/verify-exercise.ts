/**
 * Verifies an exercise: its solution must solve it, every action in the solution must be necessary, and
 * neither doing nothing nor the deliberately wrong solutions (decoys) may solve it.
 */
import type { ScenarioEngine } from '../scenarios/evaluate-scenario.ts';
import type { Exercise } from './exercise-fields.ts';
import type { GradedObjective } from './model/graded.ts';
import {
  getBonusScript,
  listAttemptScripts,
  runSimulatedAttempt,
  type AttemptScript,
  type ScriptResult,
  type ScriptedAttemptRunner,
} from './scripted-attempt.ts';
import { createRecordingAttemptRunner } from './recorded-attempt.ts';

export interface ExerciseVerification {
  readonly id: string;
  readonly ok: boolean;
  readonly solution: { readonly runs: number; readonly solved: number; readonly seconds: number };
  readonly nothing: { readonly runs: number; readonly met: readonly string[] };
  /**
   * How many times the bonus script was run, and how many of those runs met the bonus objectives. Null if the
   * exercise has none.
   */
  readonly bonus: { readonly runs: number; readonly met: number } | null;
  readonly decoys: readonly {
    readonly name: string;
    readonly ok: boolean;
    readonly met: readonly string[];
  }[];
  /** Actions that can be removed from the solution without making it fail. */
  readonly needless: readonly string[];
  readonly problems: readonly string[];
}

/** The step fields that do not act on the cluster, but only annotate or observe it. */
const NO_ACTS = ['say', 'wait', 'expect', 'let'];

/** The number of seeds to try on real processes for an exercise that cannot be simulated. */
const SEEDS_ON_PROCESSES = 3;

export function listCheckSeeds(count = 20): number[] {
  return Array.from({ length: count }, (_, at) => at + 1);
}

/** Like {@link verifyExercise}, but an exercise that cannot be simulated runs on real processes, with fewer seeds. */
export function checkExercise(
  exercise: Exercise,
  seeds: readonly number[] = listCheckSeeds(),
  engine: ScenarioEngine = 'simulation',
): Promise<ExerciseVerification> {
  return engine === 'simulation' && !exercise.engines.includes(engine)
    ? verifyExercise(exercise, seeds.slice(0, SEEDS_ON_PROCESSES), 'process')
    : verifyExercise(exercise, seeds, engine);
}

/** Summarizes a check without problems, as a phrase that begins with `solved in`. */
export function describePassedCheck({ solution, bonus, decoys }: ExerciseVerification): string {
  const { solved, runs, seconds } = solution;
  const bonusRuns = bonus === null ? '' : `; bonus met in ${bonus.met} of ${bonus.runs} runs`;
  const mistakes = decoys.length === 1 ? 'its decoy' : `its ${decoys.length} decoys`;
  return `solved in ${solved} of ${runs} runs, in at most ${seconds} s${bonusRuns}; not solved by doing nothing or by ${mistakes}`;
}

/**
 * Verifies an exercise with the given seeds. The solution is always recorded and graded from its trace, as in
 * `quorum-lab exercise run`. With the `process` engine, the wrong solutions and the bonus script are recorded
 * too. All other runs are simulated without a trace, if the exercise supports the simulation.
 */
export async function verifyExercise(
  exercise: Exercise,
  seeds: readonly number[],
  engine: ScenarioEngine = 'simulation',
): Promise<ExerciseVerification> {
  const problems: string[] = [];
  /** Objectives that at least one attempt did not meet. */
  const left = new Set<string>();
  const gradeWith =
    (player: ScriptedAttemptRunner): Grade =>
    async (part, seed) => {
      const graded = await player(exercise, part, seed);
      for (const { id, verdict } of allOf(graded)) if (verdict !== 'met') left.add(id);
      return graded;
    };
  const gradeRecorded = gradeWith(createRecordingAttemptRunner(engine));
  const isSimulated = exercise.engines.includes('simulation');
  const gradeSimulated = isSimulated ? gradeWith(runSimulatedAttempt) : gradeRecorded;
  const grade = engine === 'simulation' ? gradeSimulated : gradeRecorded;
  const [solution, nothing, ...others] = listAttemptScripts(exercise, isSimulated ? 'simulation' : 'process');

  let solved = 0;
  let longestMs = 0;
  for (const seed of seeds) {
    const { tookMs, objectives, failure } = await gradeRecorded(solution, seed);
    longestMs = Math.max(longestMs, tookMs ?? 0);
    if (tookMs !== null) solved++;
    else {
      const first = objectives.find(({ verdict }) => verdict !== 'met');
      problems.push(`The solution fails with seed ${seed}. ${first?.id ?? ''}: ${first?.reason ?? ''}`);
    }
    if (failure !== null) problems.push(`The solution stops with seed ${seed}: ${failure}`);
  }
  // The script that takes no action has long runs that vary little, so a quarter of the seeds is enough.
  const idleSeeds = seeds.slice(0, Math.ceil(seeds.length / 4));
  const { met: metWhenIdle } = await metWith(nothing, idleSeeds, gradeSimulated);
  if (metWhenIdle.length > 0)
    problems.push(`These objectives are met without any action: ${metWhenIdle.join(', ')}.`);
  const decoys: ExerciseVerification['decoys'][number][] = [];
  for (const [at, { name, unmet }] of exercise.decoys.entries()) {
    const { met, failure } = await metWith(others[at] ?? nothing, seeds, grade);
    const wrongly = met.filter((id) => unmet.includes(id));
    if (wrongly.length > 0)
      problems.push(`The decoy “${name}” meets objectives that it should not: ${wrongly.join(', ')}.`);
    // A wrong solution (decoy) must run to its end. If it stops early, it does not show that the grader
    // rejects it.
    if (failure !== null) problems.push(`The decoy “${name}” stops early: ${failure}`);
    decoys.push({ name, ok: wrongly.length === 0 && failure === null, met });
  }
  if (decoys.length === 0)
    problems.push('The exercise has no decoy. Add a common mistake and the objectives that it leaves unmet.');
  const further = getBonusScript(exercise);
  let bonusMet = 0;
  for (const seed of further === undefined ? [] : seeds) {
    const { bonus, failure } = await grade(further ?? solution, seed);
    const missed = bonus.find(({ verdict }) => verdict !== 'met');
    if (missed === undefined) bonusMet++;
    else problems.push(`The bonus is not met with seed ${seed}. ${missed.id}: ${missed.reason}`);
    if (failure !== null) problems.push(`The bonus steps stop with seed ${seed}: ${failure}`);
  }
  const needless = [
    ...(await needlessActs(solution, 0, ({ solved }) => solved, seeds, gradeSimulated)),
    ...(further === undefined
      ? []
      : await needlessActs(further, solution.steps.length, hasBonus, seeds, gradeSimulated)),
  ];
  for (const act of needless) problems.push(`The solution also works without ${act}.`);
  for (const { id } of exercise.objectives)
    if (!left.has(id)) problems.push(`Every attempt met the objective ${id}, so it does not test anything.`);
  return {
    id: exercise.id,
    ok: problems.length === 0,
    solution: { runs: seeds.length, solved, seconds: Math.round(longestMs / 1000) },
    nothing: { runs: idleSeeds.length, met: metWhenIdle },
    bonus: further === undefined ? null : { runs: seeds.length, met: bonusMet },
    decoys,
    needless,
    problems,
  };
}

type Grade = (part: AttemptScript, seed: number) => Promise<ScriptResult>;

const allOf = ({ objectives, bonus }: ScriptResult): GradedObjective[] => [...objectives, ...bonus];
const hasBonus = ({ bonus }: ScriptResult): boolean => bonus.every(({ verdict }) => verdict === 'met');

/** Runs a script with each seed. Returns the objectives that at least one run met, and the first failure. */
async function metWith(
  part: AttemptScript,
  seeds: readonly number[],
  grade: Grade,
): Promise<{ met: string[]; failure: string | null }> {
  const met = new Set<string>();
  let failed: string | null = null;
  for (const seed of seeds) {
    const graded = await grade(part, seed);
    for (const { id, verdict } of allOf(graded)) if (verdict === 'met') met.add(id);
    failed ??= graded.failure;
  }
  return { met: [...met], failure: failed };
}

/**
 * Returns the steps that can be removed from a script without making it fail. A step counts as necessary if
 * even one seed fails without it, since other seeds may succeed by chance.
 *
 * @param from The index of the first step to test.
 */
async function needlessActs(
  part: AttemptScript,
  from: number,
  isDone: (played: ScriptResult) => boolean,
  seeds: readonly number[],
  grade: Grade,
): Promise<string[]> {
  const needless: string[] = [];
  for (const [place, step] of part.steps.entries()) {
    const fields = Object.keys(step as object);
    if (place < from || fields.some((field) => NO_ACTS.includes(field))) continue;
    const without = { name: part.name, steps: part.steps.filter((_, at) => at !== place) };
    if (!(await isAlwaysDone(without, isDone, seeds, grade))) continue;
    needless.push(
      `step ${place + 1 - from}${from > 0 ? ' of the bonus steps' : ''} (${JSON.stringify(step)})`,
    );
  }
  return needless;
}

async function isAlwaysDone(
  part: AttemptScript,
  isDone: (played: ScriptResult) => boolean,
  seeds: readonly number[],
  grade: Grade,
): Promise<boolean> {
  for (const seed of seeds) {
    try {
      if (!isDone(await grade(part, seed))) return false;
    } catch (error) {
      // Removing the step made the scenario invalid, for example because a later step refers to its name.
      if (error instanceof Error && error.name === 'ZodError') return false;
      throw error;
    }
  }
  return true;
}
