/** Runs a program to completion, and keeps its output for error messages. */
import { spawn } from 'node:child_process';

interface Options {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/**
 * Resolves to the standard output. Rejects if the program is missing, or with its last lines of output if it
 * fails.
 */
export function runCommand(program: string, args: readonly string[], options: Options = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    let out = '';
    let all = '';
    child.stdout.on('data', (chunk: Buffer) => {
      out += chunk.toString();
      all += chunk.toString();
    });
    child.stderr.on('data', (chunk: Buffer) => (all += chunk.toString()));
    child.once('error', (error: NodeJS.ErrnoException) => {
      const why = error.code === 'ENOENT' ? 'it is not installed' : error.message;
      reject(new Error(`'${program}' could not run: ${why}`));
    });
    child.once('close', (code, signal) => {
      if (code === 0) return resolve(out);
      const tail = all.trim().split('\n').slice(-15).join('\n');
      reject(new Error(`'${program} ${args.join(' ')}' exited with ${signal ?? code}:\n${tail}`));
    });
  });
}
