/** A forked process of the lab: how it is started, heard and ended. */
import { fork, type ChildProcess, type Serializable } from 'node:child_process';
import { childEntry, type ChildKind } from './children.ts';
import { compileCacheFolder } from './compile-cache.ts';
import type { Reaper } from './reaper.ts';

export interface ChildExit {
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The last line it wrote to standard error. */
  lastWords: string | undefined;
}

/**
 * Whether the process was killed without warning, by itself or by another process. Windows has no signals: a killed process exits with code 1.
 * A process that fails also exits with 1, but it first writes to standard error or sends the lab an error, which the caller must check.
 */
export function wasKilled(
  { code, signal, lastWords }: ChildExit,
  platform: NodeJS.Platform = process.platform,
): boolean {
  return signal === 'SIGKILL' || (platform === 'win32' && code === 1 && lastWords === undefined);
}

export interface ChildLimits {
  /** It ends itself when what it keeps in V8's heap needs more. */
  heapMibMax?: number;
  /** Switches of V8. */
  flags?: readonly string[];
  /** What becomes of its standard output. */
  stdout?: 'ignore' | 'inherit';
}

const STDERR_BYTES_KEPT = 8_192;
/** How long a child may take until it says that it is ready; a slow machine starts nine in a row. */
export const READY_MS_MAX = 30_000;

/**
 * One child process. `In` is what it says to the lab, `Out` what the lab says to it (`serialization: 'advanced'`).
 * The same binary runs it: plain Node, or Electron as Node.
 */
export class Child<In extends { kind: string }, Out extends { kind: string }> {
  readonly pid: number;
  readonly exited: Promise<ChildExit>;
  readonly #process: ChildProcess;
  readonly #kind: ChildKind;
  #stderr = '';
  #ended = false;
  readonly #start = Promise.withResolvers<undefined>();

  constructor(
    kind: ChildKind,
    reaper: Reaper,
    onMessage: (message: In) => void,
    { heapMibMax, flags = [], stdout = 'ignore' }: ChildLimits = {},
  ) {
    this.#kind = kind;
    this.#process = fork(childEntry(kind), [], {
      execArgv: [...flags, ...(heapMibMax === undefined ? [] : [`--max-old-space-size=${heapMibMax}`])],
      serialization: 'advanced',
      stdio: ['ignore', stdout, 'pipe', 'ipc'],
      env: {
        ...(compileCacheFolder === undefined ? {} : { NODE_COMPILE_CACHE: compileCacheFolder }),
        ...process.env,
        ELECTRON_RUN_AS_NODE: '1',
        NODE_OPTIONS: '',
        // No child speaks TLS, and some versions of Node read these certificates at every start.
        NODE_EXTRA_CA_CERTS: undefined,
      },
    });
    // Perhaps nobody waits for its start any more.
    this.#start.promise.catch(() => undefined);
    const pid = this.#process.pid;
    this.exited = new Promise((resolve) => {
      this.#process.once('error', (error) => {
        if (pid === undefined) resolve({ code: null, signal: null, lastWords: error.message });
      });
      this.#process.once('close', (code, signal) => {
        this.#ended = true;
        if (pid !== undefined) reaper.forget(pid);
        resolve({ code, signal, lastWords: this.#lastWords() });
      });
    });
    if (pid === undefined)
      throw new Error(`The ${kind} process could not be started from ${childEntry(kind)}.`);
    this.pid = pid;
    reaper.watch(pid);
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_BYTES_KEPT);
    });
    this.#process.on('message', (message) => onMessage(message as In));
  }

  get running(): boolean {
    return !this.#ended && this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /** Silently does nothing once the child has gone: its exit tells the story. */
  send(message: Out): void {
    if (this.#process.connected) this.#process.send(message as Serializable, () => undefined);
  }

  signal(signal: NodeJS.Signals): void {
    this.#process.kill(signal);
  }

  /** Resolves with its exit; kills it after `graceMs`. */
  async leave(graceMs: number): Promise<ChildExit> {
    const timer = setTimeout(() => this.signal('SIGKILL'), graceMs);
    try {
      return await this.exited;
    } finally {
      clearTimeout(timer);
    }
  }

  /** It has said that it is ready. */
  ready(): void {
    this.#start.resolve(undefined);
  }

  /** It has said why it cannot start. */
  refuse(error: Error): void {
    this.#start.reject(error);
  }

  /** Resolves once it is ready; rejects with why not, or that it said nothing for so long. */
  async started(msMax = READY_MS_MAX): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    const silent = new Promise<never>((_, reject) => {
      timer = setTimeout(
        () =>
          reject(
            new Error(`The ${this.#kind} process (pid ${this.pid}) was not ready after ${msMax / 1000} s.`),
          ),
        msMax,
      );
    });
    const gone = this.exited.then((exit) => {
      throw new Error(
        exit.lastWords ??
          `The ${this.#kind} process (pid ${this.pid}) ended with ${exit.signal ?? `code ${exit.code}`} before it was ready.`,
      );
    });
    try {
      await Promise.race([this.#start.promise, silent, gone]);
    } finally {
      clearTimeout(timer);
    }
  }

  #lastWords(): string | undefined {
    const lines = this.#stderr.split('\n').filter((line) => line.trim() !== '');
    // The sentence of an uncaught error is the line that starts with its name; below it stands the stack.
    return lines.findLast((line) => /^\w*Error\b/.test(line)) ?? lines.at(-1);
  }
}
