/** Runs the CLI inside the test's process, which saves the start of a process for each call. */
import { vi } from 'vitest';
import { main } from '../../src-main/cli/program.ts';
import type { CliResult } from '../cluster/harness/run-cli.ts';

/**
 * Like `runCli`. It captures the output of the whole process, so calls must not overlap. It misses what a child
 * process writes, as with `--out -`.
 */
export function callCli(...args: string[]): Promise<CliResult> {
  return captureCli(() => main(args));
}

/** Captures the output of a command that resolves to its exit code. */
export async function captureCli(run: () => Promise<number>): Promise<CliResult> {
  const output = { stdout: '', stderr: '' };
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => {
      output[name] += String(text);
      return true;
    }),
  );
  try {
    const code = await run();
    return { code, ...output };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
