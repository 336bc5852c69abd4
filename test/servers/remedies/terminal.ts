import { spawn, type ChildProcessByStdio } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { until } from '../waiting.ts';

const SHELL_FLAGS = { bash: ['--norc', '--noediting'], zsh: ['-f', '+o', 'promptsp', '+o', 'promptcr'] };

/** An interactive shell, which keeps its variables and survives errors as an operator's terminal does. */
export class Terminal {
  transcript = '';
  readonly #shell: ChildProcessByStdio<Writable, Readable, null>;

  constructor(shell: keyof typeof SHELL_FLAGS, folder: string) {
    this.#shell = spawn(shell, [...SHELL_FLAGS[shell], '-i'], {
      cwd: folder,
      // Without a session of its own, an interactive shell would take over the user's terminal.
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
      // Do not inherit the user's settings for their own clusters.
      env: { PATH: process.env['PATH'], HISTFILE: '', PS1: '', PS2: '' },
    });
    this.#shell.stdout.setEncoding('utf8').on('data', (text: string) => (this.transcript += text));
    this.#shell.stdin.write('exec 2>&1\n');
  }

  /** Resolves with the output. */
  async paste(lines: string): Promise<string> {
    this.transcript += `${lines}\n`;
    const from = this.transcript.length;
    this.#shell.stdin.write(`${lines}\necho "[status $?]"\n`);
    const [, output = ''] = await until(
      'the pasted commands end',
      () => /^([^]*)\[status \d+\]\n/.exec(this.transcript.slice(from)) ?? undefined,
      180_000,
    );
    return output;
  }

  close(): void {
    this.#shell.kill('SIGHUP');
  }
}
