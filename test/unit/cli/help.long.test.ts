import path from 'node:path';
import { existsSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { HISTORY_FORMATS } from '../../../src-main/checks/histories/read-history.ts';
import { MODEL_NAMES } from '../../../src-main/checks/model/linearizability/models/index.ts';
import { listValues } from '../../../src-main/cli/completion/values.ts';
import * as constants from '../../../src-main/cli/definitions/constants.ts';
import { createProgram } from '../../../src-main/cli/definitions/create-program.ts';
import type { LabCommand } from '../../../src-main/cli/definitions/lab-command.ts';
import { PROTOCOLS } from '../../../src-main/consensus/protocols.ts';
import { DEFAULT_PLAN_TRIALS } from '../../../src-main/experiments/plan/compute-plan.ts';
import { DEFAULT_TRIALS } from '../../../src-main/experiments/what-if/plan-experiment.ts';
import { SYSTEMS } from '../../../src-main/systems/systems.ts';
import { callCli } from '../../support/call-cli.ts';
import { EXPORT_FORMATS, IMPORT_FORMATS } from '../../../src-main/formats/model/exchange-formats.ts';
import { REPORT_FORMATS } from '../../../src-main/formats/model/report-formats.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const COMMANDS = createProgram().flatten();
const getWords = (command: LabCommand): string[] =>
  command.parent ? [...getWords(command.parent), command.name()] : [];

/** Parses a command line without running it. */
function parse(line: string): LabCommand {
  const program = createProgram();
  let chosen = program;
  for (const command of program.flatten())
    if (command.loadAction) command.action(() => void (chosen = command));
  program.parse(line.match(/"[^"]*"|\S+/g) ?? [], { from: 'user' });
  return chosen;
}

describe('the help', () => {
  it.each(COMMANDS.map((command) => [getWords(command), command] as const))(
    'of %j has examples and a page of the manual',
    async (words, command) => {
      const help = await callCli(...words, '--help');
      expect(help).toEqual({ code: 0, stdout: expect.stringMatching(/Examples:\n {2}\S/), stderr: '' });
      expect(await callCli('help', ...words)).toEqual(help);
      expect(existsSync(/, or read (.+)/.exec(help.stdout)![1])).toBe(true);
      // A longer summary would wrap in 80 columns.
      for (const inner of command.commands) expect(inner.summary()).toMatch(/^[A-Z][^.]{9,62}$/);
    },
  );

  it.each(COMMANDS.flatMap(({ exampleLines }) => exampleLines))('has the valid example %s', async (line) => {
    if (line.startsWith('help ')) return expect((await callCli(...line.split(' '))).code).toBe(0);
    const command = parse(line);
    expect(command.loadAction).toBeDefined();
    const given = [
      ...command.registeredArguments.map((argument, index) => [argument, command.args[index]] as const),
      ...command.options.map((option) => [option, command.getOptionValue(option.attributeName())] as const),
    ];
    for (const [target, value] of given) {
      const isName = typeof value === 'string' && !/\.|\/$/.test(value);
      const known = isName ? await listValues(command, target) : [];
      if (known.length > 0) expect(known).toContain(value);
    }
  });

  it("loads no command's code", () => {
    const calls = [
      ['-V'],
      ...COMMANDS.map(getWords).flatMap((words) => [
        ['help', ...words],
        [...words, '--help'],
      ]),
    ];
    const script = `
      const loaded = [];
      require('node:module').registerHooks({ load: (url, context, next) => (loaded.push(url), next(url, context)) });
      import('./src-main/cli/program.ts').then(async ({ main }) => {
        for (const args of ${JSON.stringify(calls)}) await main(args);
        console.log(JSON.stringify(loaded));
      });`;
    const output = execFileSync(process.execPath, ['-e', script], { cwd: root, encoding: 'utf8' });
    const files = (JSON.parse(output.trimEnd().split('\n').at(-1)!) as string[]).filter((url) =>
      url.startsWith('file:'),
    );
    const allowed =
      /node_modules\/commander\/|src-main\/(cli\/(definitions\/|(program|help|output|colour)\.ts)|(runtime|text|\w+\/model)\/)/;
    expect(files.filter((url) => !allowed.test(url))).toEqual([]);
    expect(files).toContainEqual(expect.stringContaining('create-program.ts'));
  });

  it('shows the values that the commands use', () => {
    expect({ ...constants }).toMatchObject({
      PROTOCOL_IDS: Object.keys(PROTOCOLS),
      SERVER_SYSTEM_IDS: SYSTEMS.filter(({ find }) => find).map(({ id }) => id),
      EXPORT_FORMATS,
      IMPORT_FORMATS,
      REPORT_FORMATS,
      HISTORY_FORMATS,
      MODEL_NAMES,
      PLAN_TRIALS: DEFAULT_PLAN_TRIALS,
      WHAT_IF_TRIALS: DEFAULT_TRIALS.changes,
    });
  });
});

it('takes the value of a flag as it is, even if it looks like a global flag', () => {
  expect(parse('trace events a.qlab --text -q').opts()).toMatchObject({ text: '-q' });
});
