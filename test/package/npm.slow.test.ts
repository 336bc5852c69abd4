/**
 * Tests the npm package as a new user gets it: packed from the build, installed into an empty prefix, and run
 * from an empty folder.
 */
import { execFile, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { chromium } from 'playwright';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packNpm } from '../../src-main/desktop/packaging/npm.ts';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import { findChromium } from '../e2e/runtime/chromium.ts';
import { skipIfMissing } from '../runner/missing.ts';
import { OWN_BYTES_MAX, sumFileSizes } from './package-size.ts';

const run = promisify(execFile);
const root = path.resolve(import.meta.dirname, '../..');
const MB = 1e6;

let folder: string;
let tarball: string;
let said: string;
let command: string;
let empty: string;
const environment = () => ({
  ...process.env,
  QUORUM_LAB_HOME: path.join(folder, 'data'),
  QUORUM_LAB_CHILDREN: '',
});
const lab = (...args: string[]) =>
  run(process.execPath, [command, ...args], { cwd: empty, env: environment() });

beforeAll(async () => {
  folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'quorum-lab-package-')));
  empty = path.join(folder, 'empty');
  mkdirSync(empty);
  const staged = path.join(folder, 'stage');
  stagePackageFiles(root, staged);
  tarball = packNpm(staged, folder);
  const prefix = path.join(folder, 'prefix');
  // Turn install scripts back on, as they are for users. Otherwise this process would inherit the checkout's
  // `ignore-scripts` setting from npm, and the silence of `npm run -s`.
  const flags = ['--global', '--prefer-offline', '--ignore-scripts=false', '--loglevel=notice'];
  const args = ['install', ...flags, '--prefix', prefix, tarball];
  const { stdout, stderr } = await run('npm', args, { cwd: empty });
  said = stdout + stderr;
  command = path.join(prefix, 'lib/node_modules/quorum-lab/out/main/cli.js');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('the npm package', () => {
  it('is small, has few dependencies, and runs no install scripts', () => {
    // The limits catch an accident, such as a bundled library. Each is about 25% above the actual size.
    expect(statSync(tarball).size).toBeLessThan(10.4 * MB);
    expect(Number(/added (\d+) package/.exec(said)?.[1])).toBeLessThanOrEqual(5);
    expect(said).not.toContain('install-scripts');
    const installed = path.join(folder, 'prefix/lib/node_modules/quorum-lab');
    expect(sumFileSizes(installed) - sumFileSizes(path.join(installed, 'node_modules'))).toBeLessThan(
      OWN_BYTES_MAX,
    );
  });

  it('runs a scenario on real processes, and calls itself quorum-lab in its output', async () => {
    const { stdout } = await lab('run', 'stale-read', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, engine: 'process' });
    expect((await lab('--help')).stdout).toMatch(/^Usage: quorum-lab /);
    expect((await lab('doctor')).stdout).not.toMatch(/npm (run|start|ci)/);
  });

  it('ships the logs of the sample incident', async () => {
    expect((await lab('diagnose', 'samples/etcd-slow-disk')).stdout).toMatch(/slow\s+disk/);
  });

  it('has the same code identity as the sources', async () => {
    const study = path.join(root, 'test/golden/results/heartbeats.yaml');
    const args = ['experiment', study, '--json', '--out', path.join(folder, 'study')];
    await run(process.execPath, [path.join(root, 'src-main/cli/main.ts'), ...args], { env: environment() });
    expect(JSON.parse((await lab(...args, '--trials=3')).stdout).reuse).toEqual({ reused: 4, ran: 2 });
  });

  it('ships the questions', async () => {
    const { stdout } = await lab('run', 'why/two-phases', '--engine', 'simulation');
    expect(stdout).toMatch(/Without Prepare\s+Slot 1\nn1 .*\[1\.n1 x=red\]/);
  });

  it('ships the starters and the stages', async () => {
    const file = path.join(folder, 'raft.mjs');
    await lab('starter', 'javascript', file);
    const { stdout } = await lab('test', '--stage', 'echo', '--json', '--bin', process.execPath, file);
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, passed: 1 });
  });

  it('ships the font of PDF figures, and its licence', async () => {
    const file = path.join(folder, 'figure.pdf');
    const oneTrial = ['raft-and-paxos', '--trials=1', '--only=protocol=raft', '--only=nodes=3'];
    await lab('experiment', ...oneTrial, '--figure', file, '--figure-title=Łódź');
    expect(readFileSync(file, 'latin1')).toMatch(/\/FontName \/\w{6}\+Arimo/);
    expect(readFileSync(path.join(command, '../../renderer/font-licences.md'), 'utf8')).toContain('Arimo');
  });

  it('writes a replay page that opens in a browser', async (context) => {
    const found = findChromium();
    skipIfMissing(context, found.available ? undefined : found);
    if (!found.available) return;
    const trace = path.join(folder, 'duel.qlab');
    const file = path.join(folder, 'duel.html');
    await lab('run', 'duel', '--engine', 'simulation', '--trace', trace);
    await lab('report', trace, '--format', 'replay', '--out', file);
    const browser = await chromium.launch({ executablePath: found.executable });
    try {
      const page = await browser.newPage();
      const errors: unknown[] = [];
      page.on('pageerror', (error) => errors.push(error));
      await page.goto(pathToFileURL(file).href);
      // Summary shows this only after the page's worker has answered a query.
      await page.getByTestId('summary-details').waitFor();
      expect(errors).toEqual([]);
    } finally {
      await browser.close();
    }
  });

  it('serves the window', async () => {
    const server = spawn(process.execPath, [command, 'serve', '--json'], { cwd: empty, env: environment() });
    try {
      const address = await new Promise<string>((resolve, reject) => {
        let text = '';
        server.stdout.setEncoding('utf8').on('data', (more: string) => {
          text += more;
          const found = /"address":\s*"([^"]+)"/.exec(text)?.[1];
          if (found !== undefined) resolve(found);
        });
        server.once('exit', (code) => reject(new Error(`serve exited with code ${String(code)}`)));
      });
      const page = await fetch(address);
      expect(page.status).toBe(200);
      expect(await page.text()).toContain('<title>Quorum Lab');
    } finally {
      server.kill('SIGTERM');
      await new Promise((resolve) => server.once('exit', resolve));
    }
  });

  it('reports the required version on an older Node.js, and does nothing else', async () => {
    const earlier =
      "Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '24.21.0' } })";
    const args = [
      '--import',
      `data:text/javascript,${encodeURIComponent(earlier)}`,
      command,
      'run',
      'leader-crash',
    ];
    await expect(run(process.execPath, args, { cwd: empty, env: environment() })).rejects.toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringMatching(
        /^Quorum Lab needs Node\.js 26 or newer, but found 24\.21\.0\. [^\n]+\n$/,
      ),
    });
  });
});
