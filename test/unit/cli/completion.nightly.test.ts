import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { listValues, VALUE_SOURCES } from '../../../src-main/cli/completion/values.ts';
import { createProgram } from '../../../src-main/cli/definitions/create-program.ts';
import { runCli } from '../../cluster/harness/run-cli.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { callCli } from '../../support/call-cli.ts';

it.each([
  ['help trace q', 'none query'],
  ['-q exercise run --seed 1 split', 'files split-vote'],
  ['plan --system v', 'none vault'],
  ['run --system v', 'none'],
  ['plan --fo', 'none --force'],
  ['plan --out ', 'folders'],
  ['test --nemesis kill,pau', 'none kill,pause'],
  ['test --bin a -- --s', 'files'],
  ['trace events a --kind send deli', 'none deliver'],
  ['trace events a --kind send --li', 'none --limit'],
  ['check a --model cas', 'none cas-register'],
  ['check a ', 'none'],
  ['nonsense ', 'none'],
])('completes "%s"', async (line, expected) => {
  const { stdout } = await callCli('__complete', ...line.split(' '));
  expect(stdout.match(/^\S+/gm)?.join(' ')).toBe(expected);
});

it.each(Object.keys(VALUE_SOURCES))('has a definition and values for %s', async (key) => {
  const [name, owner] = key.replace('--', '').split(' ').reverse();
  const lists = createProgram()
    .flatten()
    .filter((command) => owner === undefined || command.name() === owner)
    .flatMap((command) =>
      [...command.options, ...command.registeredArguments]
        .filter((target) => target.name() === name)
        .map((target) => listValues(command, target)),
    );
  expect((await Promise.all(lists)).flat()).not.toEqual([]);
});

const SHELLS = [
  { name: 'bash', args: ['--norc'], setup: "PS1='ready> '" },
  { name: 'zsh', args: ['-f'], setup: "PS1='ready> '; bindkey -e; autoload compinit; compinit -uD" },
  {
    name: 'fish',
    args: ['--no-config'],
    setup:
      "function fish_prompt; echo 'ready> '; end; set fish_autosuggestion_enabled 0; fish_default_key_bindings",
  },
];

/** The keys to press, and the words that the command then receives. */
const LINES = [
  ['tra\tinf\tmy\t--veri\t', 'trace|info|my run.qlab|--verify'],
  [
    'run incidents/cloudflare-2020-f\t--engine=si\t--trace=my\t',
    'run|incidents/cloudflare-2020-fixed|--engine=simulation|--trace=my run.qlab',
  ],
  [
    'simulate --option preV\ttrue --out res\tnew --nodes my\t',
    'simulate|--option|preVote=true|--out|results/new|--nodes|my',
  ],
  ['experiment --submit \t', 'experiment|--submit|slurm'],
];

it.for(SHELLS)('completes with the Tab key in $name', async ({ name, args, setup }, context) => {
  skipIfMissing(context, missingTools({ [name]: name, python3: 'python3' }));
  const cwd = mkdtempSync(path.join(tmpdir(), 'completion-'));
  mkdirSync(path.join(cwd, 'results'));
  writeFileSync(path.join(cwd, 'my run.qlab'), '');
  writeFileSync(path.join(cwd, 'setup'), `${setup}\n${(await runCli('completion', name)).stdout}`);
  // Node.js cannot open a pseudo-terminal.
  const shell = spawn('python3', ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', name, ...args], {
    cwd,
    env: { PATH: process.env['PATH'], HOME: cwd, TERM: 'vt100' },
  });
  context.onTestFinished(() => {
    shell.kill();
    rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
  });
  let screen = '';
  shell.stdout.on('data', (chunk) => (screen += chunk));
  const type = async (keys: string, until: RegExp): Promise<string | undefined> => {
    screen = '';
    shell.stdin.write(`${keys}\n`);
    while (!until.test(screen)) await once(shell.stdout, 'data');
    return until.exec(screen)?.[1];
  };
  await type('source ./setup', /ready>/);
  // Ctrl+A moves to the start of the line, so that the completed words are printed instead of run.
  for (const [keys, words] of LINES)
    expect(await type(`quorum-lab ${keys}\u0001printf '%s|' `, /quorum-lab\|(.*)\|[^]*ready>/)).toBe(words);
  shell.stdin.end('exit\n');
  await once(shell, 'exit');
});
