import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../src-main/experiments/trials/results-file.ts';
import { runExperiment } from '../../../src-main/experiments/trials/run-experiment.ts';
import { getTrialTracePath } from '../../../src-main/experiments/trials/trial.ts';

const text = `format: quorum-lab/experiment
version: 1
title: Process crashes
engine: process
scenario:
  cluster: { nodes: 3, profile: raft-paper, options: { electionTimeoutMs: { min: 500, max: 1000 } } }
  workload: { clients: 4, perSecond: 200 }
  steps:
    - wait: { operations: 20 }
    - kill: leader
    # Reset the workload, so that no operation scheduled before the crash is still queued.
    - workload: { clients: 4 }
    - wait: leader elected
    - wait: { operations: 20 }
    - end: run
trials: 2
quantiles: [50]
traces: all
measures: [election, commitLatencyP99]
`;

it('Trials on real processes record machine noise, keep their traces, and resume after an interruption', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-trials-'));
  const experiment = parseExperiment('crashes.yaml', text);
  const results = ResultsFile.open(path.join(folder, 'results.db'), experiment, {
    text,
    versions: {},
    machine: {},
  });
  const plan = { experiment, file: 'crashes.yaml', text, results, folder, threads: 1 };
  try {
    const ended = new AbortController();
    let isOver = false;
    const running = runExperiment({ ...plan, signal: ended.signal }).finally(() => (isOver = true));
    const second = path.join(folder, getTrialTracePath({ point: 0, number: 2 }));
    const begun = async (): Promise<void> => {
      while (!isOver && !existsSync(second)) await wait(10);
    };
    await Promise.race([running, begun()]);
    ended.abort();
    expect(await running).toBe(false);
    expect([...results.done(0)]).toEqual([1]);
    expect(existsSync(second)).toBe(false);
    const first = results.read(0, 2);

    expect(await runExperiment(plan)).toBe(true);
    const trials = results.read(0, 2);
    expect(trials).toHaveLength(2);
    expect(trials[0]).toEqual(first[0]);
    for (const { failure, readings, noise, trace } of trials) {
      expect(failure).toBeNull();
      expect(readings['election']).toBeGreaterThan(0);
      // Operations that were scheduled while there was no leader had to wait for the next leader, so the
      // election shows in the p99 latency. That is a lower bound if the trial ends before their queue has drained.
      const p99 = readings['commitLatencyP99'];
      expect(typeof p99 === 'object' ? p99?.atLeast : p99).toBeGreaterThan(Number(readings['election']) / 2);
      expect(noise?.timerLateMsP50).toBeGreaterThanOrEqual(0);
      expect(existsSync(path.join(folder, trace ?? ''))).toBe(true);
    }
  } finally {
    results.close();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  }
});
