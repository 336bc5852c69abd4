/**
 * Builds the scenarios for an exercise: its setup, a scripted attempt, and the steps that each of its buttons
 * runs.
 */
import { parse } from 'yaml';
import { scenarioSchema, loadBuiltInScenario, type Scenario } from '../scenarios/scenario.ts';
import type { Exercise, ExerciseFields } from './exercise-fields.ts';
import { readQuorums, type Quorums } from '../trace/model/quorums.ts';

type Fields = Readonly<Record<string, unknown>>;
type ExerciseVariant = ExerciseFields & Pick<Exercise, 'drawn'>;

/** Returns the scenario that prepares the cluster and then leaves it running for the student. */
export function buildSetupScenario(exercise: Exercise): Scenario {
  const scenario = scenarioSchema.parse(buildRawExerciseScenario(exercise, { exercise: exercise.id }, []));
  return { ...scenario, steps: scenario.steps.slice(0, -1) };
}

/** Returns a scenario that prepares the cluster and then runs `steps` in place of a student. */
export function buildAttemptScenario(exercise: Exercise, played: string, steps: unknown): Scenario {
  const handOver = { exercise: exercise.id, played };
  return scenarioSchema.parse(
    buildRawExerciseScenario(exercise, handOver, expandScriptSteps(exercise, steps)),
  );
}

/** Returns a scenario that runs a button's steps on a running cluster. */
export function buildButtonScenario(exercise: Exercise, offer: string): Scenario {
  const scenario = buildSetupScenario(exercise);
  const steps = scenarioSchema.shape.steps.parse(expandScriptSteps(exercise, [{ offer }]));
  return { ...scenario, workload: { ...scenario.workload, clients: 0 }, steps };
}

/** Returns the steps that a button runs. */
export function getButtonSteps(offer: ExerciseFields['offers'][string] | undefined): readonly Fields[] {
  const steps = offer?.do ?? [];
  return Array.isArray(steps) ? (steps as Fields[]) : [steps as Fields];
}

/** Returns the id of the protocol that the exercise's cluster runs. */
export function getExerciseProtocol({ setup }: Pick<Exercise, 'setup'>): string {
  // The setup has been validated but is stored as raw YAML data, hence the cast.
  return ((setup?.cluster ?? {}) as { protocol?: string }).protocol ?? 'raft';
}

export function getExerciseQuorums({ setup }: Pick<Exercise, 'setup'>): Quorums {
  return readQuorums(((setup?.cluster ?? {}) as { options?: object }).options ?? {});
}

/** Returns the selected planted bug, or undefined if the exercise has none. */
function getSelectedBug({ bugs, drawn = 1 }: ExerciseVariant): string | undefined {
  return bugs?.[drawn - 1]?.bug;
}

/**
 * Expands the shorthand steps of a scripted attempt. An `offer` step (a button click) becomes the steps that
 * the button runs, and an `answer` step gets the correct choice.
 */
export function expandScriptSteps(exercise: ExerciseVariant, steps: unknown): Fields[] {
  return (steps as readonly Fields[]).flatMap((step) => {
    const { offer, answer, ...rest } = step;
    if (typeof answer === 'string') return [{ ...rest, answer: rightAnswer(exercise, answer) }];
    if (offer === undefined) return [step];
    const [first, ...others] = getButtonSteps(exercise.offers[String(offer)]);
    return [{ ...rest, ...first }, ...others];
  });
}

function rightAnswer(exercise: ExerciseVariant, question: string): Fields {
  const asked = exercise.questions.find(({ id }) => id === question);
  const at = asked?.choices.findIndex(
    ({ right, when }) =>
      right === true || (when?.kind === 'planted' && when.bug === getSelectedBug(exercise)),
  );
  return { question, choice: (at ?? -1) + 1 };
}

export function buildRawExerciseScenario(
  exercise: ExerciseVariant,
  handOver: Fields,
  steps: readonly Fields[],
): Fields {
  const { patience, steps: before, ...setup } = setupOf(exercise);
  const drawn = exercise.bugs === undefined ? {} : { drawn: exercise.drawn ?? 1 };
  // The trace records these rules, so that attempts from before an exercise adopted them keep their verdicts.
  const isStrict = exercise.objectives.some(
    ({ onlyOne, misses }) => onlyOne !== undefined || misses.some(({ fails }) => fails),
  );
  const rules = { ...(exercise.oneAtATime && { oneAtATime: true }), ...(isStrict && { strict: true }) };
  return {
    format: 'quorum-lab/scenario',
    version: 1,
    title: exercise.title,
    engines: exercise.engines,
    ...setup,
    ...(patience === undefined ? {} : { patience }),
    steps: [...before, { handOver: { ...handOver, ...drawn, ...rules } }, ...steps, { end: 'run' }],
  };
}

interface Setup extends Fields {
  readonly patience?: string;
  readonly steps: readonly Fields[];
}

/** Returns the exercise's own setup, or the setup of the scenario that triggers its planted bug. */
function setupOf(exercise: ExerciseVariant): Setup {
  const bug = getSelectedBug(exercise);
  if (bug !== undefined) {
    const { cluster, steps } = parse(loadBuiltInScenario(`bugs/${bug}`).text) as Setup;
    return { cluster, bug, steps: steps.filter(({ end }) => end === undefined) };
  }
  const { cluster, workload, patience, steps = [] } = exercise.setup ?? {};
  return {
    cluster,
    ...(workload === undefined ? {} : { workload }),
    ...(patience === undefined ? {} : { patience: `${patience}ms` }),
    steps: steps as Fields[],
  };
}
