/** Repeats the commands with `--out` on the folders that they finished in each release. */
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { getOutFolder, MEDIANS_FILE, OUT_COMMANDS, RELEASES_FOLDER } from '../../released/stored-releases.ts';
import { callCli } from '../../support/call-cli.ts';

type Name = keyof typeof OUT_COMMANDS;

const WARNING = 'Another version of Quorum Lab, or an edited one, ran these trials';
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-finished-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const listReleases = (name: Name): string[] =>
  readdirSync(RELEASES_FOLDER).filter((release) => existsSync(path.join(getOutFolder(release), name)));
const readJson = (...parts: string[]) => JSON.parse(readFileSync(path.join(...parts), 'utf8'));

function copyFolder(release: string, name: Name): string {
  const out = mkdtempSync(path.join(folder, `${release}-`));
  cpSync(path.join(getOutFolder(release), name), out, { recursive: true });
  return out;
}

/** Repeats a command on a copy of its folder. Later flags replace those of the stored command. */
async function repeat(release: string, name: Name, ...flags: string[]) {
  const out = copyFolder(release, name);
  return { out, ...(await callCli(...OUT_COMMANDS[name], ...flags, '--out', out)) };
}

it('has a folder of every release that had the command', () => {
  const withWhatIf = ['aa1083f2', '517e0098', '4c86a97e', '86adb2c8'];
  const all = ['410db25', '543dbc1b', 'ebc2a31f', '00fe8b83', ...withWhatIf];
  expect(listReleases('experiment')).toEqual(expect.arrayContaining(all));
  for (const name of ['what-if', 'what-if-change'] as const)
    expect(listReleases(name)).toEqual(expect.arrayContaining(withWhatIf));
});

it.each(listReleases('experiment'))(
  'experiment prints the medians of %s if only its folder is named',
  async (release) => {
    const { out, ...refusal } = await repeat(release, 'experiment');
    expect(refusal).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('experiment --out '),
    });
    const { code, stdout, stderr } = await callCli('experiment', '--out', out, '--json');
    expect(code, stderr).toBe(0);
    const { points, reuse } = JSON.parse(stdout);
    expect(points.map(({ p50 }) => p50)).toEqual(readJson(getOutFolder(release), MEDIANS_FILE));
    expect([reuse, stderr]).toEqual([{ reused: 4, ran: 0 }, expect.stringContaining(WARNING)]);
  },
);

describe.each(['what-if', 'what-if-change'] as const)('%s', (name) => {
  it.each(listReleases(name))('shows the whole answer of %s if only its folder is named', async (release) => {
    const out = copyFolder(release, name);
    const { format: _, version: __, ...stored } = readJson(out, 'answer.json');
    for (const args of [[out], ['--out', out]]) {
      const { code, stdout, stderr } = await callCli('what-if', ...args, '--json');
      expect([code, stderr]).toEqual([0, expect.stringContaining(WARNING)]);
      expect(JSON.parse(stdout)).toMatchObject(stored);
    }
    expect((await callCli('what-if', out)).stdout).toContain(WARNING);
  });

  it.each(listReleases(name))(
    'refuses any input for the folder of %s, which recorded none',
    async (release) => {
      const { out, ...printed } = await repeat(release, name, '--force');
      expect(printed).toEqual({
        code: 2,
        stdout: '',
        stderr: expect.stringContaining('does not record its input'),
      });
      for (const file of ['answer.json', 'results.db'])
        expect(readFileSync(path.join(out, file))).toEqual(
          readFileSync(path.join(getOutFolder(release), name, file)),
        );
    },
  );
});
