/** Recovers the draft from which an exercise was built, so that its steps can be changed. */
import { isDeepStrictEqual } from 'node:util';
import { listActionTargets, type ExerciseCheckpoint } from '../checkpoints.ts';
import type { ExerciseFields } from '../exercise-fields.ts';
import { buildSolution, DRAFT_ACTION_KINDS, getHoldSeconds } from './build-exercise.ts';
import {
  getObjectiveId,
  ROLES,
  type Draft,
  type DraftEffect,
  type DraftNode,
  type DraftObjective,
} from './draft.ts';

interface SolutionStep {
  readonly after?: unknown;
  readonly add?: { readonly node?: string };
  readonly promote?: string;
  readonly parallel?: unknown;
}

/**
 * Returns undefined unless the objectives and the solution agree exactly as in a draft. The result lacks the words of
 * the objectives, which belong to the teacher by now.
 */
export function readDraft(exercise: ExerciseFields): Draft | undefined {
  const { title, setup, further, engines } = exercise;
  if (setup === undefined || (setup.steps ?? further) !== undefined || !engines.includes('simulation'))
    return undefined;
  const solution = exercise.solution as readonly SolutionStep[];
  // The steps for each objective begin with a pause.
  const starts = solution.flatMap(({ after }, at) => (after === undefined ? [] : [at]));
  const objectives = exercise.objectives.flatMap(
    ({ id, moments: [action, ...effects] }, at): DraftObjective[] => {
      const number = Number(id.split('-').at(-1));
      const kind = DRAFT_ACTION_KINDS.find((one) => getObjectiveId({ kind: one, number }) === id);
      if (kind === undefined || action?.did === undefined) return [];
      const steps = solution.slice(starts[at], starts[at + 1]);
      const offer = exercise.offers[id];
      return [
        {
          kind,
          number,
          origin: `Step ${at + 1}`,
          sides: kind === 'reconnect' ? [] : readSides(action),
          effects: effects.map(readEffect),
          offer: offer && { label: offer.label, do: offer.do as object },
          addedId: steps.flatMap(({ add, promote }) => add?.node ?? promote ?? [])[0],
          isReplacement: kind === 'partition' && steps.some(({ parallel }) => parallel !== undefined),
        },
      ];
    },
  );
  const draft: Draft = {
    title,
    cluster: setup.cluster as Draft['cluster'],
    workload: setup.workload as Draft['workload'],
    // The first pause is the election timeout, rounded up.
    timeoutMs: Number.parseInt(String(solution[0]?.after)) * 1000 - 1,
    objectives,
    notes: [],
  };
  const isWhole = objectives.length === exercise.objectives.length;
  return isWhole && isDeepStrictEqual(buildSolution(draft, getHoldSeconds(draft)), solution)
    ? draft
    : undefined;
}

function readSides(action: ExerciseCheckpoint): DraftNode[][] {
  const { did, as = [] } = action;
  const aliases = [as].flat();
  const nodes = (did === 'add' ? aliases : listActionTargets(action)).map((target, at): DraftNode => {
    const role = ROLES.find((one) => one === target);
    return role === undefined ? { name: target, words: target } : { name: aliases[at] ?? target, role };
  });
  if (typeof did === 'object' && Array.isArray(did.partition))
    return did.partition.map((side) => nodes.splice(0, side.length));
  return nodes.map((node) => [node]);
}

function readEffect({ when, none, for: forMs, while: guard }: ExerciseCheckpoint): DraftEffect {
  return {
    condition: (when ?? none)?.sentence ?? '',
    ...(forMs !== undefined && { lasts: none === undefined ? 'when' : 'none' }),
    ...(guard && { guard: guard.sentence, words: '' }),
  };
}
