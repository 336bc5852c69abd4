/** `quorum-lab plan`: recommends timers and a cluster size for an operator's zones and disk. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import type { Plan } from '../../experiments/model/plan.ts';
import { TRIALS_MAX } from '../../experiments/model/results.ts';
import { computePlan } from '../../experiments/plan/compute-plan.ts';
import { PlanError } from '../../experiments/plan/plan-error.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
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
  const files = flags.out === undefined ? [] : saveExperiments(plan, flags.out);
  if (flags.json) {
    const { experiments: _, ...answer } = plan;
    printJson<'plan'>({ ...answer, files });
  } else printWithHints(addSavedFiles(formatPlan(plan, flags.details === true), plan, files));
  return plan.recommendation.row === null ? 1 : 0;
}

function saveExperiments({ experiments }: Plan, folder: string): string[] {
  try {
    mkdirSync(folder, { recursive: true });
    return experiments.map(({ file, text }) => {
      writeFileSync(path.join(folder, file), text);
      return path.resolve(folder, file);
    });
  } catch (error) {
    throw new UsageError(
      `--out: cannot save the experiments in ${folder} (${getErrorMessage(error)}). Choose another folder.`,
      {
        cause: error,
      },
    );
  }
}

function addSavedFiles({ text, hints }: Printout, { modelError }: Plan, files: readonly string[]): Printout {
  if (files.length === 0) return { text, hints };
  const command = formatCliCommand(`experiment FILE --system ${modelError.measuredOn}`);
  return {
    text: `${text}\n\n${['Saved experiments:', ...files].join('\n  ')}`,
    hints: [...hints, `To run an experiment on the real system: ${command}`],
  };
}
