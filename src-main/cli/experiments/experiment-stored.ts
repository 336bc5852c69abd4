/** `quorum-lab experiment --out FOLDER`: prints and exports the stored results of any version, and runs no trial. */
import { existsSync, globSync } from 'node:fs';
import path from 'node:path';
import { findChanges } from '../../experiments/results/changes.ts';
import { ExperimentResultsDatabase } from '../../experiments/results/saved-results.ts';
import { readStoredOutline } from '../../experiments/results/stored-outline.ts';
import {
  getMaxTrialCount,
  listSupportedQuantiles,
  type ExperimentOutline,
} from '../../experiments/trials/experiment.ts';
import { getResultsFilePath } from '../../experiments/trials/results-location.ts';
import { countRequiredTrials } from '../../experiments/trials/run-experiment.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { formatInteger } from '../../text/amounts.ts';
import { formatList, pluralize } from '../../text/words.ts';
import { printWarning, UsageError } from '../output.ts';
import type { ExperimentFlags } from './experiment-flags.ts';
import { parseReportFlags, reportResults, reportShard } from './experiment-report.ts';
import { applySelectionFlags } from './experiment-selection.ts';
import { refuseFlags, SHARD_FLAGS } from './experiment-shards.ts';
import { FIGURE_FLAGS } from './experiment-figure.ts';

const FOLDERS_LISTED_MAX = 3;

/** Returns the exit code, which is 1 for an interrupted experiment. */
export async function reportStoredResults(flags: ExperimentFlags): Promise<number> {
  if (flags.out === undefined)
    throw new UsageError(
      'experiment needs a file or the name of an experiment, or --out with stored results.',
    );
  refuseFlags(
    flags,
    ['engine', 'system', 'timeouts', ...SHARD_FLAGS],
    'Without an experiment, no trial runs.',
  );
  const saved = openResults(flags.out);
  try {
    const { state, done } = saved.summary('');
    if (state === 'running')
      throw new UsageError(`${saved.file} is being written by another lab. Wait for it to finish.`);
    const { shard, builtIn, name = builtIn ?? saved.head.title } = saved.asked;
    const isComplete = saved.head.finished_at !== null;
    const shortfall = `The experiment in ${saved.file} was interrupted after ${pluralize(done, 'trial')}.`;
    const changes = findChanges(saved);
    if (shard !== undefined) {
      refuseFlags(flags, FIGURE_FLAGS, 'Shards have no figure, but merge can draw one.');
      if (!isComplete) throw new UsageError(`${shortfall} Run the shard again.`);
      return reportShard(name, { shard, trials: done, ran: 0, file: saved.file, changes }, flags);
    }
    const { experiment, counted } = selectTrials(saved, flags, isComplete);
    if (!isComplete) printWarning(shortfall);
    const request = parseReportFlags(experiment, flags);
    const code = await reportResults(name, saved, request, { experiment, counted, changes }, 0);
    return isComplete ? code : 1;
  } finally {
    saved.close();
  }
}

function openResults(folder: string): ExperimentResultsDatabase {
  const file = getResultsFilePath(path.resolve(folder));
  if (!existsSync(file)) {
    const name = path.basename(file);
    const inner = globSync([`*/${name}`, `*/*/${name}`], { cwd: folder }).sort();
    const listed = inner.slice(0, FOLDERS_LISTED_MAX).map((one) => path.join(folder, path.dirname(one)));
    const remedy =
      inner.length > 0
        ? `Give one of its folders, such as ${formatList(listed)}`
        : 'To run an experiment, name it too';
    throw new UsageError(`${folder} has no ${name}. ${remedy}.`);
  }
  try {
    return new ExperimentResultsDatabase(file);
  } catch (cause) {
    throw new UsageError(`Cannot read the results in ${file}: ${getErrorMessage(cause)}`, { cause });
  }
}

/** Applies the flags to the settings of the most recent run, and counts the trials of each grid point to report. */
function selectTrials(
  saved: ExperimentResultsDatabase,
  flags: ExperimentFlags,
  isComplete: boolean,
): { experiment: ExperimentOutline; counted: number[] } {
  const stored = readStoredOutline(saved);
  // An earlier run in this folder may have selected other grid points.
  const chosen = flags.only === undefined ? stored.chosen : [...stored.points.keys()];
  const asked = applySelectionFlags({ ...stored, chosen }, flags, true);
  const counted = asked.points.map(({ labels }, point) => {
    if (!asked.chosen.includes(point)) return 0;
    const trials = saved.read(point, getMaxTrialCount(asked));
    // Trials finish out of order, so those after a gap would favour the short ones.
    const count = trials.filter(({ number }, at) => number === at + 1).length;
    const required = countRequiredTrials(asked, trials);
    if (count >= required || !isComplete) return Math.min(count, required);
    const where = Object.entries(labels).map(([name, value]) => ` for ${name}=${value}`);
    throw new UsageError(
      `${saved.file} has ${formatInteger(count)} of ${formatInteger(required)} trials${where.join(',')}. Ask for fewer, or name the experiment to run more.`,
    );
  });
  const present = asked.chosen.filter((point) => (counted[point] ?? 0) > 0);
  if (present.length === 0)
    throw new UsageError(`${saved.file} has no trials yet. Name the experiment to run them.`);
  if (isComplete) return { experiment: asked, counted };
  const fewest = Math.min(...present.map((point) => counted[point] ?? 0));
  const quantiles = listSupportedQuantiles(fewest, asked);
  return { experiment: { ...asked, chosen: present, quantiles }, counted };
}
