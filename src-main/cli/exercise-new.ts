/** `quorum-lab exercise new`: drafts an exercise from a trace or a scenario. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { DraftError, type Draft } from '../exercises/draft/draft.ts';
import { formatDraft } from '../exercises/draft/format-draft.ts';
import { rehearseDraft } from '../exercises/draft/rehearse-draft.ts';
import { planExerciseFromRun, planExerciseFromScenario } from '../lab/authoring/plan-exercise.ts';
import { readScenario } from '../scenarios/scenario.ts';
import { loadScenarioByName } from '../scenarios/user-scenarios.ts';
import { pluralize } from '../text/words.ts';
import { print, printJson, printWarning, UsageError } from './output.ts';
import { writeOutput } from './traces/text-output.ts';
import { withTraceReader } from './traces/trace-file.ts';
import { assertReplaceable } from '../formats/files/assert-replaceable.ts';

export async function createExercise(
  file: string,
  { from, force, json }: { from: string; force?: true; json?: true },
): Promise<void> {
  const assertUnused = (): void => assertReplaceable({ file, inputs: [from], force });
  assertUnused();
  const draft = await plan(from)
    .then(rehearseDraft)
    .catch((error: unknown) => {
      throw error instanceof DraftError ? new UsageError(error.message, { cause: error }) : error;
    });
  assertUnused();
  writeOutput('exercise new', file, formatDraft(draft));
  const { objectives, notes } = draft;
  if (json)
    return printJson<'exercise new'>({ file: path.resolve(file), objectives: objectives.length, notes });
  for (const note of notes) printWarning(note);
  print(
    `Wrote ${file} with ${pluralize(objectives.length, 'objective')}. Add your own texts and a question.`,
  );
}

async function plan(from: string): Promise<Draft> {
  if (/\.ya?ml$/i.test(from)) return planExerciseFromScenario(readScenario(from).scenario);
  if (/^[a-z0-9][a-z0-9/-]*$/.test(from) && !existsSync(from))
    return planExerciseFromScenario(loadScenarioByName(from).scenario);
  return withTraceReader(from, (reader) =>
    planExerciseFromRun((query, params) => reader.query(query, params)),
  );
}
