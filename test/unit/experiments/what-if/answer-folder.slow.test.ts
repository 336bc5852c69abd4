/** Tests that the folder of `what-if --out` answers only for the input that it was made from. */
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { KEPT_RUNS, readRuns, writeLogs } from '../../../servers/causes/stored-runs.ts';
import { callCli } from '../../../support/call-cli.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
const [logs, finished] = [folder.file('logs'), folder.file('finished')];
const ask = (input: string, out: string, trials = 2) =>
  callCli('what-if', input, '--nodes=5', `--trials=${trials}`, '--json', '--out', out);
const refusal = (text: string) => ({ code: 2, stdout: '', stderr: expect.stringContaining(text) });
let answer;

function copy(from: string): string {
  const to = folder.file('copy');
  cpSync(from, to, { recursive: true });
  return to;
}

function copyWithLongerTimeout(): string {
  const other = copy(logs);
  for (const file of readdirSync(other).map((name) => path.join(other, name)))
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replaceAll('"election-timeout":"1s"', '"election-timeout":"5s"'),
    );
  return other;
}

beforeAll(async () => {
  writeLogs(logs, readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-disruptive-member'))[0]!.logs);
  answer = JSON.parse((await ask(logs, finished)).stdout);
});

it('resumes with the same logs in another place, and counts the reused trials', async () => {
  expect(answer.reuse).toBeUndefined();
  const { stdout, stderr } = await ask(copy(logs), copy(finished), 3);
  expect(JSON.parse(stdout).reuse).toEqual({ reused: 4, ran: 2 });
  expect(stderr).toContain('reused 4 stored trials and ran 2');
});

it('refuses other logs, and keeps its answer', async () => {
  const out = copy(finished);
  expect(await ask(copyWithLongerTimeout(), out)).toEqual(refusal(`another input (${path.basename(logs)},`));
  const shown = await callCli('what-if', out, '--json');
  expect(JSON.parse(shown.stdout)).toEqual(answer);
  expect(shown.stderr).toContain(`stored answer for ${path.basename(logs)}`);
});

it('refuses a scenario that was edited', async () => {
  const [file, out] = [folder.file('crash.yaml'), folder.file('out')];
  const askAfter = (after: string) => {
    const steps = [{ after, kill: 'leader' }, { wait: 'leader elected' }, { end: 'run' }];
    const head = { format: 'quorum-lab/scenario', version: 1, title: 'Crash' };
    writeFileSync(file, JSON.stringify({ ...head, cluster: { nodes: 3 }, steps }));
    return ask(file, out);
  };
  expect((await askAfter('1s')).code).toBe(0);
  expect(await askAfter('2s')).toEqual(refusal('another input'));
});

it('only shows a folder that other code made, or that has lost its trials', async () => {
  const [edited, bare] = [copy(finished), copy(finished)];
  openDatabase(path.join(edited, 'results.db')).exec(`UPDATE experiment SET code = 'other'`).close();
  rmSync(path.join(bare, 'results.db'));
  expect(await ask(logs, edited)).toEqual(refusal('an edited one'));
  expect(await ask(logs, bare)).toEqual(refusal('does not record its input'));
  for (const out of [edited, bare]) {
    const { corrections, ...shown } = JSON.parse((await callCli('what-if', out, '--json')).stdout);
    expect([shown, corrections.reasons[0].code]).toEqual([answer, 'other-version']);
  }
});

it('reads a folder as an input if it has logs beside a stored answer', async () => {
  const mixed = copyWithLongerTimeout();
  cpSync(finished, mixed, { recursive: true });
  const { stdout, stderr } = await callCli('what-if', mixed, '--nodes=5', '--trials=2', '--json');
  expect(stdout, stderr).not.toBe('');
  expect(JSON.parse(stdout).settings.electionTimeoutMs.min).toBe(5000);
});

it('explains what a stored answer cannot do', async () => {
  expect(await callCli('what-if', finished, '--trials=3')).toEqual(refusal('--trials cannot change'));
  expect(await callCli('what-if', '--out', logs)).toEqual(refusal('no readable answer.json'));
  expect(await callCli('what-if')).toEqual(refusal('needs an input'));
});
