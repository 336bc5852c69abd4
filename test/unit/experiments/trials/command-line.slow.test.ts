import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCli } from '../../../cluster/harness/run-cli.ts';
import { callCli } from '../../../support/call-cli.ts';

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('quorum-lab experiment', () => {
  it('prints the results of all ranges as one JSON object or on one screen, and progress on stderr', async () => {
    const few = ['--trials', '10', '--out', path.join(folder, 'few')];
    const { code, stdout, stderr } = await runCli('experiment', 'election-latency', ...few, '--json');
    expect(stderr).toMatch(/leave out p99[^]*100 of 100 trials/);
    expect(code).toBe(0);
    const report = JSON.parse(stdout) as { points: Record<string, unknown>[] };
    expect(report.points.map(({ range }) => range)).toEqual([
      '150-150',
      '150-151',
      '150-155',
      '150-175',
      '150-200',
      '150-300',
      '100-200',
      '50-100',
      '25-50',
      '12-24',
    ]);
    for (const range of report.points)
      expect(Object.keys(range)).toEqual(
        expect.arrayContaining(['trials', 'p10', 'p50', 'p90', 'max', 'mean', 'splitVoteRate', 'ksDistance']),
      );
    expect(report.points[5]).toMatchObject({ trials: 10, censored: 0, failed: 0 });
    expect(report).toMatchObject({ comparedWith: { range: '150-151' } });

    const brief = await callCli('experiment', 'election-latency', ...few);
    expect(brief.stdout.replace(folder, '')).toMatch(/^The median time to elect(.{0,100}\n){1,35}$/);
    expect(brief.stdout).toMatch(/^150-151 .*█$/m);
    const detailed = await callCli('experiment', 'election-latency', ...few, '--details');
    expect(detailed.stdout).toMatch(/splitVoteRateExpected: predicted[^]*compared with range 150-151/);
  });

  it.each([
    [['nothing'], 'Unknown experiment "nothing". Available experiments:'],
    [
      ['election-latency', '--trials', '50', '--quantiles', '99'],
      '--trials: 50 trials are too few for the quantile p99, which needs at least 100',
    ],
    [['election-latency', '--engine', 'steam'], 'Unknown engine "steam". Use process or simulation'],
    [['election-latency', '--quantiles', '0'], '--quantiles "0" is not a valid percentile'],
    [['election-latency', '--workers', '0'], '--workers must be an integer from 1'],
  ])('%s exits with code 2 and an explanation', async (args, reason) => {
    const { code, stdout, stderr } = await callCli('experiment', ...args);
    expect(code).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toContain(reason);
  });

  it('does not overwrite a file that is not a results file of this experiment', async () => {
    writeFileSync(path.join(folder, 'results.db'), 'something else');
    const { code, stderr } = await callCli('experiment', 'election-latency', '--out', folder);
    expect(code).toBe(2);
    expect(stderr).toContain('results.db is not an experiment results file');
  });
});

describe('a file with one trial and a control row', () => {
  function run(name: string, fields: string, ...flags: string[]): ReturnType<typeof callCli> {
    const file = path.join(folder, `${name}.yaml`);
    writeFileSync(
      file,
      `{ format: quorum-lab/experiment, version: 1, title: Control, trials: 1, measures: [election], ${fields},
      scenario: { cluster: { nodes: 3 }, steps: [<event>, { after: 1s, end: run }] } }`,
    );
    return callCli('experiment', file, '--out', path.join(folder, name), ...flags);
  }
  const grid = 'grid: { event: { nothing: { wait: 0ms }, killed: { kill: leader } } }';

  it('passes, and says why the row has no value', async () => {
    const { code, stdout } = await run('control', grid);
    expect(code).toBe(0);
    expect(stdout.replaceAll('\n', ' ')).toContain('no leader was replaced');
  });

  it('fails if a step of the control row fails', async () => {
    expect((await run('broken', grid.replace('wait: 0ms', 'restart: killed'))).code).toBe(1);
  });

  it('is checked after the flags have overridden it', async () => {
    const fields = `${grid}, quantiles: [75]`;
    expect((await run('strict', fields)).code).toBe(2);
    expect((await run('more', fields, '--trials', '4')).code).toBe(0);
    expect((await run('median', fields, '--quantiles', '50')).code).toBe(0);
  });
});
