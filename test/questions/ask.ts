/** Asks a question as the window does: it stores the file, runs it, and reads the results. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { writeQuestionFile } from '../../src-main/experiments/questions/write-question-file.ts';
import { queryHandlers } from '../../src-main/experiments/results/query-handlers.ts';
import { runExperimentRequest } from '../../src-main/experiments/results/run.ts';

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
