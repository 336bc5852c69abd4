/** Reads exercise files, and checks that their fields agree with each other. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { isQuiescenceBug } from '../node/groups/planted-bugs.ts';
import { GROUPS_NEED_SIMULATION } from '../scenarios/language/groups.ts';
import { FileError } from '../scenarios/text-file.ts';
import { readYaml } from '../scenarios/yaml-file.ts';
import { toEventPattern } from './earlier-copies.ts';
import { findKeptFaultFlaws } from './faults/kept-faults.ts';
import { findQuestionFlaws } from './question-flaws.ts';
import { getSystem } from '../systems/systems.ts';
import { getExerciseSystem } from './exercise-system.ts';
import { EXERCISE_ACTIONS, EXERCISE_PANEL_ACTIONS } from './checkpoints.ts';
import { exerciseFields, type ExerciseFields, type Exercise } from './exercise-fields.ts';
import { describeUnknownWord, reportFlaw, type FieldFlaw, type Flaw } from '../scenarios/problems/flaw.ts';
import { findScriptFlaw, listSteps } from './script-flaw.ts';

/** The schema of an exercise in a pack, which still opens if {@link findCulpritFlaw} rejects one of its exercises. */
export const packedExerciseSchema = exerciseFields.superRefine((exercise, context) => {
  // The checks below rely on valid fields, and only the first error is reported.
  if (context.issues.length > 0) return;
  const report = (path: PropertyKey[], message: string): void => {
    context.addIssue({ code: 'custom', path, message });
  };
  if ((exercise.setup === undefined) === (exercise.bugs === undefined))
    return report([], 'an exercise must have exactly one of "setup" and "bugs"');
  for (const flaw of [
    ...unknownNames(exercise),
    ...flawsOfBonus(exercise),
    ...findKeptFaultFlaws(exercise),
    ...findQuestionFlaws(exercise),
  ])
    reportFlaw(context, flaw);
  if ((exercise.setup?.cluster as { groups?: unknown } | undefined)?.groups !== undefined)
    return report(
      ['setup', 'cluster', 'groups'],
      `a student works on real processes, but ${GROUPS_NEED_SIMULATION}; remove "groups"`,
    );
  const sleeping = exercise.bugs?.findIndex(({ bug }) => isQuiescenceBug(bug)) ?? -1;
  if (sleeping >= 0)
    return report(['bugs', sleeping, 'bug'], 'this bug needs many Raft groups, but an exercise runs one');
  const system = getExerciseSystem(exercise);
  if (system !== undefined && system !== getSystem().id && exercise.engines.includes('simulation'))
    report(['setup', 'cluster', 'system'], `the simulation cannot run ${system}; add "engines: [process]"`);
  const solution = listSteps(exercise.solution, ['solution']);
  const scripts = [
    solution,
    [...solution, ...listSteps(exercise.further, ['further'])],
    ...exercise.decoys.map(({ steps }, at) => listSteps(steps, ['decoys', at, 'steps'])),
  ];
  for (const script of scripts) {
    const flaw = findScriptFlaw(exercise, script);
    if (flaw !== undefined) return reportFlaw(context, flaw);
  }
});

/** The schema of an exercise file. The exercise's id is not a field. */
export const exerciseSchema = packedExerciseSchema.superRefine((exercise, context) => {
  const flaw = context.issues.length > 0 ? undefined : findCulpritFlaw(exercise);
  if (flaw !== undefined) reportFlaw(context, flaw);
});

/** Returns the error for the first `culprit` that is a sentence, and so identifies no event. */
export function findCulpritFlaw({ bugs = [] }: ExerciseFields): FieldFlaw | undefined {
  const at = bugs.findIndex(({ culprit }) => toEventPattern(culprit) === undefined);
  if (at < 0) return undefined;
  return {
    path: ['bugs', at, 'culprit'],
    message:
      'culprit cannot be a sentence; write the node, kind and fields of the event, as in { node: n2, event: vote, where: { candidate: n1 } }',
  };
}

/**
 * Returns the steps of the solution, followed by the steps that meet the bonus objectives, if there are any.
 */
export function getSolutionWithBonusSteps({
  solution,
  further = [],
}: Pick<ExerciseFields, 'solution' | 'further'>): unknown[] {
  return [...(solution as unknown[]), ...(further as unknown[])];
}

/** Validates that bonus objectives come last and have both an explanation and steps that meet them. */
function* flawsOfBonus({ objectives, further }: ExerciseFields): Generator<FieldFlaw> {
  const first = objectives.findIndex(({ bonus }) => bonus);
  if (first === 0)
    yield {
      path: ['objectives', 0, 'bonus'],
      message: 'the first objective cannot be a bonus; at least one must be required',
    };
  for (const [at, { bonus, explain }] of objectives.entries())
    if (bonus !== (explain !== undefined))
      yield {
        path: ['objectives', at],
        message: '"explain" is required for a bonus objective and not allowed for other objectives',
      };
  const late = objectives.findIndex(({ bonus }, at) => first >= 0 && at > first && !bonus);
  if (late > 0)
    yield {
      path: ['objectives', late],
      message: 'bonus objectives must come after all required objectives',
    };
  if (first >= 0 && further === undefined)
    yield {
      path: ['objectives', first, 'bonus'],
      message: 'a bonus objective requires "further", the steps that meet it after the solution',
    };
  if (first < 0 && further !== undefined)
    yield {
      path: ['further'],
      message: '"further" requires a bonus objective',
    };
}

/** Yields an error for each reference to an undefined objective, button or bug. */
function* unknownNames({
  objectives,
  offers,
  questions,
  decoys,
  bugs,
}: ExerciseFields): Generator<FieldFlaw> {
  const ids = objectives.map((one) => one.id);
  const noObjective = (name: string): Flaw => describeUnknownWord('objective', name, ids);
  for (const [at, { unmet }] of decoys.entries())
    for (const one of unmet)
      if (!ids.includes(one)) yield { path: ['decoys', at, 'unmet'], ...noObjective(one) };
  for (const [at, { after, before, choices }] of questions.entries()) {
    for (const [field, name] of Object.entries({ after, before }))
      if (name !== undefined && !ids.includes(name))
        yield { path: ['questions', at, field], ...noObjective(name) };
    for (const [place, { when: wanted }] of choices.entries())
      if (wanted?.kind === 'planted' && !bugs?.some(({ bug }) => bug === wanted.bug))
        yield {
          path: ['questions', at, 'choices', place, 'when'],
          ...describeUnknownWord('bug', wanted.bug, bugs?.map(({ bug }) => bug) ?? []),
          message: `this exercise does not have the bug ${wanted.bug}`,
        };
  }
  for (const [name, { during = [] }] of Object.entries(offers))
    for (const one of during)
      if (!ids.includes(one)) yield { path: ['offers', name, 'during'], ...noObjective(one) };
  const acts: readonly string[] = [...EXERCISE_ACTIONS, ...EXERCISE_PANEL_ACTIONS];
  for (const [at, { moments }] of objectives.entries())
    for (const [place, { did, when: wanted }] of moments.entries()) {
      const names = [
        typeof did === 'string' && !acts.includes(did) ? did : undefined,
        wanted !== undefined && 'offer' in wanted ? wanted.offer : undefined,
      ];
      for (const name of names)
        if (name !== undefined && offers[name] === undefined)
          yield {
            path: ['objectives', at, 'moments', place],
            ...describeUnknownWord(
              'name',
              name,
              name === did ? [...acts, ...Object.keys(offers)] : Object.keys(offers),
            ),
            message: `"${name}" is neither an action nor an offer`,
          };
    }
}

/**
 * Returns the exercise with one of its planted bugs selected. An exercise without bugs is returned unchanged.
 * Throws {@link FileError} if the exercise has a `problem`.
 *
 * @param number The index of the bug. It wraps around if it exceeds the number of bugs.
 */
export function selectPlantedBug(exercise: Exercise, number: number): Exercise {
  const { bugs, hints, explain, problem } = exercise;
  if (problem !== undefined) throw new FileError(problem);
  const place = number % (bugs?.length ?? 1);
  const one = bugs?.[place];
  if (one === undefined) return exercise;
  const extra = { hints: [...hints, one.hint], explain: `${one.explain} ${explain}` };
  return { ...exercise, ...extra, drawn: place + 1 };
}

/** Names the exercise after its file, as the built-in ones are. Use `parseCourse` for a file that results refer to. */
export function parseExercise(file: string, text: string): Exercise {
  const { value } = readYaml(file, text, exerciseSchema);
  return { ...value, id: toExerciseId(file) };
}

/** Derives a valid exercise id from an arbitrary file name or title. */
export function toExerciseId(file: string): string {
  const title = path.basename(file);
  const name = title
    .replace(/\.ya?ml$/i, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const isWhole = /^[\x20-\x7e]*$/.test(title);
  // Add a hash so that different titles in non-Latin scripts get different ids.
  const extra = isWhole ? '' : createHash('sha256').update(title).digest('hex').slice(0, 8);
  return [name.slice(0, 48), extra].filter((part) => part !== '').join('-') || 'exercise';
}
