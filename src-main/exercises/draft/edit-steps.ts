/** Writes a change of the last step into the text of an exercise, and keeps what the teacher wrote. */
import { isDeepStrictEqual } from 'node:util';
import { editYaml, type YamlEdit } from '../../text/edit-yaml.ts';
import type { ExerciseFields } from '../exercise-fields.ts';
import { buildExercise } from './build-exercise.ts';
import type { Draft } from './draft.ts';
import { ORIGIN_COMMENT } from './format-draft.ts';

type Built = ReturnType<typeof buildExercise>;

/** `exercise` and `from` are read from `text`. `to` adds, replaces or removes the last objective. */
export function editSteps(text: string, exercise: ExerciseFields, from: Draft, to: Draft): string {
  const [before, after] = [buildExercise(from), buildExercise(to)];
  const at = Math.max(from.objectives.length, to.objectives.length) - 1;
  const [removed, added] = [before.objectives[at], after.objectives[at]];
  const id = (removed ?? added)?.id ?? '';
  const ownTools = exercise.tools.filter(
    (tool) => after.tools.includes(tool) || !before.tools.includes(tool),
  );
  const newTools = after.tools.filter(
    (tool) => !before.tools.includes(tool) || tool === to.objectives[at]?.kind,
  );
  const hasOnlyThisOffer = Object.keys(exercise.offers).join() === id;
  // The comment that the draft put above a step would otherwise describe the next one that is added.
  const origin = new RegExp(
    `^ *# ${ORIGIN_COMMENT}.* at [\\d. min]+ s\\r?\\n(?=(?: *#.*\\r?\\n)* *- id: ${id}\\b)`,
    'm',
  );
  return editYaml(text.replace(origin, ''), [
    { path: ['objectives', at], value: added },
    // Drafts of earlier versions do not say which faults they keep.
    ...after.objectives
      .slice(0, at)
      .flatMap(({ keeps }, place) =>
        exercise.objectives[place]?.keeps ? [] : { path: ['objectives', place, 'keeps'], value: keeps },
      ),
    ...(removed ? [{ path: hasOnlyThisOffer ? ['offers'] : ['offers', id], value: undefined }] : []),
    ...(added ? [{ path: ['offers', added.id], value: after.offers?.[added.id] }] : []),
    { path: ['tools'], value: [...new Set([...ownTools, ...newTools])] },
    { path: ['solution'], value: after.solution },
    ...listDecoyEdits(exercise, before, after, removed?.id),
    ...(exercise.minutes === before.minutes ? [{ path: ['minutes'], value: after.minutes }] : []),
    ...exercise.questions.flatMap((question, place) =>
      question.before === id
        ? [
            { path: ['questions', place, 'final'], value: added ? undefined : true },
            { path: ['questions', place, 'before'], value: added?.id },
          ]
        : [],
    ),
  ]);
}

/** Replaces the draft's decoys. One that the teacher wrote or edited is removed only if it is about the removed step. */
function listDecoyEdits(
  { decoys }: ExerciseFields,
  before: Built,
  after: Built,
  removedId: string | undefined,
): YamlEdit[] {
  const isAmong = (list: readonly { steps: unknown }[], { steps }: { steps: unknown }): boolean =>
    list.some((one) => isDeepStrictEqual(one.steps, steps));
  const kept = decoys
    .map((decoy) => ({ ...decoy, unmet: decoy.unmet.filter((id) => id !== removedId) }))
    .filter((decoy) => {
      if (isAmong(before.decoys ?? [], decoy))
        return decoy.unmet.length > 0 && isAmong(after.decoys ?? [], decoy);
      const steps = decoy.steps as readonly { offer?: string }[];
      return decoy.unmet.length > 0 && !steps.some(({ offer = '' }) => offer === removedId);
    });
  const added = (after.decoys ?? []).filter(
    (decoy) => !isAmong(kept, decoy) && !kept.some(({ name }) => name === decoy.name),
  );
  const all = [...kept, ...added];
  return [{ path: ['decoys'], value: all.length === 0 ? undefined : all }];
}
