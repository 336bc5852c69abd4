/** `quorum-lab plan`: recommends timers and a cluster size for an operator's zones and disk. */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import type { Plan } from '../../experiments/model/plan.ts';
import { TRIALS_MAX } from '../../experiments/model/results.ts';
import { computePlan } from '../../experiments/plan/compute-plan.ts';
import { PlanError } from '../../experiments/plan/plan-error.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { runInterruptibly } from '../interruptible.ts';
import {
  type Printout,
  printWithHints,
  parseIntegerFlag,
  printJson,
  UsageError,
  printNotice,
} from '../output.ts';
import { formatPlan } from './format-plan.ts';
import { FLAG_NAMES, readPlanRequest, type PlanFlags, SCRAPE_LIMIT } from './plan-flags.ts';
import { withPipedInputs } from '../traces/piped-inputs.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { writeOutput } from '../traces/text-output.ts';

/** Returns the exit code: 1 if no setting can be recommended or the user interrupts, and otherwise 0. */
export async function runPlanCommand(flags: PlanFlags): Promise<number> {
  const request = await withPipedInputs(
    flags.fsync ?? [],
    async (inputs) =>
      readPlanRequest({ ...flags, ...(flags.fsync && { fsync: inputs.map(({ file }) => file) }) }),
    { limit: SCRAPE_LIMIT },
  );
  const trials = parseIntegerFlag('--trials', flags.trials, 1, TRIALS_MAX);
  const plan = await runInterruptibly((signal) =>
    computePlan(request, { threads: availableParallelism(), trials, signal }),
  ).catch((error: unknown) => {
    if (!(error instanceof PlanError)) throw error;
    const place = error.field === 'fsync' ? flags.fsync?.join(' + ') : FLAG_NAMES[error.field];
    throw new UsageError(`${place}: ${error.message}`, { cause: error });
  });
  if (plan === undefined) {
    printNotice('Interrupted.');
    return 1;
  }
  const files = flags.out === undefined ? [] : saveExperiments(plan, flags.out, flags);
  if (flags.json) {
    const { experiments: _, ...answer } = plan;
    printJson<'plan'>({ ...answer, files });
  } else printWithHints(addSavedFiles(formatPlan(plan, flags.details === true), plan, files));
  return plan.recommendation.row === null ? 1 : 0;
}

function saveExperiments({ experiments }: Plan, folder: string, { fsync = [], force }: PlanFlags): string[] {
  const outputs = experiments.map(({ file, text }) => ({ file: path.resolve(folder, file), text }));
  for (const output of outputs) assertReplaceable({ ...output, inputs: fsync, force });
  for (const { file, text } of outputs) writeOutput('--out', file, text);
  return outputs.map(({ file }) => file);
}

function addSavedFiles({ text, hints }: Printout, { modelError }: Plan, files: readonly string[]): Printout {
  if (files.length === 0) return { text, hints };
  const command = formatCliCommand(`experiment FILE --system ${modelError.measuredOn}`);
  return {
    text: `${text}\n\n${['Saved experiments:', ...files].join('\n  ')}`,
    hints: [...hints, `To run an experiment on the real system: ${command}`],
  };
}
