/** Validates a solution or a decoy as a scenario, and traces an error back to its place in the exercise file. */
import { describeUnknownWord, type FieldFlaw } from '../scenarios/problems/flaw.ts';
import { parseOrFindFlaw } from '../scenarios/problems/schema-flaw.ts';
import { scenarioSchema } from '../scenarios/scenario.ts';
import type { ExerciseFields } from './exercise-fields.ts';
import { buildRawExerciseScenario, expandScriptSteps } from './exercise-scenario.ts';

type Path = FieldFlaw['path'];

interface WrittenStep {
  readonly step: Readonly<Record<string, unknown>>;
  readonly path: Path;
}

/** Returns each step with its path. `steps` is a validated list, a single step or undefined. */
export function listSteps(steps: unknown, path: Path): WrittenStep[] {
  if (Array.isArray(steps)) return steps.flatMap((step, at) => listSteps(step, [...path, at]));
  return steps === undefined ? [] : [{ step: steps as WrittenStep['step'], path }];
}

export function findScriptFlaw(
  exercise: ExerciseFields,
  script: readonly WrittenStep[],
): FieldFlaw | undefined {
  const offers = Object.keys(exercise.offers);
  const questions = exercise.questions.map(({ id }) => id);
  for (const {
    step: { offer, answer },
    path,
  } of script) {
    if (typeof offer === 'string' && !offers.includes(offer))
      return { ...describeUnknownWord('offer', offer, offers), path: [...path, 'offer'] };
    if (typeof answer === 'string' && !questions.includes(answer))
      return { ...describeUnknownWord('question', answer, questions), path: [...path, 'answer'] };
  }
  const steps = expandScriptSteps(
    exercise,
    script.map(({ step }) => step),
  );
  const scenario = buildRawExerciseScenario(exercise, { exercise: 'check' }, steps);
  const { flaw } = parseOrFindFlaw(scenarioSchema, scenario);
  if (flaw === undefined) return undefined;
  const [field, position, ...inner] = flaw.path;
  // The script follows the setup, and only the `end` step comes after it.
  const start = (scenario['steps'] as unknown[]).length - 1 - steps.length;
  const origin =
    field === 'steps' ? listOrigins(exercise, script, String(inner[0]))[Number(position) - start] : undefined;
  return { ...flaw, path: origin === undefined ? ['setup', ...flaw.path] : [...origin, ...inner] };
}

/** Returns, for each expanded step, the path of the written step that its `field` comes from. */
function listOrigins({ offers }: ExerciseFields, script: readonly WrittenStep[], field: string): Path[] {
  return script.flatMap(({ step: { offer }, path }) =>
    typeof offer === 'string'
      ? listSteps(offers[offer]?.do, ['offers', offer, 'do']).map((own) =>
          field in own.step ? own.path : path,
        )
      : [path],
  );
}
