/**
 * Verifies an exercise: its solution must solve it, every action in the solution must be necessary, and
 * neither doing nothing nor the deliberately wrong solutions (decoys) may solve it.
 */
import type { ScenarioEngine } from '../scenarios/evaluate-scenario.ts';
import { EXERCISE_ACTIONS, getActionName } from './checkpoints.ts';
import { readDraft } from './draft/read-draft.ts';
import { buildExercise } from './draft/build-exercise.ts';
import type { Draft } from './draft/draft.ts';
import { listImpossibleSteps } from './draft/remove-step.ts';
import { getButtonSteps } from './exercise-scenario.ts';
import { ACTION_LABELS } from './instructions.ts';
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
  /** The names of the decoys that were not run, because they need an action that the student does not have. */
  readonly skippedDecoys: readonly string[];
  /** Actions that can be removed from the solution without making it fail. */
  readonly needless: readonly string[];
  readonly problems: readonly string[];
}

/** The step fields that do not act on the cluster, but only annotate or observe it. */
const NO_ACTS = ['say', 'wait', 'expect', 'let'];

/** The number of seeds to try on real processes for an exercise that cannot be simulated. */
const SEEDS_ON_PROCESSES = 3;
/** A simulated run takes five times longer with a trace, and gets the same grade. */
const RECORDED_SEEDS = 3;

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
export function describePassedCheck({
  solution,
  bonus,
  decoys,
  skippedDecoys,
}: ExerciseVerification): string {
  const { solved, runs, seconds } = solution;
  const bonusRuns = bonus === null ? '' : `; bonus met in ${bonus.met} of ${bonus.runs} runs`;
  const mistakes = decoys.length === 1 ? 'its decoy' : `its ${decoys.length} decoys`;
  const skipped = skippedDecoys.map((name) => `; “${name}” was skipped, because a student cannot do it`);
  return `solved in ${solved} of ${runs} runs, in at most ${seconds} s${bonusRuns}; not solved by doing nothing${decoys.length === 0 ? '' : ` or by ${mistakes}`}${skipped.join('')}`;
}

/**
 * Verifies an exercise with the given seeds. The first runs of the solution are recorded and graded from their trace,
 * as in `quorum-lab exercise run`. With the `process` engine, all its runs, the decoys and the bonus script are.
 * All other runs are simulated without a trace, if the exercise supports the simulation.
 */
export async function verifyExercise(
  exercise: Exercise,
  seeds: readonly number[],
  engine: ScenarioEngine = 'simulation',
): Promise<ExerciseVerification> {
  const draft = readDraft(exercise);
  const problems = [...listMissingTools(exercise), ...(draft ? listImpossibleSteps(draft) : [])];
  const gradeWith =
    (player: ScriptedAttemptRunner): Grade =>
    (part, seed) =>
      player(exercise, part, seed);
  const gradeRecorded = gradeWith(createRecordingAttemptRunner(engine));
  const isSimulated = exercise.engines.includes('simulation');
  const gradeSimulated = isSimulated ? gradeWith(runSimulatedAttempt) : gradeRecorded;
  const grade = engine === 'simulation' ? gradeSimulated : gradeRecorded;
  const [solution, nothing, ...others] = listAttemptScripts(exercise, isSimulated ? 'simulation' : 'process');

  const solutions = await playAll(solution, seeds, (part, seed) =>
    (seeds.indexOf(seed) < RECORDED_SEEDS ? gradeRecorded : grade)(part, seed),
  );
  const times = solutions.flatMap(({ tookMs }) => tookMs ?? []);
  problems.push(...explainFailures(solutions, ({ objectives }) => objectives));
  const nameStep = (id: string): string =>
    `Step ${exercise.objectives.findIndex((one) => one.id === id) + 1}`;
  // The script that takes no action has long runs that vary little, so a quarter of the seeds is enough.
  const idleSeeds = seeds.slice(0, Math.ceil(seeds.length / 4));
  const { met: metWhenIdle } = await metWith(nothing, idleSeeds, gradeSimulated);
  for (const id of metWhenIdle)
    problems.push(`${nameStep(id)} is completed even if the student does nothing.`);
  const decoys: ExerciseVerification['decoys'][number][] = [];
  const skippedDecoys: string[] = [];
  for (const [at, { name, unmet, steps }] of exercise.decoys.entries()) {
    if (!canStudentDo(exercise, steps as Fields[])) {
      skippedDecoys.push(name);
      continue;
    }
    const { met, failure } = await metWith(others[at] ?? nothing, seeds, grade);
    const wrongly = met.filter((id) => unmet.includes(id));
    for (const id of wrongly) problems.push(`${nameStep(id)} is completed despite the mistake “${name}”.`);
    // A wrong solution (decoy) must run to its end. If it stops early, it does not show that the grader
    // rejects it.
    if (failure !== null)
      problems.push(
        `${nameStep(unmet[0] ?? '')} could not be tested, because the mistake “${name}” stops early. ${toCause(failure)}`,
      );
    decoys.push({ name, ok: wrongly.length === 0 && failure === null, met });
  }
  if (lacksDecoy(exercise, draft))
    problems.push('No step is tested with a mistake. In the file, add a common one under “decoys”.');
  const further = getBonusScript(exercise);
  const bonuses = further === undefined ? [] : await playAll(further, seeds, grade);
  problems.push(...explainFailures(bonuses, allOf));
  const needless = [
    ...(await needlessActs(solution, 0, ({ solved }) => solved, seeds, gradeSimulated)),
    ...(further === undefined
      ? []
      : await needlessActs(further, solution.steps.length, hasBonus, seeds, gradeSimulated)),
  ];
  for (const act of needless) problems.push(explainNeedless(exercise, act));
  return {
    id: exercise.id,
    ok: problems.length === 0,
    solution: { runs: seeds.length, solved: times.length, seconds: Math.round(Math.max(0, ...times) / 1000) },
    nothing: { runs: idleSeeds.length, met: metWhenIdle },
    bonus: further === undefined ? null : { runs: seeds.length, met: bonuses.filter(hasBonus).length },
    decoys,
    skippedDecoys,
    needless: needless.map(
      ({ number, isBonus, step }) =>
        `step ${number}${isBonus ? ' of the bonus steps' : ''} (${JSON.stringify(step)})`,
    ),
    problems: [...new Set(problems)],
  };
}

type Fields = Readonly<Record<string, unknown>>;
type SeededResult = ScriptResult & { readonly seed: number };

interface NeedlessAct {
  readonly step: Fields;
  /** The position in the solution or in the bonus steps, starting at 1. */
  readonly number: number;
  readonly isBonus: boolean;
  /** The index of the objective that the script has reached by then, or -1 if all are met. */
  readonly objective: number;
}

type Grade = (part: AttemptScript, seed: number) => Promise<ScriptResult>;

const allOf = ({ objectives, bonus }: ScriptResult): GradedObjective[] => [...objectives, ...bonus];
const hasBonus = ({ bonus }: ScriptResult): boolean => bonus.every(({ verdict }) => verdict === 'met');

/** False if a step uses an action that neither a tool nor a button provides. */
function canStudentDo({ tools, offers }: Exercise, steps: readonly Fields[]): boolean {
  const offered = Object.values(offers).flatMap(getButtonSteps).flatMap(Object.keys);
  // A script heals a hold to deliver all of its messages.
  const allowed = [...tools, ...offered, ...(tools.includes('release') ? ['heal'] : [])];
  return EXERCISE_ACTIONS.every(
    (action) => allowed.includes(action) || !steps.some((step) => action in step),
  );
}

/** The solution is not limited to the tools, so it can complete a step that no student can. */
function listMissingTools(exercise: Exercise): string[] {
  return exercise.objectives.flatMap(({ moments }, at) =>
    moments
      .flatMap((moment) => getActionName(moment) ?? [])
      .filter((action) => !(action in exercise.offers) && !canStudentDo(exercise, [{ [action]: true }]))
      .map(
        (action) =>
          `Step ${at + 1} needs an action that the student does not have. In the file, add “${action}” to “tools”.`,
      ),
  );
}

/** A draft needs no decoy if its tools allow no mistake, as when it has only buttons. */
function lacksDecoy(exercise: Exercise, draft: Draft | undefined): boolean {
  return exercise.decoys.length === 0 && (draft === undefined || buildExercise(draft).decoys !== undefined);
}

/** Returns one explanation for each step at which runs of the solution fail. */
function explainFailures(
  runs: readonly SeededResult[],
  listSteps: (run: ScriptResult) => readonly GradedObjective[],
): string[] {
  const findUnmet = (run: ScriptResult): number =>
    listSteps(run).findIndex(({ verdict }) => verdict !== 'met');
  const failed = runs.filter((run) => findUnmet(run) >= 0 || run.failure !== null);
  return failed.flatMap((run) => {
    const at = findUnmet(run);
    const alike = failed.filter((other) => findUnmet(other) === at);
    if (alike[0] !== run) return [];
    const often = `in ${alike.length} of ${runs.length} runs, first with seed ${run.seed}`;
    const cause = run.failure === null ? '' : toCause(run.failure);
    const unmet = listSteps(run)[at];
    if (unmet === undefined)
      return `Step ${listSteps(run).length} is completed, but the solution has an error ${often}. ${cause}`;
    const what =
      unmet.verdict === 'failed'
        ? 'No step counts, because the solution does something forbidden'
        : `Step ${at + 1} is not completed by the solution`;
    return `${what} ${often}. ${cause && `${cause} `}The student would read: ${unmet.reason}`;
  });
}

/** Removes the number and the fields of the script's step, which a teacher would confuse with a step of the exercise. */
function toCause(failure: string): string {
  return failure.replace(/^Step \S+ \(.*?\) failed: /s, '');
}

function explainNeedless(
  { offers, objectives }: Exercise,
  { step, number, isBonus, objective }: NeedlessAct,
): string {
  const action = EXERCISE_ACTIONS.find((one) => one in step);
  const label = offers[String(step['offer'])]?.label ?? (action && ACTION_LABELS[action]);
  const item = `item ${number} of “${isBonus ? 'further' : 'solution'}”${label === undefined ? '' : ` (${label})`}`;
  const what =
    objective < 0
      ? `Step ${objectives.length} is the last step, and is completed before`
      : `Step ${objective + 1} is also completed without`;
  return `${what} ${item}. Remove that item in the file.`;
}

async function playAll(part: AttemptScript, seeds: readonly number[], grade: Grade): Promise<SeededResult[]> {
  const results: SeededResult[] = [];
  for (const seed of seeds) results.push({ ...(await grade(part, seed)), seed });
  return results;
}

/** Runs a script with each seed. Returns the objectives that at least one run met, and the first failure. */
async function metWith(
  part: AttemptScript,
  seeds: readonly number[],
  grade: Grade,
): Promise<{ met: string[]; failure: string | null }> {
  const runs = await playAll(part, seeds, grade);
  const met = runs.flatMap(allOf).flatMap(({ id, verdict }) => (verdict === 'met' ? id : []));
  return { met: [...new Set(met)], failure: runs.find(({ failure }) => failure !== null)?.failure ?? null };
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
): Promise<NeedlessAct[]> {
  const needless: NeedlessAct[] = [];
  for (const [place, step] of part.steps.entries()) {
    const fields = Object.keys(step as object);
    if (place < from || fields.some((field) => NO_ACTS.includes(field))) continue;
    const without = { name: part.name, steps: part.steps.filter((_, at) => at !== place) };
    if (!(await isAlwaysDone(without, isDone, seeds, grade))) continue;
    const { after } = step as Fields;
    const steps = [...part.steps.slice(0, place), { after: after ?? '1ms', say: 'Stopped' }];
    const objective = allOf(await grade({ ...part, steps }, seeds[0] ?? 1)).findIndex(
      ({ verdict }) => verdict !== 'met',
    );
    needless.push({ step: step as Fields, number: place + 1 - from, isBonus: from > 0, objective });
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
