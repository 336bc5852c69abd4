/** Adds a step to the end of a drafted exercise, replaces its last step, or removes any step. */
import type { StepChange } from '../../api/exercise-types.ts';
import { buildSolution, getHoldSeconds } from '../../exercises/draft/build-exercise.ts';
import {
  getNextNumber,
  getObjectiveId,
  type Draft,
  type DraftObjective,
} from '../../exercises/draft/draft.ts';
import { editSteps } from '../../exercises/draft/edit-steps.ts';
import { buildOffer } from '../../exercises/draft/list-run-actions.ts';
import {
  describeDependant,
  listNextSteps,
  listStepChanges,
  NOT_A_DRAFT,
} from '../../exercises/draft/list-step-changes.ts';
import { findLastEffects } from '../../exercises/draft/plan-draft.ts';
import { readDraft } from '../../exercises/draft/read-draft.ts';
import { rehearseLastStep } from '../../exercises/draft/rehearse-draft.ts';
import { removeStep } from '../../exercises/draft/remove-step.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import { buildAttemptScenario } from '../../exercises/exercise-scenario.ts';
import { parseExercise } from '../../exercises/exercise.ts';
import { SOLUTION_SCRIPT_NAME } from '../../exercises/scripted-attempt.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../scenarios/run-simulated.ts';
import { commandSchema } from '../../trace/model/commands/command-schema.ts';
import { parseConsoleLine } from '../../trace/model/commands/console-line.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { readDraftSource } from './plan-exercise.ts';

/** How many election timeouts a new step is observed for. */
const OBSERVED_TIMEOUTS = 4;

/** Returns the new text of the exercise. Rejects with a user-facing message. */
export async function changeExerciseSteps(text: string, change: StepChange): Promise<string> {
  if ('remove' in change) return removeStepFromText(text, change.remove);
  const { exercise, draft } = parseDraft(text);
  const { whyNotAdd, replacements } = listStepChanges(exercise);
  const { add, command, replacesLast = false } = change;
  if (replacesLast && replacements.length === 0)
    throw new Error('Another part of the file depends on the last step. Change it in the file first.');
  if (!replacesLast && whyNotAdd !== null) throw new Error(whyNotAdd);
  const at = draft.objectives.length - (replacesLast ? 1 : 0);
  const earlier = { ...draft, objectives: draft.objectives.slice(0, at) };
  return editSteps(text, exercise, draft, await addStep(exercise, earlier, add, command), at);
}

function parseDraft(text: string): { exercise: Exercise; draft: Draft } {
  const exercise = parseExercise('exercise', text);
  const draft = readDraft(exercise);
  if (draft === undefined) throw new Error(NOT_A_DRAFT);
  return { exercise, draft };
}

function removeStepFromText(text: string, id: string): string {
  const { exercise, draft } = parseDraft(text);
  const at = draft.objectives.map(getObjectiveId).indexOf(id);
  const step = draft.objectives[at];
  if (step === undefined) throw new Error(`The exercise has no step with the id ${id}.`);
  const obstacle = listStepChanges(exercise).whyNotRemove ?? describeDependant(exercise, at);
  if (obstacle !== null) throw new Error(obstacle);
  // A solution that promotes a node without adding it is not a valid file, so the promotion goes too.
  const promotion = draft.objectives.find(
    ({ kind, addedId }) => kind === 'promote' && addedId === step.addedId,
  );
  return step.kind === 'add' && promotion !== undefined
    ? removeStepFromText(removeStepFromText(text, getObjectiveId(promotion)), id)
    : editSteps(text, exercise, draft, removeStep(draft, at), at);
}

async function addStep(exercise: Exercise, draft: Draft, choice: string, command = ''): Promise<Draft> {
  const at = draft.objectives.length;
  const step = listNextSteps(exercise, draft).find(({ id }) => id === choice);
  if (step === undefined) throw new Error(`That step cannot follow step ${at}. Choose another one.`);
  const { kind, sides, label: origin } = step;
  const number = getNextNumber(draft);
  const id = getObjectiveId({ kind, number });
  const offer = kind === 'call' ? parseOffer(command) : undefined;
  const withEffects = (effects: DraftObjective['effects']): Draft => ({
    ...draft,
    objectives: [...draft.objectives, { kind, number, sides, origin, offer, effects }],
  });
  const seconds = getHoldSeconds(draft);
  const scenario = buildAttemptScenario(
    { ...exercise, offers: { ...exercise.offers, ...(offer && { [id]: offer }) } },
    SOLUTION_SCRIPT_NAME,
    [...buildSolution(withEffects([]), seconds), { after: `${OBSERVED_TIMEOUTS * seconds}s`, say: 'Done' }],
  );
  const effects = await withSimulatedTrace(
    planScenarioRun(scenario, { seed: 1 }),
    async ({ performed, traceFile }) =>
      // The rehearsal repeats a run that has failed, and names the step.
      performed.failure !== null
        ? []
        : withTraceQueries(traceFile, { foreign: false }, async (ask) =>
            findLastEffects(await readDraftSource(ask), sides[0]?.[0]?.name ?? id),
          ),
  );
  return rehearseLastStep(withEffects(effects));
}

function parseOffer(line: string): DraftObjective['offer'] {
  const parsed = parseConsoleLine(line, []);
  const command = parsed.kind === 'command' ? parsed.command : undefined;
  if (command === undefined || command.kind === 'cas' || 'read' in command || 'stale' in command)
    throw new Error('Type “put KEY VALUE”, “get KEY” or “delete KEY”, for example “put lamp on”.');
  if (!commandSchema.safeParse(command).success)
    throw new Error('The key is empty, or the key or the value is too long.');
  return buildOffer(command);
}
