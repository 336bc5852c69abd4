/** Starts a child process, exchanges messages with it and stops it. */
import { fork, type ChildProcess, type Serializable } from 'node:child_process';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';
import { shareAwakeClock } from '../runtime/sleep/awake-clock.ts';
import { childEntryPath, type ChildKind } from './child-entries.ts';
import { compileCacheFolder } from './compile-cache.ts';
import type { ChildProcessReaper } from './reaper.ts';

export interface ChildExit {
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The last line that the process wrote to standard error, or its last uncaught error. */
  lastWords: string | undefined;
}

/**
 * True if the process was killed without warning, by itself or by another process. Windows has no signals: a
 * killed process exits with code 1. A process that fails also exits with 1, but it first writes to standard
 * error or sends its parent an error message. The caller must check for that message.
 */
export function wasKilled(
  { code, signal, lastWords }: ChildExit,
  platform: NodeJS.Platform = process.platform,
): boolean {
  return signal === 'SIGKILL' || (platform === 'win32' && code === 1 && lastWords === undefined);
}

export interface ChildProcessLaunchOptions {
  /** The V8 heap limit in MiB. The process exits if it needs more. */
  heapMibMax?: number;
  /** V8 flags. */
  flags?: readonly string[];
  /** With `pipe`, the process can read what {@link SupervisedChildProcess.writeInput} writes. */
  stdin?: 'ignore' | 'pipe';
  /** What to do with the process's standard output. */
  stdout?: 'ignore' | 'inherit';
  /** Starts the process in its own session, except on Windows. Linux usually shares CPU time among sessions. */
  hasOwnSession?: boolean;
}

/** The processes that read the clock of a live run. */
const RUN_CHILD_KINDS: ReadonlySet<ChildKind> = new Set(['node', 'load', 'wire', 'recorder', 'checker']);
const STDERR_BYTES_KEPT = 8_192;
/**
 * How long a child process may take to report that it is ready. The limit is generous because a slow machine
 * may have to start nine nodes.
 */
export const CHILD_STARTUP_TIMEOUT_MS = 30_000;

/** The supervisor's handle to a process that it started, directly or through another process. */
export abstract class ProcessHandle<Out> {
  /** Undefined until the process has been spawned. */
  abstract readonly pid: number | undefined;
  abstract readonly exited: Promise<ChildExit>;
  abstract readonly running: boolean;
  readonly #kind: string;
  readonly #start = Promise.withResolvers<undefined>();

  /** @param kind The name of the process in error messages. */
  constructor(kind: string) {
    this.#kind = kind;
    // Avoid an unhandled rejection if the caller has stopped waiting for the start.
    this.#start.promise.catch(() => undefined);
  }

  abstract send(message: Out): void;
  abstract signal(signal: NodeJS.Signals): void;

  /** Waits for the process to exit, and kills it after `graceMs`. */
  async waitForExit(graceMs: number): Promise<ChildExit> {
    const timer = new AwakeTimer(() => this.signal('SIGKILL'), graceMs);
    try {
      return await this.exited;
    } finally {
      timer.cancel();
    }
  }

  /** Marks the child as ready. */
  ready(): void {
    this.#start.resolve(undefined);
  }

  /** Marks the start as failed, with the error that the child reported. */
  refuse(error: Error): void {
    this.#start.reject(error);
  }

  /** Resolves once the child is ready. Rejects if it fails to start or is not ready within `msMax`. */
  async started(msMax = CHILD_STARTUP_TIMEOUT_MS): Promise<void> {
    let timer: AwakeTimer | undefined;
    const silent = new Promise<never>((_, reject) => {
      timer = new AwakeTimer(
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
          `The ${this.#kind} process (pid ${this.pid}) exited with ${exit.signal ?? `code ${exit.code}`} before it was ready.`,
      );
    });
    try {
      await Promise.race([this.#start.promise, silent, gone]);
    } finally {
      timer?.cancel();
    }
  }
}

/**
 * A child process of the supervisor. `In` is the type of the messages that it sends to the supervisor, and
 * `Out` the type of those that it receives. It runs on the same binary as its parent: Node.js, or Electron in
 * Node mode.
 */
export class SupervisedChildProcess<
  In extends { kind: string },
  Out extends { kind: string },
> extends ProcessHandle<Out> {
  readonly pid: number;
  readonly exited: Promise<ChildExit>;
  readonly #process: ChildProcess;
  #stderr = '';
  #ended = false;

  constructor(
    kind: ChildKind,
    reaper: ChildProcessReaper,
    onMessage: (message: In) => void,
    {
      heapMibMax,
      flags = [],
      stdin = 'ignore',
      stdout = 'ignore',
      hasOwnSession = false,
    }: ChildProcessLaunchOptions = {},
  ) {
    super(kind);
    this.#process = fork(childEntryPath(kind), [], {
      execArgv: [...flags, ...(heapMibMax === undefined ? [] : [`--max-old-space-size=${heapMibMax}`])],
      serialization: 'advanced',
      detached: hasOwnSession && process.platform !== 'win32',
      stdio: [stdin, stdout, 'pipe', 'ipc'],
      env: {
        NODE_COMPILE_CACHE: compileCacheFolder,
        ...process.env,
        ...(RUN_CHILD_KINDS.has(kind) && shareAwakeClock()),
        ELECTRON_RUN_AS_NODE: '1',
        NODE_OPTIONS: '',
        // Unset this variable to speed up startup: some Node.js versions always load the extra certificates,
        // and no child process uses TLS.
        NODE_EXTRA_CA_CERTS: undefined,
      },
    });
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
      throw new Error(`The ${kind} process could not be started from ${childEntryPath(kind)}.`);
    this.pid = pid;
    reaper.watch(pid);
    // A write fails if the child has just exited, which `exited` reports.
    this.#process.stdin?.on('error', () => undefined);
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_BYTES_KEPT);
    });
    this.#process.on('message', (message) => onMessage(message as In));
  }

  get running(): boolean {
    return !this.#ended && this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /**
   * Sends a message to the child process. It does nothing if the child has exited; use `exited` to detect
   * that.
   */
  send(message: Out): void {
    if (this.#process.connected) this.#process.send(message as Serializable, () => undefined);
  }

  /** Writes to the child's standard input, if that is a pipe. */
  writeInput(text: string): void {
    this.#process.stdin?.write(text);
  }

  signal(signal: NodeJS.Signals): void {
    this.#process.kill(signal);
  }

  #lastWords(): string | undefined {
    const lines = this.#stderr.split('\n').filter((line) => line.trim() !== '');
    // For an uncaught error, use the line that starts with the error's name, not the stack trace below it.
    return lines.findLast((line) => /^\w*Error\b/.test(line)) ?? lines.at(-1);
  }
}
