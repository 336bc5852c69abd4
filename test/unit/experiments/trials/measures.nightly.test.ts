/** Checks the SQL file that defines the measures against the code that computes them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MEASURES_BY_ID } from '../../../../src-main/experiments/measures/measures.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { recordSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { sqlIn } from '../../../golden/docs/sql.ts';

const [view = '', ...queries] = sqlIn('measures').split(/\n\n(?=-- )/);

const ONE_GROUP = [...MEASURES_BY_ID.values()].filter(({ needsGroups }) => !needsGroups).map(({ id }) => id);

/** An experiment whose configurations each exercise different behaviour. */
const experiment = parseExperiment(
  'measures.yaml',
  `format: quorum-lab/experiment
version: 1
title: Every measure
scenario:
  cluster: { nodes: 5, profile: raft-paper, options: <timers> }
  workload: { clients: 3, pause: 2ms to 12ms }
  steps:
    - { delay: { on: all, by: <delay>, messages: RequestVote } }
    - { after: 50ms to 150ms, kill: leader }
    - { wait: leader elected }
    - { after: 200ms, pause: leader, for: <pause>, as: stop }
    - { wait: leader elected }
    - { put: { key: x, value: 1, node: follower, outcome: ok } }
    - { wait: stop is over }
    - { snapshot: all }
    - repeat:
        times: 10
        steps: [{ get: { key: x, read: stale, node: follower } }]
    - { after: 300ms, end: run }
grid:
  timers: { usual: {}, tight: { electionTimeoutMs: { min: 150, max: 155 } }, asking: { preVote: true, checkQuorum: true } }
  delay: [0.1ms, 6ms]
  pause: [1s]
trials: 100
measures: [${[...ONE_GROUP].join(', ')}]
`,
);

let folder: string;
const trials: { readonly result: TrialResult; readonly trace: string }[] = [];
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-measures-'));
  for (const point of experiment.points.keys()) {
    const trace = path.join(folder, `${point}.qlab`);
    trials.push({ result: await recordSimulatedTrial(experiment, { point, number: 1 }, trace), trace });
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('the SQL of the measures', () => {
  it('covers every measure that the checks do not count, with SQL that agrees with the gauges', () => {
    const told = new Set<string>();
    for (const { result, trace } of trials) {
      expect(result).toMatchObject({ failure: null, unmet: [] });
      const database = openDatabase(trace, { readonly: true });
      database.exec(view);
      for (const query of queries) {
        const row = database.prepare(query).get() as Record<string, number | null>;
        for (const [measure, value] of Object.entries(row)) {
          if (MEASURES_BY_ID.has(measure)) told.add(measure);
          // Skip measures that need a trace. They are computed by this same SQL,
          // so comparing them would prove nothing; `known-answers.test.ts` tests them.
          if (MEASURES_BY_ID.get(measure)?.isUntraced === undefined) continue;
          const reading = result.readings[measure];
          const atLeast = row[`${measure}AtLeast`] ?? null;
          if (value === null)
            expect(reading, measure).toEqual(
              atLeast === null ? null : { atLeast: expect.closeTo(atLeast, 4) },
            );
          else expect(reading, `${measure} of trial ${result.point}`).toBeCloseTo(value, 6);
        }
      }
      database.close();
    }
    expect([...told].sort()).toEqual([...ONE_GROUP].sort());
  });

  it('has SQL that reads each event only a few times', () => {
    const database = openDatabase(trials[0]?.trace ?? '', { readonly: true });
    const visits = new Map<unknown, number>();
    database.function('visit', (key) => visits.set(key, (visits.get(key) ?? 0) + 1).size);
    database.exec(view.replace('VIEW trial AS SELECT * FROM event WHERE', '$& visit(key) AND'));
    const most = queries.map((query) => {
      visits.clear();
      database.prepare(query).get();
      const count = [...visits.values()].reduce((max, one) => Math.max(max, one), 0);
      expect(count, query).toBeLessThanOrEqual(4);
      return count;
    });
    expect(Math.max(...most)).toBeGreaterThan(0);
    database.close();
  });

  it('is checked against trials in which each measure is positive at least once', () => {
    // These measures are always zero in a correct Raft run. `costs.test.ts` and `new-leader.test.ts` cover
    // them with Paxos traces.
    const never = ['lostWrites', 'logGaps', 'slotsRecovered', 'electedBehind'];
    for (const id of ONE_GROUP)
      if (!never.includes(id))
        expect(
          trials.some(({ result }) => typeof result.readings[id] === 'number' && result.readings[id] > 0),
          id,
        ).toBe(true);
  });
});
