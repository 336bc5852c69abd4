/** Tries every flag that names an output against each kind of file that may be in its way. */
import {
  chmodSync,
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createProgram } from '../../src-main/cli/definitions/create-program.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { callCli } from '../support/call-cli.ts';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';
import { root } from './harness/run-cli.ts';

const SIM = '--engine simulation --seed 1';
const LOGS = 'samples/etcd-slow-disk';
const SCENARIO = { format: 'quorum-lab/scenario', version: 1, title: 'A kill', cluster: { nodes: 3 } };
const STEPS = [{ put: { key: 'x', value: '1' } }, { kill: 'leader' }, { after: '1s', end: 'run' }];
const EXPERIMENT = 'experiment election-latency --only range=150-300 --trials 4 --workers 1';
const ECHO = `-w echo --node-count 1 --time-limit 1 --bin ${process.execPath}`;

interface Output {
  /** The command and the flag that names the output. */
  readonly flag: string;
  readonly args: string;
  /** The file that is in the way. */
  readonly file: string;
  /** The command with that file as its input too, and the file that is copied there. */
  readonly asInput?: readonly [args: string, from: string];
  /** True if the command can be repeated without `--force`. */
  readonly repeats?: true;
}

const OUTPUTS: readonly Output[] = [
  {
    flag: 'run --trace',
    args: `run ../s.yaml ${SIM} --trace o.qlab`,
    file: 'o.qlab',
    asInput: [`run o.qlab ${SIM} --trace o.qlab`, 's.yaml'],
    repeats: true,
  },
  {
    flag: 'fork --trace',
    args: 'fork ../plain.qlab --at 300ms --trace o.qlab',
    file: 'o.qlab',
    asInput: ['fork o.qlab --at 300ms --trace o.qlab', 'plain.qlab'],
    repeats: true,
  },
  {
    flag: 'exercise run --trace',
    args: `exercise run see-an-election ${SIM} --trace o.qlab`,
    file: 'o.qlab',
    asInput: [`exercise run o.qlab ${SIM} --trace o.qlab`, 'exercise.yaml'],
    repeats: true,
  },
  {
    flag: 'test --trace',
    args: `test ${ECHO} ../raft.mjs --trace o.mjs`,
    file: 'o.mjs',
    asInput: [`test ${ECHO} o.mjs --trace o.mjs`, 'raft.mjs'],
    repeats: true,
  },
  { flag: 'bench --trace', args: 'bench trace --events 10000 --trace o.qlab', file: 'o.qlab', repeats: true },
  {
    flag: 'exercise grade --csv',
    args: 'exercise grade ../attempt.qlab --csv o.csv',
    file: 'o.csv',
    asInput: ['exercise grade o.csv --csv o.csv', 'attempt.qlab'],
    repeats: true,
  },
  { flag: 'experiment --figure', args: `${EXPERIMENT} --figure o.svg`, file: 'o.svg', repeats: true },
  { flag: 'experiment --figure', args: `${EXPERIMENT} --figure o.pdf`, file: 'o.pdf', repeats: true },
  { flag: 'experiment --figure', args: `${EXPERIMENT} --figure o.pdf`, file: 'o.csv', repeats: true },
  {
    flag: 'experiment --out',
    args: `${EXPERIMENT} --out .`,
    file: 'traces/point-1-trial-1.qlab',
    repeats: true,
  },
  { flag: 'simulate --out', args: 'simulate --replay ../bug.json --out .', file: 'TRACE', repeats: true },
  { flag: 'simulate --out', args: 'simulate --replay ../bug.json --out .', file: 'SCHEDULE', repeats: true },
  {
    flag: 'what-if --out',
    args: 'what-if ../plain.qlab --nodes 5 --trials 6 --out .',
    file: 'answer.json',
    repeats: true,
  },
  {
    flag: 'what-if --out',
    args: 'what-if ../plain.qlab --nodes 5 --trials 6 --out .',
    file: 'what-if.yaml',
    asInput: ['what-if what-if.yaml --nodes 5 --trials 6 --out .', 's.yaml'],
    repeats: true,
  },
  { flag: 'plan --out', args: 'plan --zones a=3 --rtt 1ms --trials 2 --out .', file: 'PLAN', repeats: true },
  {
    flag: 'trace export --out',
    args: 'trace export ../plain.qlab --format csv --out o',
    file: 'o',
    asInput: ['trace export o --format csv --out o', 'plain.qlab.gz'],
  },
  {
    flag: 'trace import --out',
    args: `trace import ${LOGS} --out o.log`,
    file: 'o.log',
    asInput: ['trace import . --out o.log', 'etcd.log'],
  },
  {
    flag: 'trace scenario --out',
    args: 'trace scenario ../plain.qlab --out o',
    file: 'o',
    asInput: ['trace scenario o --out o', 'plain.qlab'],
  },
  {
    flag: 'trace tour --out',
    args: 'trace tour ../noted.qlab --out o',
    file: 'o',
    asInput: ['trace tour o --out o', 'noted.qlab'],
  },
  {
    flag: 'report --out',
    args: 'report ../plain.qlab --out o.log',
    file: 'o.log',
    asInput: ['report . --out o.log', 'etcd.log'],
  },
  {
    flag: 'diagnose --scenario',
    args: `diagnose ${LOGS} --scenario o.yaml`,
    file: 'o.yaml',
    asInput: ['diagnose o.yaml --scenario o.yaml', 'etcd.log'],
  },
  {
    flag: 'exercise new',
    args: 'exercise new o.yaml --from ../s.yaml',
    file: 'o.yaml',
    asInput: ['exercise new o.yaml --from o.yaml', 's.yaml'],
  },
  { flag: 'starter', args: 'starter python o.py', file: 'o.py' },
];
/** None of these is replaced without `--force`. */
const OBSTACLES = [
  'mine.txt',
  'mine.csv',
  'mine.svg',
  'mine.pdf',
  'mine.json',
  'other.db',
  'noted.qlab',
  'logs.qlab',
  'ndjson.qlab',
  'plain.qlab.gz',
];

const folder = new ExchangeFolder();
const at = (name: string) => path.join(folder.path, name);
/** The names that the commands choose themselves. */
const chosen: Record<string, string> = {};

async function lab(cwd: string, args: string) {
  process.chdir(cwd);
  return callCli(...args.split(' ')).finally(() => process.chdir(root));
}

/** Returns a new folder that has a copy of `from` as `file`. */
function createFolder(file?: string, from?: string): string {
  const cwd = folder.file('folder');
  mkdirSync(path.dirname(path.join(cwd, file ?? 'x')), { recursive: true });
  if (from !== undefined) copyFileSync(at(from), path.join(cwd, file!));
  return cwd;
}

beforeAll(async () => {
  vi.stubEnv('QUORUM_LAB_HOME', at('home'));
  writeFileSync(at('s.yaml'), JSON.stringify({ ...SCENARIO, steps: STEPS }));
  writeFileSync(at('mine.txt'), 'mine\n');
  writeFileSync(at('mine.csv'), 'seat,name,exercise,mark\n1,A,first,91\n');
  writeFileSync(at('mine.svg'), '<svg xmlns="http://www.w3.org/2000/svg">\n<title>Mine</title>\n</svg>\n');
  writeFileSync(at('mine.pdf'), '%PDF-1.4\n1 0 obj\n<< /Type /Catalog /Pages 2 0 R >>\nendobj\n');
  writeFileSync(at('mine.json'), '{ "answer": 1 }\n');
  const samples = path.join(root, 'resources', LOGS);
  copyFileSync(path.join(samples, readdirSync(samples)[0]!), at('etcd.log'));
  for (const args of [
    `run s.yaml ${SIM} --trace plain.qlab`,
    `exercise run see-an-election ${SIM} --trace attempt.qlab`,
    'exercise new exercise.yaml --from s.yaml',
    `trace import ${LOGS} --out logs.qlab`,
    'trace export plain.qlab --out plain.qlab.gz',
    'trace export plain.qlab --out noted.qlab',
    'trace export plain.qlab --format ndjson --out plain.ndjson',
    'trace import plain.ndjson --out ndjson.qlab',
    'starter javascript raft.mjs',
    'plan --zones a=3 --rtt 1ms --trials 2 --out plan',
  ])
    expect(await lab(folder.path, args), args).toMatchObject({ code: 0 });
  await lab(folder.path, 'simulate --bug vote-not-durable --workers 1 --out found');
  [chosen['TRACE'], chosen['SCHEDULE']] = readdirSync(at('found')).sort();
  chosen['PLAN'] = readdirSync(at('plan'))[0]!;
  copyFileSync(at(`found/${chosen['SCHEDULE']}`), at('bug.json'));
  for (const [name, sql] of [
    [
      'noted.qlab',
      "INSERT INTO bookmark (id, at_ns, title, note, created_at) VALUES ('a', 1, 'Look', 'Look', '')",
    ],
    ['other.db', 'CREATE TABLE mine (x)'],
  ])
    openDatabase(at(name)).exec(sql).close();
}, 120_000);
afterAll(() => {
  vi.unstubAllEnvs();
  folder.remove();
});

it('covers every command that has --force, and every flag with the name of an output', () => {
  const names = (command) => (command.parent ? [...names(command.parent), command.name()] : []);
  const writing = createProgram()
    .flatten()
    .filter(({ options }) => options.some(({ flags }) => /^--(force|(out|trace|csv|figure) <)/.test(flags)));
  const tried = new Set(OUTPUTS.map(({ flag }) => flag.replace(/ --.*/, '')));
  expect(writing.map((command) => names(command).join(' ')).sort()).toEqual([...tried].sort());
});

describe.each(OUTPUTS)('$flag, with $file in the way', ({ args, asInput, repeats, ...output }) => {
  const getFile = () => chosen[output.file] ?? output.file;

  async function expectRefusal(command: string, from: string, message: RegExp): Promise<string> {
    const cwd = createFolder(getFile(), from);
    const { code, stderr } = await lab(cwd, command);
    expect(stderr, from).toMatch(message);
    expect(code).toBe(2);
    expect(readFileSync(path.join(cwd, getFile())).equals(readFileSync(at(from))), from).toBe(true);
    return cwd;
  }

  it('needs --force for a file of another kind, and for a trace that has notes or was imported', async () => {
    let cwd = '';
    for (const from of OBSTACLES) cwd = await expectRefusal(args, from, /overwrite it with --force/);
    const forced = await lab(cwd, `${args} --force`);
    expect(forced.code, forced.stderr).not.toBe(2);
    const again = await lab(cwd, args);
    // An experiment keeps only some traces, so that file may still be there.
    if (output.flag !== 'experiment --out')
      expect(readFileSync(path.join(cwd, getFile())).equals(readFileSync(at(OBSTACLES.at(-1)!)))).toBe(false);
    expect(again.code === 2, again.stderr).toBe(!repeats);
  });

  if (asInput !== undefined)
    it('never replaces its input', async () => {
      await expectRefusal(`${asInput[0]} --force`, asInput[1], /is an input/);
    });
});

it('recognizes an input under another name', async () => {
  const cwd = createFolder('a.qlab', 'plain.qlab');
  linkSync(path.join(cwd, 'a.qlab'), path.join(cwd, 'b.qlab'));
  expect((await lab(cwd, 'fork a.qlab --at 300ms --trace b.qlab --force')).stderr).toMatch(/is an input/);
});

it('keeps a results file of another kind, and a folder of disks that is not empty', async () => {
  const cwd = createFolder('results.db', 'other.db');
  for (const args of [`${EXPERIMENT} --out . --force`, 'run ../s.yaml --keep-disks . --force'])
    expect((await lab(cwd, args)).code).toBe(2);
  expect(readFileSync(path.join(cwd, 'results.db')).equals(readFileSync(at('other.db')))).toBe(true);
});

it('draws one figure in both formats, but does not give one of them the data of another figure', async () => {
  const cwd = createFolder();
  for (const name of ['m.svg', 'm.pdf'])
    expect((await lab(cwd, `${EXPERIMENT} --figure ${name}`)).code).toBe(0);
  const other = createFolder();
  await lab(other, `${EXPERIMENT} --figure m.svg`);
  expect((await lab(other, `${EXPERIMENT} --figure m.pdf --figure-chart boxes`)).stderr).toMatch(
    /m\.csv exists/,
  );
  expect(existsSync(path.join(other, 'm.pdf'))).toBe(false);
});

it.each(['m.svg', 'm.pdf'])('replaces the data of %s only if it is unedited', async (name) => {
  const cwd = createFolder();
  for (const flags of ['', ' --figure-chart boxes'])
    expect((await lab(cwd, `${EXPERIMENT} --figure ${name}${flags}`)).code).toBe(0);
  const edited = `${readFileSync(path.join(cwd, 'm.csv'), 'utf8')}published,170\n`;
  writeFileSync(path.join(cwd, 'm.csv'), edited);
  expect((await lab(cwd, `${EXPERIMENT} --figure ${name}`)).stderr).toMatch(/m\.csv exists/);
  expect(readFileSync(path.join(cwd, 'm.csv'), 'utf8')).toBe(edited);
});

describe.each(['exercise', 'objective'])('a table of grades with a row per %s', (each) => {
  const GRADE = `exercise grade ../attempt.qlab --each ${each} --csv g.csv`;

  async function gradeAndEdit(edit: (text: string) => string) {
    const cwd = createFolder();
    const file = path.join(cwd, 'g.csv');
    await lab(cwd, GRADE);
    const written = readFileSync(file, 'utf8');
    writeFileSync(file, edit(written));
    expect(edit(written)).not.toBe(written);
    return { cwd, edited: edit(written), read: () => readFileSync(file, 'utf8') };
  }

  it.each([
    ['a last column', (text) => text.replace('\r\n', ',mark\r\n')],
    ['a column in the middle', (text) => text.replaceAll(/,(?=\w+\r\n)/g, ',91,')],
    ['a mark outside the columns', (text) => text.replace(/\r\n$/, ',91\r\n')],
    ['a changed mark', (text) => text.replace(/,(yes|no),/, (_, mark) => (mark === 'no' ? ',yes,' : ',no,'))],
    ['a name', (text) => text.replace('\r\n,,', '\r\n,A,')],
    ['a row', (text) => `${text}7,B\r\n`],
    ['semicolons', (text) => text.replaceAll(',', ';')],
  ])('is the teacher’s after %s', async (_, edit) => {
    const { cwd, edited, read } = await gradeAndEdit(edit);
    expect(await lab(cwd, GRADE)).toMatchObject({ code: 2, stderr: expect.stringContaining('--force') });
    expect(read()).toBe(edited);
  });

  it('is replaced by other grades if it was only saved again', async () => {
    const { cwd, read } = await gradeAndEdit((text) => `\ufeff${text.replaceAll('\r\n', '\n')}\n`);
    await lab(cwd, `exercise run see-an-election ${SIM} --trace other.qlab`);
    const before = read();
    expect((await lab(cwd, 'exercise grade other.qlab --csv g.csv')).stderr).toContain('Wrote the table');
    expect(read()).not.toBe(before);
  });
});

it('never overwrites a file with a starter', async () => {
  const file = path.join(createFolder(), 'mine.py');
  writeFileSync(file, 'my work');
  expect(await callCli('starter', 'python', file)).toMatchObject({ code: 2 });
  expect(readFileSync(file, 'utf8')).toBe('my work');
});

it('resumes what-if with more trials in the same folder', async () => {
  const cwd = createFolder();
  for (const trials of [6, 7, 8])
    expect((await lab(cwd, `what-if ../plain.qlab --nodes 5 --trials ${trials} --out .`)).code).toBe(0);
});

it.skipIf(process.platform === 'win32')('creates a data folder that only its user can read', () => {
  expect(statSync(at('home')).mode & 0o777).toBe(0o700);
});

it.skipIf(process.platform === 'win32')(
  'creates private folders in a data folder that others can read',
  async () => {
    const home = createFolder('runs/x');
    for (const open of [home, path.join(home, 'runs')]) chmodSync(open, 0o755);
    vi.stubEnv('QUORUM_LAB_HOME', home);
    onTestFinished(() => void vi.stubEnv('QUORUM_LAB_HOME', at('home')));
    for (const args of [`run s.yaml ${SIM}`, 'run s.yaml', 'fork plain.qlab --at 300ms', EXPERIMENT])
      expect((await lab(folder.path, args)).code, args).toBe(0);
    const made = ['.', 'runs'].flatMap((parent) =>
      readdirSync(path.join(home, parent), { withFileTypes: true })
        .filter((entry) => entry.isDirectory() && entry.name !== 'runs')
        .map(({ name }) => path.join(parent, name)),
    );
    expect(made.filter((name) => name.startsWith('runs'))).toHaveLength(3);
    expect(made.filter((name) => (statSync(path.join(home, name)).mode & 0o077) !== 0)).toEqual([]);
  },
);
