/** Runs a script on the current Node, and measures its CPU time. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';

export interface ScriptResult {
  readonly exitCode: number;
  /** Empty unless the output was captured. */
  readonly output: string;
  /** User and system time, including every descendant whose parent waited for it. Unknown on Windows. */
  readonly cpuSeconds: number | undefined;
}

interface ScriptOptions {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Whether the output is captured, or goes to the terminal. */
  readonly output: 'pipe' | 'inherit';
}

/** Node cannot read the CPU time of its children, but a POSIX shell can. This one writes it to descriptor 3. */
const TIMER =
  process.platform === 'win32' ? [] : ['sh', '-c', '"$@" 3>&-; code=$?; times >&3; exit $code', 'sh'];

/** Adds up the output of `times`, such as `1m2.5s 0m0.3s`. Some locales write a decimal comma. */
export function parseTimes(text: string): number | undefined {
  const times = [...text.replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)];
  if (times.length === 0) return undefined;
  return times.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * 60 + Number(seconds), 0);
}

export async function runScript(
  args: readonly string[],
  { output, ...options }: ScriptOptions,
): Promise<ScriptResult> {
  const [program, ...words] = [...TIMER, process.execPath, ...args];
  const child = spawn(program!, words, {
    ...options,
    stdio: ['ignore', output, output, TIMER.length > 0 ? 'pipe' : 'ignore'],
  });
  let captured = '';
  let times = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => (captured += text));
  (child.stdio[3] as Readable | null)?.on('data', (text) => (times += text));
  const [code] = await once(child, 'close');
  return { exitCode: code ?? 1, output: captured, cpuSeconds: parseTimes(times) };
}
