/** Asks a question as the window does: it stores the file, runs it, and reads the results. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readRow } from '../../src-main/experiments/conclusion/rows.ts';
import { writeQuestionFile } from '../../src-main/experiments/questions/write-question-file.ts';
import { queryHandlers } from '../../src-main/experiments/results/query-handlers.ts';
import { runExperimentRequest } from '../../src-main/experiments/results/run.ts';
import { parseExperiment } from '../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../src-main/experiments/trials/simulated-trial.ts';

export function toExperiment(question) {
  return parseExperiment('question.yaml', writeQuestionFile(question).text, null);
}

/** Runs trials of one grid point in this thread, and returns the row of the first measure. Throws if a step fails. */
export async function runPoint(experiment, point, count) {
  const trials = [];
  for (let number = 1; number <= count; number++) {
    const trial = await runSimulatedTrial({ ...experiment, checkRules: false }, { point, number });
    if (trial.failure !== null) throw new Error(trial.failure);
    trials.push(trial);
  }
  const [measure] = experiment.measures;
  const affected = trials.filter(({ readings }) => readings[measure] > 0).length;
  return { ...readRow(experiment.points[point].labels, trials, measure), affected };
}

export function ask(question, engine = 'simulation') {
  return runInNewFolder(async (root) => {
    const { name, trials } = await queryHandlers.keep(root, writeQuestionFile(question));
    return { name, trials, engine };
  });
}

/** Returns the results, with the seconds and the CPU seconds of this process that they took. */
export async function runInNewFolder(prepare) {
  const root = mkdtempSync(path.join(tmpdir(), 'question-'));
  try {
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
    let id;
    await runExperimentRequest({
      root,
      order: await prepare(root),
      signal: new AbortController().signal,
      begun: (resultsId) => (id = resultsId),
      progress: () => {},
    });
    const results = await queryHandlers.outcome(root, { id });
    const { user, system } = process.cpuUsage(startCpu);
    return { results, seconds: (performance.now() - startMs) / 1_000, cpuSeconds: (user + system) / 1e6 };
  } finally {
    rmSync(root, { recursive: true });
  }
}
