import { spawn } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { callCli } from '../support/call-cli.ts';
import { startCluster } from './harness/test-cluster.ts';
import { cli, root, runCli, type CliResult } from './harness/run-cli.ts';

const shipped = readFileSync(path.join(root, 'resources/scenarios/leader-crash.yaml'), 'utf8');

let given: string;
let home: string;
let temporary: string;

async function lab(args: readonly string[], environment: Record<string, string> = {}): Promise<CliResult> {
  const env = { QUORUM_LAB_HOME: home, TMPDIR: temporary, ...environment };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  process.chdir(given);
  try {
    return await callCli(...args);
  } finally {
    process.chdir(root);
    vi.unstubAllEnvs();
  }
}

/**
 * Asserts that the command exits with code 2, prints a one-line error on stderr and nothing on stdout, and
 * leaves no files behind.
 */
async function refuses(
  args: readonly string[],
  sentence: RegExp,
  environment?: Record<string, string>,
): Promise<void> {
  const before = readdirSync(given, { recursive: true }).sort();
  const { code, stdout, stderr } = await lab(args, environment);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(sentence);
  expect(stderr.trimEnd().split(/\n(?!Available )/)).toHaveLength(1);
  expect(readdirSync(given, { recursive: true }).sort()).toEqual(before);
  expect(readdirSync(temporary)).toEqual([]);
  expect(
    readdirSync(home, { recursive: true }).filter(
      (name) => !/^(runs|trash|logs|recordings)$/.test(String(name)),
    ),
  ).toEqual([]);
}

function write(name: string, text: string): string {
  const file = path.join(given, name);
  writeFileSync(file, text);
  return file;
}

beforeAll(() => {
  given = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  home = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
  temporary = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
});
afterAll(() => {
  for (const folder of [given, home, temporary]) rmSync(folder, { recursive: true, force: true });
});

// The other tests call the commands in this process.
it('a real process exits with 2 after it prints the error', async () => {
  expect(await runCli('run', 'leader-crash', '--for', 'soon')).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(/^error: --for "soon" is not a valid duration.*\n$/),
  });
});

describe('quorum-lab run reports the file, line and problem of an invalid scenario, and leaves no files behind', () => {
  // A sample of invalid scenarios. The unit tests in `bad-scenarios.test.ts` cover all the parser's error
  // messages.
  const scenarios: [what: string, text: string, sentence: RegExp][] = [
    [
      'an unknown field',
      shipped.replace('title:', 'titel: x\ntitle:'),
      /bad\.yaml:4:1: unknown field "titel"/,
    ],
    ['invalid YAML', 'a: [1\n', /bad\.yaml:1:4: this \[ is not closed/],
  ];
  it.each(scenarios)('for %s', async (_what, text, sentence) => {
    await refuses(['run', write('bad.yaml', text), '--json'], sentence);
  });

  it('for a missing file, a folder and an unknown scenario name', async () => {
    await refuses(['run', 'missing.yaml'], /missing\.yaml: file not found/);
    await refuses(['run', '.'], /is a folder, not a file/);
    await refuses(['run', 'nonsense'], /Unknown scenario "nonsense"\. ".* scenarios" lists/);
  });
});

describe('quorum-lab run names an invalid flag and starts nothing', () => {
  const places: [what: string, flags: string[], sentence: RegExp][] = [
    ['an invalid duration', ['--for', 'soon'], /--for "soon" is not a valid duration/],
    [
      'a duration that is too long for a timer',
      ['--for', '600h'],
      /--for "600h" exceeds the maximum run length/,
    ],
    ['an invalid seed', ['--seed', '-1'], /--seed must be an integer/],
    [
      'a trace path in a missing folder',
      ['--trace', 'no/such/run.qlab'],
      /--trace: the folder .*no\/such does not exist/,
    ],
    ['a trace path that is a folder', ['--trace', '.'], /^error: \. is a folder\. Specify a file\.$/m],
    [
      'a trace path that is another kind of file',
      ['--trace', cli],
      /cli\.js exists, and is not a trace that a run has written\. .* --force/,
    ],
    ['a disk folder that is not empty', ['--keep-disks', root], /--keep-disks .*: the folder is not empty/],
    ['a disk folder that is a file', ['--keep-disks', cli], /--keep-disks: .* is a file/],
    [
      'an unsafe option',
      ['--option', 'reads=lease'],
      /^error: --option: reads is set to lease, but checkQuorum is off.*Turn checkQuorum on/,
    ],
    ['an unknown bug', ['--bug', 'gremlin'], /--bug gremlin: unknown bug\. Available bugs: commit-old/],
    ['an empty string as the disk folder', ['--keep-disks', ''], /--keep-disks is empty/],
    ['an unknown flag', ['--warp-factor', '9'], /unknown option '--warp-factor'/],
  ];
  it.each(places)('%s', async (_what, flags, sentence) => {
    await refuses(['run', 'leader-crash', ...flags], sentence);
  });

  it.runIf(process.platform === 'linux')('a folder that even root cannot write to', async () => {
    await refuses(['run', 'leader-crash', '--trace', '/proc/run.qlab'], /cannot write to the folder \/proc /);
    await refuses(
      ['run', 'leader-crash', '--keep-disks', '/proc/disks'],
      /cannot write to the folder \/proc /,
    );
    await refuses(['run', 'leader-crash'], /cannot write to its data folder \/proc\/lab/, {
      QUORUM_LAB_HOME: '/proc/lab',
    });
  });

  it('a data folder that is a file', async () => {
    await refuses(['run', 'leader-crash'], /cannot write to its data folder .*package\.json/, {
      QUORUM_LAB_HOME: path.join(root, 'package.json'),
    });
  });
});

describe('quorum-lab trace', () => {
  let good: string;

  beforeAll(async () => {
    const run = await startCluster(1);
    await run.leader();
    await run.stop();
    good = path.join(given, 'good.qlab');
    copyFileSync(run.traceFile, good);
    run.remove();
  });

  it('rejects a file that is not a trace, naming the file and a remedy', async () => {
    const notes = write('notes.qlab', 'some notes');
    const other = path.join(given, 'other.qlab');
    new Database(other).exec('CREATE TABLE IF NOT EXISTS a (b)').close();
    const ask = (file: string) => ['trace', 'info', file, '--json'];
    for (const command of [['info'], ['events'], ['state', '--at', '1s']])
      await refuses(['trace', ...command, notes, '--json'], /notes\.qlab is not a trace.*Choose/);
    await refuses(ask(other), /other\.qlab is an SQLite file, but not a trace/);
    await refuses(ask(write('empty.qlab', '')), /empty\.qlab is empty/);
    await refuses(ask('missing.qlab'), /missing\.qlab does not exist/);
    await refuses(ask('.'), /is a folder, not a trace/);
  });

  it('rejects a trace from a later version, a truncated trace and a trace with damaged pages', async () => {
    const later = path.join(given, 'later.qlab');
    copyFileSync(good, later);
    const database = new Database(later);
    database.pragma('user_version = 99');
    database.close();
    await refuses(
      ['trace', 'info', later, '--json'],
      /later\.qlab was recorded by a later version of Quorum Lab .*Update/,
    );

    const short = path.join(given, 'short.qlab');
    copyFileSync(good, short);
    truncateSync(short, 20_000);
    await refuses(['trace', 'info', short], /short\.qlab is incomplete.*Copy it again/);

    const damaged = path.join(given, 'damaged.qlab');
    const bytes = readFileSync(good);
    // Overwrite the headers of the pages that follow the schema.
    for (let at = 20 * 4096; at < bytes.length; at += 4096) bytes.fill(0xff, at, at + 100);
    writeFileSync(damaged, bytes);
    await refuses(['trace', 'events', damaged, '--json'], /damaged\.qlab is damaged.*Copy it again/);
  });

  it('names the invalid flag', async () => {
    await refuses(['trace', 'state', good, '--at', '1'], /--at "1" is not a valid time/);
    await refuses(['trace', 'state', good, '--at', '9999999h'], /--at "9999999h" is too large/);
    await refuses(['trace', 'events', good, '--limit', '0'], /--limit must be an integer/);
    await refuses(['trace', 'events', good, '--kind', 'gossip'], /--kind gossip: unknown event kind/);
  });

  it('exits silently when its output pipe is closed', async () => {
    const child = spawn(process.execPath, [cli, 'trace', 'events', good, '--limit', '5000'], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    child.stdout.destroy();
    let stderr = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const code = await new Promise((resolve) => child.once('close', resolve));
    expect({ code, stderr: stderr.replace(/^Showing \d+ of \d+ events.*\n/, '') }).toEqual({
      code: 0,
      stderr: '',
    });
  });
});

describe('quorum-lab run, when the nodes cannot start', () => {
  it('leaves the disk folder empty', async () => {
    const disks = path.join(given, 'disks');
    mkdirSync(disks);
    // Create a folder where the trace's SQLite WAL file would go, so that the recorder cannot create the
    // trace.
    const trace = path.join(given, 'blocked.qlab');
    mkdirSync(`${trace}-wal`);
    const { code, stdout, stderr } = await lab([
      'run',
      'leader-crash',
      '--trace',
      trace,
      '--keep-disks',
      disks,
      '--json',
    ]);
    expect({ code: code === 0, stdout }).toEqual({ code: false, stdout: '' });
    expect(stderr).toMatch(/Cannot write .*blocked\.qlab/);
    expect(readdirSync(disks)).toEqual([]);
    expect(readdirSync(temporary)).toEqual([]);
  });
});

describe('quorum-lab bench rejects invalid arguments', () => {
  const wrong: [args: string, sentence: RegExp][] = [
    ['bench speed', /Unknown benchmark "speed"\. Use throughput, trace, faults or split-votes/],
    ['bench throughput --nodes 12', /--nodes must be an integer from 1 to 9, not "12"/],
    ['bench throughput --clients 1,none', /--clients must be an integer from 1 to 1024, not "none"/],
    ['bench throughput --seconds 0', /--seconds must be an integer from 1 to 3600, not "0"/],
    ['bench throughput --warm-up long', /--warm-up must be an integer from 0 to 3600, not "long"/],
    ['bench throughput --profile lightning', /Unknown profile "lightning"\. Available profiles: /],
  ];
  for (const [args, sentence] of wrong) it(args, () => refuses(args.split(' '), sentence));
});
