/** Writes a change of one step into the text of an exercise, and keeps what the teacher wrote. */
import { isDeepStrictEqual } from 'node:util';
import { editYaml, type YamlEdit } from '../../text/edit-yaml.ts';
import type { ExerciseFields } from '../exercise-fields.ts';
import { buildExercise, REPLACEMENT_WORDS } from './build-exercise.ts';
import type { Draft } from './draft.ts';
import { ORIGIN_COMMENT } from './format-draft.ts';

type Built = ReturnType<typeof buildExercise>;

/** `exercise` and `from` are read from `text`. `to` adds, replaces or removes the objective at index `at`. */
export function editSteps(
  text: string,
  exercise: ExerciseFields,
  from: Draft,
  to: Draft,
  at: number,
): string {
  const [before, after] = [buildExercise(from), buildExercise(to)];
  const isShorter = to.objectives.length < from.objectives.length;
  const [removed, added] = [before.objectives[at], isShorter ? undefined : after.objectives[at]];
  const id = (removed ?? added)?.id ?? '';
  const ownTools = exercise.tools.filter(
    (tool) => after.tools.includes(tool) || !before.tools.includes(tool),
  );
  const newTools = after.tools.filter(
    (tool) => !before.tools.includes(tool) || (added !== undefined && tool === to.objectives[at]?.kind),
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
    ...listLaterStepEdits(exercise, to, before, after, at),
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

/** Updates the steps that follow the one that was removed at index `at`. */
function listLaterStepEdits(
  { objectives }: ExerciseFields,
  to: Draft,
  before: Built,
  after: Built,
  at: number,
): YamlEdit[] {
  return objectives.slice(at + 1).flatMap(({ text }, offset) => {
    const place = at + offset;
    const path = ['objectives', place];
    const [action] = after.objectives[place]?.moments ?? [];
    const isSameAction = isDeepStrictEqual(action, before.objectives[place + 1]?.moments[0]);
    const words = renumberSteps(text, at + 1);
    return [
      {
        path: [...path, 'text'],
        value: to.objectives[place]?.isReplacement ? words : words.replace(REPLACEMENT_WORDS, ''),
      },
      { path: [...path, 'keeps'], value: after.objectives[place]?.keeps },
      ...(isSameAction ? [] : [{ path: [...path, 'moments', 0], value: action }]),
    ];
  });
}

/** Corrects the references to steps in a text. A node from the removed step is now described by its role. */
function renumberSteps(text: string, removed: number): string {
  const node = new RegExp(
    `(?:(?:the|a) )?(?:old )?(leader|follower|node)(?: \\d)? (?:that you [a-z ]+? in|from) step ${removed}\\b`,
    'g',
  );
  return text
    .replace(node, (_, noun: string) => (noun === 'leader' ? 'the leader' : `a ${noun}`))
    .replace(/(?<=\b[Ss]tep )\d+/g, (step) => String(Number(step) > removed ? Number(step) - 1 : step));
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
