/** Lists, runs and reads experiments for the UI. All the work happens in child processes. */
import type {
  MessageFromExperimentProcess,
  ResultsQueryName,
  ResultsQueries,
  ExperimentRequest,
  MessageToExperimentProcess,
} from '../experiments/results/result-messages.ts';
import type {
  ResultsId,
  ExperimentRunSummary,
  RunningExperiment,
  TrialEngine,
} from '../experiments/model/results.ts';
import type { StreamSnapshot } from '../api/contract.ts';
import { SupervisedChildProcess } from '../processes/child.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import type { HostEnvironment } from './host.ts';

type Snapshot = StreamSnapshot<'experiments'>;

interface Running {
  readonly child: SupervisedChildProcess<MessageFromExperimentProcess, MessageToExperimentProcess>;
  readonly engine: TrialEngine;
  at: RunningExperiment | undefined;
}

interface Waiting {
  resolve(answer: unknown): void;
  reject(error: Error): void;
}

/**
 * The process that reads experiment results is stopped after this long without a query, and restarted on
 * demand.
 */
const IDLE_MS = 30_000;
/** The polling interval for results while an experiment is writing them. */
const POLL_MS = 2_000;
/** The minimum interval between progress reports. */
const PROGRESS_MS = 500;
/**
 * How long to wait for an experiment to stop. Simulation threads must finish their current trial, and a real
 * cluster must shut down.
 */
const STOP_MS_MAX = 20_000;

export class ExperimentService {
  readonly #root: string;
  readonly #reaper: ChildProcessReaper;
  /** Throws if a cluster is running. */
  readonly #assertNoCluster: () => void;
  readonly #preventSleep: HostEnvironment['preventSleep'];
  readonly #watchers = new Set<(snapshot: Snapshot) => void>();
  readonly #waiting = new Map<number, Waiting>();
  #reader: SupervisedChildProcess<MessageFromExperimentProcess, MessageToExperimentProcess> | undefined;
  #idle: NodeJS.Timeout | undefined;
  #questions = 0;
  #running: Running | undefined;
  #results: readonly ExperimentRunSummary[] = [];
  #looking: Promise<void> | undefined;
  #lookAgain = false;
  #next: NodeJS.Timeout | undefined;
  #soon: NodeJS.Timeout | undefined;
  /** The reason why the last experiment ended early, or null. */
  #failure: string | null = null;
  /** The error from the last attempt to read the results, or null. */
  #lookError: string | null = null;

  constructor(
    root: string,
    reaper: ChildProcessReaper,
    assertNoCluster: () => void,
    preventSleep: HostEnvironment['preventSleep'],
  ) {
    this.#preventSleep = preventSleep;
    this.#root = root;
    this.#reaper = reaper;
    this.#assertNoCluster = assertNoCluster;
  }

  /** What the user must stop before other heavy work starts. `LiveRuns.findObstacle` adds the reason. */
  get obstacle(): string | undefined {
    return this.#running?.engine === 'process'
      ? 'An experiment is running on real processes. Stop it first'
      : undefined;
  }

  /** Sends a query to the results reader. Rejects with a user-facing message. */
  ask<Q extends ResultsQueryName>(
    question: Q,
    params: ResultsQueries[Q]['params'],
  ): Promise<ResultsQueries[Q]['answer']> {
    const id = ++this.#questions;
    const reader = (this.#reader ??= this.#openReader());
    clearTimeout(this.#idle);
    return new Promise<unknown>((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      reader.send({ kind: 'ask', id, root: this.#root, question, params });
    }) as Promise<ResultsQueries[Q]['answer']>;
  }

  /**
   * Starts an experiment. Resolves once its results file exists, and rejects with a user-facing message if it
   * cannot run.
   */
  run(order: ExperimentRequest, engine: TrialEngine): Promise<ResultsId> {
    if (this.#running !== undefined)
      return Promise.reject(new Error('An experiment is already running. Stop it or wait for it to finish.'));
    if (engine === 'process') this.#assertNoCluster();
    this.#failure = null;
    return new Promise((resolve, reject) => {
      let failure: string | undefined;
      const child = new SupervisedChildProcess<MessageFromExperimentProcess, MessageToExperimentProcess>(
        'experimenter',
        this.#reaper,
        (message) => {
          if (message.kind === 'begun') {
            const at = { id: message.id, done: 0, wanted: 0, secondsLeft: null, stopping: false };
            running.at = at;
            this.#refresh();
            resolve(message.id);
          } else if (message.kind === 'progress' && running.at !== undefined) {
            const { done, wanted, secondsLeft } = message;
            running.at = { ...running.at, done, wanted, secondsLeft };
            this.#soon ??= setTimeout(() => this.#publish(), PROGRESS_MS).unref();
          } else if (message.kind === 'failed') failure = message.error;
        },
      );
      const running: Running = { child, engine, at: undefined };
      this.#running = running;
      child.send({ kind: 'run', root: this.#root, order });
      const allowSleep = this.#preventSleep?.();
      void child.exited.then(({ code, lastWords }) => {
        allowSleep?.();
        this.#running = undefined;
        // Cancel the pending progress report, because the next results update will report that the experiment
        // has ended.
        this.#forgetSoon();
        if (code !== 0) {
          const reason = failure ?? lastWords ?? 'The experiment process exited without an error message.';
          if (running.at === undefined) reject(new Error(reason));
          else this.#failure = reason;
        }
        this.#refresh();
      });
    });
  }

  /**
   * Runs the experiments that test the given claims (published statements about Raft and Paxos), or all
   * claims if the list is empty. Resolves when the first experiment has started, and rejects like {@link
   * run}.
   */
  async measureClaims(claims: readonly string[]): Promise<void> {
    const listed = await this.ask('claims', {});
    const chosen = listed.filter(({ id }) => claims.length === 0 || claims.includes(id));
    const engine = chosen.some(({ needsProcesses }) => needsProcesses) ? 'process' : 'simulation';
    await this.run({ claims }, engine);
  }

  /** Resumes an interrupted experiment. Rejects like {@link run}. */
  async resume(id: ResultsId): Promise<void> {
    const found = (await this.ask('results', {})).find((one) => one.id === id);
    if (found === undefined) throw new Error('These results no longer exist.');
    await this.run({ id }, found.engine);
  }

  /** Stops the running experiment, keeping its completed trials. Resolves when it has exited. */
  async stop(): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    if (running.at !== undefined) running.at = { ...running.at, stopping: true };
    this.#publish();
    running.child.send({ kind: 'stop' });
    await running.child.waitForExit(STOP_MS_MAX);
  }

  /**
   * Calls `watcher` with the current results and after every change. Returns a function that unsubscribes.
   */
  watch(watcher: (snapshot: Snapshot) => void): () => void {
    this.#watchers.add(watcher);
    this.#refresh();
    return () => {
      this.#watchers.delete(watcher);
      if (this.#watchers.size === 0) clearTimeout(this.#next);
    };
  }

  async close(): Promise<void> {
    this.#watchers.clear();
    clearTimeout(this.#next);
    this.#forgetSoon();
    clearTimeout(this.#idle);
    this.#reader?.signal('SIGKILL');
    await Promise.all([this.#reader?.exited, this.stop()]);
  }

  #openReader(): SupervisedChildProcess<MessageFromExperimentProcess, MessageToExperimentProcess> {
    const reader = new SupervisedChildProcess<MessageFromExperimentProcess, MessageToExperimentProcess>(
      'experimenter',
      this.#reaper,
      (message) => {
        if (message.kind !== 'answer' && message.kind !== 'error') return;
        const waiting = this.#waiting.get(message.id);
        this.#waiting.delete(message.id);
        if (message.kind === 'answer') waiting?.resolve(message.answer);
        else waiting?.reject(new Error(message.error));
        if (this.#waiting.size > 0) return;
        clearTimeout(this.#idle);
        this.#idle = setTimeout(() => {
          this.#reader = undefined;
          reader.signal('SIGKILL');
        }, IDLE_MS).unref();
      },
    );
    void reader.exited.then(({ lastWords }) => {
      // Ignore the exit of a reader that was stopped for being idle, because it had no pending queries.
      if (this.#reader !== reader) return;
      this.#reader = undefined;
      const waiting = [...this.#waiting.values()];
      this.#waiting.clear();
      for (const { reject } of waiting)
        reject(new Error(lastWords ?? 'The process that reads results exited without replying.'));
    });
    return reader;
  }

  /** Reloads the results, one request at a time, and keeps polling while an experiment is running. */
  #refresh(): void {
    if (this.#watchers.size === 0) return;
    if (this.#looking !== undefined) {
      this.#lookAgain = true;
      return;
    }
    clearTimeout(this.#next);
    this.#looking = this.ask('results', {})
      .then(
        (results) => {
          this.#results = results;
          this.#lookError = null;
        },
        (error: Error) => (this.#lookError = error.message),
      )
      .then(() => {
        this.#looking = undefined;
        if (this.#lookAgain) {
          // Another refresh was requested during this one, so these results may be stale. Read them again
          // instead of publishing them.
          this.#lookAgain = false;
          this.#refresh();
          return;
        }
        this.#publish();
        if (this.#results.some(({ state }) => state === 'running'))
          this.#next = setTimeout(() => this.#refresh(), POLL_MS).unref();
      });
  }

  #publish(): void {
    this.#forgetSoon();
    const error = this.#lookError ?? this.#failure;
    const snapshot = { results: [...this.#results], running: this.#running?.at ?? null, error };
    for (const watcher of this.#watchers) watcher(snapshot);
  }

  #forgetSoon(): void {
    clearTimeout(this.#soon);
    this.#soon = undefined;
  }
}
