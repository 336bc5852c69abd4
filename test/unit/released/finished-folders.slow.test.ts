/** Repeats the commands with `--out` on the folders that they finished in each release. */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { getOutFolder, MEDIANS_FILE, OUT_COMMANDS, RELEASES_FOLDER } from '../../released/stored-releases.ts';
import { callCli } from '../../support/call-cli.ts';

type Name = keyof typeof OUT_COMMANDS;

const WARNING = 'Quorum Lab has been corrected since these trials ran';
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-finished-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const listReleases = (name: Name): string[] =>
  readdirSync(RELEASES_FOLDER).filter((release) => existsSync(path.join(getOutFolder(release), name)));
const readJson = (...parts: string[]) => JSON.parse(readFileSync(path.join(...parts), 'utf8'));

/** Repeats a command on a copy of its folder. Later flags replace those of the stored command. */
async function repeat(release: string, name: Name, ...flags: string[]) {
  const out = mkdtempSync(path.join(folder, `${release}-`));
  cpSync(path.join(getOutFolder(release), name), out, { recursive: true });
  return { out, ...(await callCli(...OUT_COMMANDS[name], ...flags, '--out', out)) };
}

it('has a folder of every release that had the command', () => {
  const withWhatIf = ['aa1083f2', '517e0098', '4c86a97e'];
  const all = ['410db25', '543dbc1b', 'ebc2a31f', '00fe8b83', ...withWhatIf];
  expect(listReleases('experiment')).toEqual(expect.arrayContaining(all));
  for (const name of ['what-if', 'what-if-change'] as const)
    expect(listReleases(name)).toEqual(expect.arrayContaining(withWhatIf));
});

it.each(listReleases('experiment'))('experiment prints the medians of %s', async (release) => {
  const { code, stdout, stderr } = await repeat(release, 'experiment', '--json');
  expect(code, stderr).toBe(0);
  const { points, corrections } = JSON.parse(stdout);
  expect(points.map(({ p50 }) => p50)).toEqual(readJson(getOutFolder(release), MEDIANS_FILE));
  expect(stderr.includes(WARNING)).toBe(corrections !== undefined);
});

describe.each(['what-if', 'what-if-change'] as const)('%s', (name) => {
  it.each(listReleases(name))('gives the values of %s, and runs no trial', async (release) => {
    const stored = readJson(getOutFolder(release), name, 'answer.json');
    const { code, stdout, stderr, out } = await repeat(release, name, '--json');
    expect(code, stderr).toBe(0);
    const answer = JSON.parse(stdout);
    const listValues = ({ baseline, changes }) =>
      Object.fromEntries([baseline, ...changes].map((row) => [row.name, row.values]));
    expect(listValues(answer)).toEqual(listValues(stored));
    expect(answer.recommended).toBe(stored.recommended);
    expect(stderr).not.toMatch(/\d+ of \d+ trials/);
    expect(stderr.includes(WARNING)).toBe(answer.corrections !== undefined);
    if (answer.corrections !== undefined) expect(readJson(out, 'answer.json')).toEqual(stored);
  });
});

it('what-if refuses its own folder after an edit of the scenario', async () => {
  const [file, out] = [path.join(folder, 'crash.yaml'), path.join(folder, 'edited')];
  const ask = (after: string) => {
    const steps = [{ after, kill: 'leader' }, { wait: 'leader elected' }, { end: 'run' }];
    const scenario = {
      format: 'quorum-lab/scenario',
      version: 1,
      title: 'Crash',
      cluster: { nodes: 3 },
      steps,
    };
    writeFileSync(file, JSON.stringify(scenario));
    return callCli('what-if', file, '--nodes=5', '--trials=2', '--out', out);
  };
  expect((await ask('1s')).code).toBe(0);
  expect(await ask('2s')).toMatchObject({ code: 2, stdout: '' });
});

describe('what-if on a folder from before a correction', () => {
  it('judges fewer trials if asked to, and warns in the text', async () => {
    const { baseline } = readJson(getOutFolder('517e0098'), 'what-if-change/answer.json');
    const fewer = JSON.parse((await repeat('517e0098', 'what-if-change', '--trials=2', '--json')).stdout);
    expect(fewer.trials).toBe(2);
    expect(baseline.values).toEqual(expect.arrayContaining(fewer.baseline.values));
    expect(fewer.corrections.reasons.map(({ code }) => code)).not.toContain('other-model');
    const { stdout } = await repeat('517e0098', 'what-if-change');
    expect(stdout).toContain('An earlier version computed this answer, which may be wrong');
  });

  it('says if the earlier version ran other scenarios', async () => {
    const { stdout } = await repeat('aa1083f2', 'what-if-change');
    expect(stdout.replaceAll('\n', ' ')).toContain(
      'The answer may be wrong: it ran other scenarios, so either your input or the lab’s model of it has changed',
    );
  });

  it.each(
    ['aa1083f2', '517e0098'].flatMap((release) =>
      ['--trials=4', '--nodes=7', '--timers=2'].map((flag) => ({ release, flag })),
    ),
  )('refuses to add the trials of $flag to $release', async ({ release, flag }) => {
    expect(await repeat(release, 'what-if-change', flag)).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('Choose another folder with --out.'),
    });
  });
});
