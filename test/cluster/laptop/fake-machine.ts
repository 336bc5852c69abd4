/** Runs the CLI on an imitated laptop, whose clocks and host name a test can change. */
import { execFile, execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { vi, type TestContext } from 'vitest';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { cli, type CliResult } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';

export const HOUR_S = 3_600;
/** The clocks that each change advances: monotonic, wall and uptime. The lab reads the uptime only on Linux. */
const JUMPS = { 'macOS sleep': [1, 1, 1], 'Linux sleep': [0, 1, 1], 'clock set': [0, 1, 0] } as const;

export class FakeMachine {
  readonly folder = new ScenarioFolder();
  readonly #state = this.folder.write('machine', '');
  readonly #library = path.join(this.folder.path, 'fake-machine.so');
  readonly #context: TestContext;
  #offsets = new Int32Array(3);
  #host = '';

  constructor(context: TestContext) {
    this.#context = context;
    context.onTestFinished(() => this.folder.remove());
    skipIfMissing(context, missingTools({ cc: 'build-essential' }));
    execFileSync('cc', [
      '-shared',
      '-fPIC',
      '-o',
      this.#library,
      path.join(import.meta.dirname, 'fake-machine.c'),
    ]);
    this.rename('home');
  }

  rename(host: string): void {
    this.#host = host;
    this.#save();
  }

  /** Advances the clocks by an hour. */
  jump(kind: keyof typeof JUMPS): void {
    this.#offsets = this.#offsets.map((seconds, at) => seconds + HOUR_S * JUMPS[kind][at]!);
    this.#save();
  }

  start(...args: string[]): { pid: number; ended: Promise<CliResult> } {
    const cwd = this.folder.path;
    const env = {
      ...process.env,
      HOME: cwd,
      TMPDIR: cwd,
      QUORUM_LAB_HOME: cwd,
      LD_PRELOAD: this.#library,
      FAKE_MACHINE: this.#state,
    };
    const { promise: ended, resolve } = Promise.withResolvers<CliResult>();
    const child = execFile(process.execPath, [cli, ...args], { cwd, env }, (_error, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, stdout, stderr }),
    );
    this.#context.onTestFinished(() => void child.kill('SIGKILL'));
    return { pid: child.pid!, ended };
  }

  /** Waits until the lab has recorded `text` in a run, and returns that run's spool. */
  waitForEvent(text: string, ignoredSpools: readonly string[] = []): Promise<string> {
    const cwd = this.folder.path;
    return vi.waitFor(
      () => {
        const spool = globSync(['**/spool/lab*', '.*/spool/lab*', 'out/.*/spool/lab*'], { cwd }).find(
          (file) => !ignoredSpools.includes(file) && readFileSync(path.join(cwd, file)).includes(text),
        );
        if (spool === undefined) throw new Error(`No run has recorded "${text}".`);
        return spool;
      },
      { timeout: 100_000, interval: 50 },
    );
  }

  #save(): void {
    const bytes = Buffer.concat([Buffer.from(this.#offsets.buffer), Buffer.from(`${this.#host}\0`)]);
    writeFileSync(this.#state, bytes, { flag: 'r+' });
  }
}
