/** Shell scripts that play `sbatch` and `squeue`. The test runs a job's script when it wants the job to start. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { CliResult } from '../cluster/harness/run-cli.ts';

/** Jobs are numbered from 1, in the order of their submission. */
export class FakeSlurm {
  readonly #folder: string;

  /** @param folder The folder for the commands and their records. Put it on the `PATH`. */
  constructor(folder: string) {
    this.#folder = folder;
    this.install(
      'sbatch',
      `echo >> jobs; id=$(grep -c '' jobs); printf '%s\\n' "$@" > options-$id; cat > script-$id; echo "$id;cluster"`,
    );
    this.install('squeue', 'cat queue');
    this.setQueue();
  }

  /** Adds or replaces a command. */
  install(name: string, script: string): void {
    const whole = `#!/bin/sh\ncd "$(dirname "$0")"\n${script}\n`;
    writeFileSync(path.join(this.#folder, name), whole, { mode: 0o755 });
  }

  /** Sets the jobs that `squeue` lists. */
  setQueue(...jobs: [job: number, task: string][]): void {
    const lines = jobs.map(
      ([job, task]) =>
        `${this.readOption(job, 'job-name')}|${job}|${task}|${this.readOption(job, 'comment')}\n`,
    );
    writeFileSync(path.join(this.#folder, 'queue'), lines.join(''));
  }

  readOptions(job: number): string[] {
    return readFileSync(path.join(this.#folder, `options-${job}`), 'utf8')
      .trimEnd()
      .split('\n');
  }

  readOption(job: number, name: string): string | undefined {
    return this.readOptions(job)
      .find((option) => option.startsWith(`--${name}=`))
      ?.slice(name.length + 3);
  }

  /** Runs a job as under `SBATCH_EXPORT=NONE`, with only the variables of its compute node. */
  async run(job: number, task?: number, variables: NodeJS.ProcessEnv = {}): Promise<CliResult> {
    const child = spawn('/bin/sh', [`script-${job}`], {
      cwd: this.#folder,
      env: { SLURM_ARRAY_TASK_ID: task?.toString(), ...variables },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    return { code: child.exitCode ?? -1, stdout, stderr };
  }
}
