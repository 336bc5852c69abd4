/**
 * Times every command from its start to its exit, built and from a clone, and prints the table of `performance.md`.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createProgram } from '../../src-main/cli/definitions/create-program.ts';
import { median } from '../../src-main/runtime/quantile.ts';
import { createScratchFolder } from '../../src-main/runtime/scratch.ts';
import { root } from '../cluster/harness/run-cli.ts';
import { createEverydayInputs, formatSeconds, SIZES, type EverydayInputs } from './everyday-inputs.ts';
import { BUSY_LEADER_CRASH, getBuiltCli } from './timed-run.ts';

const ROUNDS = 3;
const SIMULATED = ['--engine', 'simulation', '--seed', '3'];

/** Returns the arguments, or undefined if the command has no input of this size. `out` is an empty folder. */
type Arguments = (inputs: EverydayInputs, out: string) => string[] | undefined;

const bySize =
  (small: string[], large?: string[]): Arguments =>
  ({ size }) =>
    size === 'small' ? small : large;

const { folder, remove } = createScratchFolder('bench');
const [program, attempts] = ['starter.mjs', 'attempts'].map((name) => path.join(folder, name));

const COMMANDS: Record<string, Arguments> = {
  '--help': bySize(['--help']),
  scenarios: bySize(['scenarios']),
  'run, simulated': ({ scenario }) => ['run', scenario, ...SIMULATED],
  'run, many ranges': ({ groups }) => ['run', groups, '--seed', '1'],
  'run, on processes': bySize(['run', 'why/two-phases'], ['run', BUSY_LEADER_CRASH]),
  fork: ({ trace }) => ['fork', trace, '--at', '3s', '--option', 'preVote=true'],
  simulate: bySize(['simulate', '--schedules', '20'], ['simulate', '--schedules', '1000']),
  'simulate --rule': bySize(['simulate', '--rule', 'vote=candidate.lastTerm >= voter.lastTerm']),
  'diagnose, a trace': ({ trace }) => ['diagnose', trace],
  'diagnose, logs': ({ logs }) => ['diagnose', logs],
  'what-if': bySize(['what-if', 'samples/etcd-slow-disk']),
  report: ({ trace }, out) => ['report', trace, '--out', `${out}/report.html`],
  'report --format replay': ({ trace, size }, out) => [
    'report',
    trace,
    '--format',
    'replay',
    '--out',
    `${out}/replay.html`,
    // The whole large trace exceeds the limit of a replay page.
    ...(size === 'large' ? ['--to', '10s'] : []),
  ],
  check: ({ trace }) => ['check', trace],
  'check-history': ({ history }) => ['check-history', history],
  'trace info': ({ trace }) => ['trace', 'info', trace],
  'trace state': ({ trace }) => ['trace', 'state', trace, '--at', '5s'],
  'trace events': ({ trace }) => ['trace', 'events', trace, '--text', 'leader', '--limit', '20'],
  'trace query': ({ trace }) => ['trace', 'query', trace, 'SELECT kind, count(*) FROM event GROUP BY kind'],
  'trace export, ndjson': ({ trace }, out) => [
    'trace',
    'export',
    trace,
    '--format',
    'ndjson',
    '--out',
    `${out}/e`,
  ],
  'trace export, .qlab.gz': ({ trace }, out) => ['trace', 'export', trace, '--out', `${out}/copy.qlab.gz`],
  'trace import': ({ logs }, out) => ['trace', 'import', logs, '--out', `${out}/logs.qlab`],
  'trace scenario': ({ trace }) => ['trace', 'scenario', trace, '--out', '-'],
  'trace tour': ({ trace }) => ['trace', 'tour', trace, '--out', '-'],
  experiment: ({ size }) => ['experiment', 'election-latency', '--trials', size === 'small' ? '10' : '300'],
  plan: bySize(
    ['plan', '--zones', 'a=1,b=1,c=1', '--rtt', '2ms'],
    ['plan', '--zones', 'a=3,b=3,c=3', '--rtt', '80ms'],
  ),
  'exercise list': bySize(['exercise', 'list']),
  'exercise new': ({ trace }, out) => ['exercise', 'new', '--from', trace, `${out}/exercise.yaml`],
  'exercise run': bySize(['exercise', 'run', 'split-vote', '--engine', 'simulation']),
  'exercise grade': bySize(['exercise', 'grade', attempts]),
  'exercise check': bySize(['exercise', 'check', 'split-vote']),
  starter: ({ size }, out) => (size === 'small' ? ['starter', 'javascript', `${out}/raft.mjs`] : undefined),
  test: bySize(['test', '-w', 'echo', '--node-count', '1', '--time-limit', '1', '--bin', 'node', program]),
  doctor: bySize(['doctor']),
  runs: bySize(['runs']),
  schema: bySize(['schema', 'scenario']),
  completion: bySize(['completion', 'bash']),
};
/** `everyday-views.bench.test.ts` times `serve`, and `bench` runs for as long as it is asked to. */
const UNTIMED = ['serve', 'bench'];

const BUILT = [process.execPath, getBuiltCli(root)];
const CLONE = ['npm', 'run', '-s', 'lab', '--'];

function measureMs([file, ...prefix]: string[], getArguments: (out: string) => string[]): number {
  const out = mkdtempSync(path.join(folder, 'out-'));
  const startMs = performance.now();
  const { status, stderr } = spawnSync(file, [...prefix, ...getArguments(out)], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
    // The test runner sets the last two variables, and a user's shell does not.
    env: {
      ...process.env,
      QUORUM_LAB_HOME: out,
      NODE_COMPILE_CACHE: undefined,
      QUORUM_LAB_CHILDREN: undefined,
    },
  });
  const ms = performance.now() - startMs;
  rmSync(out, { recursive: true });
  // A command that finds a violation or an incident exits with 1.
  expect(status, stderr).toBeOneOf([0, 1]);
  return ms;
}

let inputs: EverydayInputs[];
const rows: string[] = [];

beforeAll(() => {
  inputs = SIZES.map((size) => createEverydayInputs(folder, size));
  mkdirSync(attempts);
  measureMs(BUILT, () => ['starter', 'javascript', program]);
  measureMs(BUILT, () => ['exercise', 'run', 'split-vote', ...SIMULATED, '--trace', `${attempts}/a.qlab`]);
}, 400_000);

afterAll(() => {
  console.log(`Seconds on traces of ${inputs.map(({ events }) => events).join(' and ')} events
| Command | Small, built | Small, clone | Large, built | Large, clone |
${rows.join('\n')}`);
  remove();
});

it('times every command', () => {
  const timed = Object.keys(COMMANDS).map((label) => label.replace(/(,| --).*/, ''));
  const names = createProgram()
    .flatten()
    .filter(({ loadAction }) => loadAction !== undefined)
    .map((command) =>
      command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name(),
    );
  expect([...timed, ...UNTIMED]).toEqual(expect.arrayContaining(names));
});

it.for(Object.entries(COMMANDS))('%s: the time grows no faster than the input', ([label, getArguments]) => {
  const times = inputs.flatMap((input) =>
    [BUILT, CLONE].map((launcher) => {
      if (getArguments(input, folder) === undefined) return undefined;
      const measure = () => measureMs(launcher, (out) => getArguments(input, out)!);
      return median(Array.from({ length: input.size === 'small' ? ROUNDS : 1 }, measure));
    }),
  );
  const name = label.replace(/^[^,]+/, '`$&`');
  rows.push(`| ${name} | ${times.map(formatSeconds).join(' | ')} |`);
  const [small = NaN, , large = small] = times;
  expect(large / small).toBeLessThanOrEqual(inputs[1].events / inputs[0].events);
});
