/** Runs the CLI from tests, as a user does. */
import { execFile } from 'node:child_process';
import path from 'node:path';

export const root = path.resolve(import.meta.dirname, '../../..');
/**
 * Use the built CLI if there is one, because it starts in half the time and these tests need the build
 * anyway. `test/unit/cli/from-sources.long.test.ts` runs the CLI from source.
 */
const built = process.env['QUORUM_LAB_CHILDREN'];
export const cli = built ? path.join(built, 'cli.js') : path.join(root, 'src-main/cli/main.ts');

export interface CliResult {
  code: number;
  stdout: string;
  stderr: string;
}

/**
 * The timeout of a CLI command. It is shorter than the test timeout, so that a command cannot keep running
 * into the next test.
 */
const LAB_MS_MAX = 110_000;

/**
 * Runs `quorum-lab` in the checkout and waits for it to exit. On timeout, kills it along with its children
 * and rejects with its stderr.
 */
export function runCli(...args: string[]): Promise<CliResult> {
  return runCliWith({}, ...args);
}

/** Like {@link runCli}, with another working folder, environment or timeout in milliseconds. */
export function runCliWith(
  { cwd = root, env = process.env, timeout = LAB_MS_MAX },
  ...args: string[]
): Promise<CliResult> {
  const options = { cwd, env, maxBuffer: 2 ** 24, timeout, killSignal: 'SIGKILL' } as const;
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [cli, ...args], options, (error, stdout, stderr) => {
      if (error?.killed === true)
        reject(new Error(`quorum-lab ${args.join(' ')} was killed after ${timeout / 1000} s. ${stderr}`));
      else resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, stdout, stderr });
    });
  });
}
