/** Checks that the commands in the manual's `sh` blocks are valid, and that they run. Slow commands are shortened. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadBuiltInScenario } from '../../src-main/scenarios/scenario.ts';
import { listUserDocuments, splitArguments } from '../golden/docs/documents.ts';
import { runCli, root, runCliWith } from './harness/run-cli.ts';
import { createProgram } from '../../src-main/cli/definitions/create-program.ts';

/** Text replacements that make the manual's commands faster. */
const SHORTER: readonly (readonly [long: string, short: string])[] = [
  ['--for 24h', '--for 3s'],
  ['--schedules 10000', '--schedules 200'],
];
/** Commands that are meant to find a violation or miss an expectation, and exit with code 1. */
const FINDS: readonly string[] = [
  'simulate --bug commit-old-term --schedules 10000',
  'blockingDisk=false',
  'voter.lastIndex"',
];
/** Matches usage lines, which contain upper-case placeholders. */
const FORM = /\b(?:FILE|TRACE|OUT)\b/;

const pages = listUserDocuments()
  // The README's commands install and start the app.
  .filter(({ file }) => file !== 'README.md')
  .flatMap(({ file: page, text }) => {
    const commands = [...text.matchAll(/^```sh\n([^]*?)^```$/gm)]
      .flatMap(([, block = '']) => block.trim().split('\n'))
      .map((line) => line.replace(/ \| jq .*/, ''))
      .filter((line) => !FORM.test(line));
    return commands.length === 0 ? [] : [{ page, commands }];
  });

/** Parses a command without running it. Rejects an unknown command, flag or scenario, and a missing argument. */
async function parseCommand(command: string): Promise<void> {
  const program = createProgram();
  for (const known of program.flatten()) known.configureOutput({ writeErr: () => undefined });
  const args = splitArguments(command);
  await program.parseAsync(args, { from: 'user' });
  if (args[0] === 'run' && !args[1].endsWith('.yaml')) loadBuiltInScenario(args[1]);
}

/** Emulates the `sqlite3` program, which may not be installed. */
function query(folder: string, command: string): void {
  const [, names = ''] = /^cat resources\/sql\/\{(.+)\}\.sql/.exec(command) ?? [];
  const files = names.split(',').filter(Boolean);
  const sql =
    files.length === 0
      ? (/"(.+)"/.exec(command)?.[1] ?? '')
      : files.map((name) => readFileSync(path.join(root, `resources/sql/${name}.sql`), 'utf8')).join('\n');
  expect(sql).toContain('SELECT');
  const trace = new Database(path.join(folder, 'run.qlab'));
  trace.exec(sql);
  trace.close();
}

describe('the commands in the manual', () => {
  it.for(pages)('are valid in $page', async ({ commands }) => {
    for (const command of commands.filter((line) => !line.includes('sqlite3')))
      await expect(parseCommand(command), command).resolves.toBeUndefined();
  });

  it.for(['walk', 'plan --zones a=3 --zone b', 'trace exprot a.qlab', 'check', 'run leader-crsh'])(
    'would be invalid as "%s"',
    async (command) => {
      await expect(parseCommand(command)).rejects.toThrow();
    },
  );

  it.for(pages)('run as written in $page', async ({ commands }) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-docs-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    for (const command of commands) {
      if (command.includes('store/latest')) {
        mkdirSync(path.join(folder, 'store/latest'), { recursive: true });
        writeFileSync(path.join(folder, 'store/latest/history.edn'), HISTORY);
      }
      const trace = path.join(folder, 'run.qlab');
      if (/sqlite3|export run\.qlab /.test(command) && !existsSync(trace))
        await runCli('run', 'figure-8', '--engine', 'simulation', '--trace', trace);
      if (command.includes('sqlite3')) {
        query(folder, command);
        continue;
      }
      const short = SHORTER.reduce((line, [from, to]) => line.replace(from, to), command);
      const { code, stdout, stderr } = await runCliWith({ cwd: folder }, ...splitArguments(short));
      expect({ command, code, said: stdout + stderr }).toMatchObject({
        code: FINDS.some((one) => command.endsWith(one)) ? 1 : 0,
      });
    }
  });
});

const HISTORY = `{:process 0, :type :invoke, :f :write, :value 1, :time 1000, :index 0}
{:process 0, :type :ok, :f :write, :value 1, :time 2000, :index 1}
`;
