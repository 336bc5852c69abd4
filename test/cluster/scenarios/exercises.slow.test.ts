/**
 * Runs the solution of an exercise on real processes, grades the trace, and checks that a copy gets the same
 * grade.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';
import type { AttemptGrade } from '../../../src-main/exercises/model/graded.ts';
import { serializeStudentResults } from '../../../src-main/exercises/results-file.ts';
import { callCli } from '../../support/call-cli.ts';
import { itInCampaign } from '../../support/full-size.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

const EXERCISE = 'see-an-election';

let folder: ScenarioFolder;
beforeAll(() => (folder = new ScenarioFolder()));
afterAll(() => folder.remove());

async function json<T>(...args: string[]): Promise<{ code: number; said: T }> {
  const { code, stdout } = await callCli(...args, '--json');
  return { code, said: JSON.parse(stdout) as T };
}

describe('an exercise on real processes', () => {
  it('is solved by its solution, and a copy of its trace gets the same grade', async () => {
    const trace = folder.trace('solved');
    const run = await json<AttemptGrade>('exercise', 'run', EXERCISE, '--trace', trace);
    expect(run).toMatchObject({ code: 0, said: { solved: true, understood: true, played: 'solution' } });

    const text = `${trace}.ndjson`;
    const copy = folder.trace('copy');
    expect((await callCli('trace', 'export', trace, '--format', 'ndjson', '--out', text)).code).toBe(0);
    expect((await callCli('trace', 'import', text, '--out', copy)).code).toBe(0);
    for (const file of [trace, copy]) {
      const { code, said } = await json<{ results: AttemptGrade[] }>('exercise', 'grade', file);
      expect(code).toBe(0);
      expect(said.results[0]?.objectives).toEqual(run.said.objectives);
      expect(said.results[0]?.understood).toBe(true);
    }

    for (const { event, atNs } of run.said.objectives) {
      const at = (atNs ?? 0) / 1e9;
      const around = ['--from', `${(at - 0.001).toFixed(6)}s`, '--to', `${(at + 0.001).toFixed(6)}s`];
      const { said } = await json<{ events: { id: string }[] }>('trace', 'events', trace, ...around);
      expect(said.events.map(({ id }) => id)).toContain(event);
    }
  });

  // Runs only in the exhaustive campaign, because the verification of each bundled exercise already covers
  // this case in the simulation.
  itInCampaign('is not solved by doing nothing, and every objective gives a reason', async () => {
    const { code, said } = await json<AttemptGrade>(
      'exercise',
      'run',
      EXERCISE,
      '--play',
      'nothing',
      '--trace',
      folder.trace('nothing'),
    );
    expect(code).toBe(1);
    expect(said.objectives.map(({ verdict }) => verdict)).toEqual(['not-yet', 'not-yet']);
    for (const { reason } of said.objectives) expect(reason).toMatch(/^\S.*\.$/);
  });
});

it('grades a folder of traces and results files into one table that contains no paths', async () => {
  const own = path.join(folder.path, 'handed-in');
  mkdirSync(own);
  const trace = folder.trace('handed-in/solved');
  const run = await json<AttemptGrade & { runId: string }>(
    'exercise',
    'run',
    EXERCISE,
    '--engine',
    'simulation',
    '--trace',
    trace,
  );
  const attempts = [{ ...run.said, solved: false }];
  const handedIn = { seat: 'K7QM', name: '@Ada', lab: '1.0.0', attempts };
  folder.write('handed-in/ada.json', serializeStudentResults(handedIn));
  folder.write('handed-in/other.json', '{"format": "something"}');
  const table = path.join(folder.path, 'table.csv');
  const { stderr } = await callCli('exercise', 'grade', own, '--csv', table);
  expect(stderr).toMatch(/other\.json is not a results file/);
  const [head, row, end] = readFileSync(table, 'utf8').split('\r\n');
  expect(head).toMatch(/^seat,name,exercise,version,solved,/);
  // The trace and the results file describe the same attempt, so they give one row.
  expect(row.replace(/,c[\da-f]{8}$/, '')).toBe(
    `K7QM,'@Ada,${EXERCISE},1.0.0,no,0,2,1,0,0,1,0,0,,${run.said.runId},,no,0,0,${loadBuiltInExercise(EXERCISE).title},,,,`,
  );
  expect(end).toBe('');
});

it('reports a wrong first answer as solved but not understood, in run and in grade', async () => {
  const trace = folder.trace('missed');
  const expected = { solved: true, understood: false, quiz: { answers: [1, 2], isCorrect: true } };
  const run = await json(
    'exercise',
    'run',
    EXERCISE,
    '--engine',
    'simulation',
    '--answer',
    '1,2',
    '--trace',
    trace,
  );
  expect(run).toMatchObject({ code: 0, said: expected });
  expect(await json('exercise', 'grade', trace)).toMatchObject({ code: 0, said: { results: [expected] } });
});

it('rejects a trace that is not an exercise attempt, and an unknown exercise', async () => {
  const trace = folder.trace('other');
  expect((await callCli('run', 'stale-read', '--engine', 'simulation', '--trace', trace)).code).toBe(0);
  const graded = await callCli('exercise', 'grade', trace);
  expect(graded).toMatchObject({ code: 2, stdout: '' });
  expect(graded.stderr).toContain('is not an exercise attempt');
  const unknown = await callCli('exercise', 'run', 'no-such');
  expect(unknown.code).toBe(2);
  expect(unknown.stderr).toMatch(/Unknown exercise "no-such"\. Available exercises: see-an-election/);
});
