/**
 * Supervises the load generator process, which runs the clients. If it dies, it is restarted with the latest
 * workload.
 */
import type { NodeId } from '../consensus/replica.ts';
import type { WorkloadSettings } from '../node/client/workload.ts';
import type {
  CallResult,
  ClientCall,
  MessageFromLoadGenerator,
  LoadGeneratorStartMessage,
  WorkloadMetrics,
  PeerAddress,
  MessageToLoadGenerator,
} from '../node/node-messages.ts';
import type { EventId, EventPayload } from '../trace/model/events.ts';
import { SupervisedChildProcess, wasKilled } from '../processes/child.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { deriveProcessSeed } from '../node/stream-seed.ts';

/** Thrown if the load generator process is not available to run an operation. */
export class LoadGeneratorUnavailableError extends Error {}

const RESTART_MS = 100;
const FAILURES_MAX = 5;
/**
 * If the load generator exits after running for at least this long, the count of consecutive failures is
 * reset.
 */
const STEADY_MS = 10_000;

export class LoadGeneratorSupervisor {
  #start: LoadGeneratorStartMessage;
  readonly #reaper: ChildProcessReaper;
  readonly #record: (payload: EventPayload) => void;
  readonly #calls = new Map<number, (result: CallResult) => void>();
  readonly #measurements = new Map<number, (measured: WorkloadMetrics) => void>();
  #child: SupervisedChildProcess<MessageFromLoadGenerator, MessageToLoadGenerator> | undefined;
  #incarnation = 0;
  #failures = 0;
  #startedMs = 0;
  #givenUp: string | undefined;
  #workload: WorkloadSettings = { clients: 0, keys: 1, valueBytes: 16, readRatio: 0 };
  #isClockFrozen = false;
  #leader: NodeId | undefined;
  #callCount = 0;
  #ending = false;

  /**
   * @param start The start message for the load generator. It is sent again after each restart, with a new
   *   incarnation (start count) and seed.
   */
  constructor(
    start: LoadGeneratorStartMessage,
    reaper: ChildProcessReaper,
    record: (payload: EventPayload) => void,
  ) {
    this.#start = start;
    this.#reaper = reaper;
    this.#record = record;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get workload(): WorkloadSettings {
    return this.#workload;
  }

  setWorkload(workload: WorkloadSettings): void {
    if (this.#ending) return;
    this.#workload = workload;
    this.#child?.send({ kind: 'workload', ...workload });
  }

  /** Freezes or resumes the clients' clock. The setting stays in effect if the load generator restarts. */
  setClockFrozen(on: boolean): void {
    if (on === this.#isClockFrozen) return;
    this.#isClockFrozen = on;
    this.#child?.send({ kind: 'stand-still', on });
  }

  /** Reports the current leader to clients that cannot find it by following redirects. */
  setLeader(node: NodeId | undefined): void {
    if (node === this.#leader || !this.#start.asksAny || this.#ending) return;
    this.#leader = node;
    this.#child?.send({ kind: 'leader', node });
  }

  /** Updates the node addresses. They stay in effect if the load generator restarts. */
  updateAddresses(members: readonly PeerAddress[]): void {
    this.#start = { ...this.#start, members: [...members] };
    this.#child?.send({ kind: 'members', members: [...members] });
  }

  /** Starts the load generator process. Rejects with the reason if it cannot start. */
  async start(): Promise<void> {
    const of = ++this.#incarnation;
    let error: string | undefined;
    const child = new SupervisedChildProcess<MessageFromLoadGenerator, MessageToLoadGenerator>(
      'load',
      this.#reaper,
      (message) => {
        if (message.kind === 'ready') child.ready();
        else if (message.kind === 'failed') {
          error = message.error;
          child.refuse(new Error(message.error));
        } else if (message.kind === 'measured') {
          this.#measurements.get(message.id)?.(message.measured);
          this.#measurements.delete(message.id);
        } else {
          this.#calls.get(message.id)?.(message.result);
          this.#calls.delete(message.id);
        }
      },
    );
    this.#child = child;
    this.#startedMs = performance.now();
    this.#record({ kind: 'process-spawned', node: 'load', pid: child.pid, of });
    void child.exited.then((exit) => {
      error ??= exit.lastWords;
      this.#record({
        kind: 'process-exited',
        node: 'load',
        of,
        reason:
          exit.code === 0
            ? 'stopped'
            : exit.signal || (error === undefined && wasKilled(exit))
              ? 'killed'
              : 'crashed',
        code: exit.code,
        signal: exit.signal,
        ...(error === undefined ? {} : { error }),
      });
      if (!this.#ending && child === this.#child) this.#restart(error);
    });
    child.send({ ...this.#start, incarnation: of, seed: deriveProcessSeed(this.#start.seed, 'load', of) });
    await child.started();
    this.#record({ kind: 'process-ready', node: 'load', of });
    if (this.#isClockFrozen) child.send({ kind: 'stand-still', on: true });
    if (this.#leader !== undefined) child.send({ kind: 'leader', node: this.#leader });
    if (this.#workload.clients > 0) this.setWorkload(this.#workload);
  }

  #restart(error: string | undefined): void {
    if (performance.now() - this.#startedMs > STEADY_MS) this.#failures = 0;
    if (++this.#failures > FAILURES_MAX) {
      this.#givenUp = `The load process exited ${this.#failures} times in a row${error === undefined ? '' : ` (${error})`}, so this run no longer has clients. Stop it and start a new one.`;
      return;
    }
    setTimeout(() => {
      if (!this.#ending) this.start().catch(() => undefined); // Ignore the error: if this start fails, the process's exit handler schedules another attempt.
    }, RESTART_MS * this.#failures);
  }

  /**
   * Runs a single key-value operation for a user or scenario. The promise also resolves if the operation
   * fails or has an unknown outcome. It rejects with {@link LoadGeneratorUnavailableError} if the load generator is
   * not running.
   *
   * @param isNodeReady True if `node` accepts connections.
   */
  call(
    call: ClientCall,
    cause: EventId,
    node: NodeId | undefined,
    isNodeReady: boolean,
  ): Promise<CallResult> {
    const child = this.#child;
    if (!child?.running) {
      return Promise.reject(
        new LoadGeneratorUnavailableError(
          this.#givenUp ?? 'The load process is restarting. Try again in a moment.',
        ),
      );
    }
    const id = ++this.#callCount;
    return new Promise((resolve, reject) => {
      this.#calls.set(id, resolve);
      void child.exited.then(() => {
        if (this.#calls.delete(id))
          reject(
            new Error('The load process exited before the operation completed, so its outcome is unknown.'),
          );
      });
      child.send({ kind: 'call', id, call, cause, ...(node === undefined ? {} : { node, isNodeReady }) });
    });
  }

  /** Measures the workload for `ms` milliseconds. Rejects if the load generator exits first. */
  measure(ms: number): Promise<WorkloadMetrics> {
    const child = this.#child;
    if (!child?.running)
      return Promise.reject(new LoadGeneratorUnavailableError('There is no load process to measure.'));
    const id = ++this.#callCount;
    return new Promise((resolve, reject) => {
      this.#measurements.set(id, resolve);
      void child.exited.then(() => {
        if (this.#measurements.delete(id))
          reject(new Error('The load process exited during the measurement.'));
      });
      child.send({ kind: 'measure', id, ms });
    });
  }

  /** Lets operations in flight complete, and kills the process after `graceMs`. */
  async stop(graceMs: number): Promise<void> {
    this.#ending = true;
    this.#child?.send({ kind: 'stop' });
    await this.#child?.waitForExit(graceMs);
  }

  /** Kills the process immediately. */
  async abandon(): Promise<void> {
    this.#ending = true;
    this.#child?.signal('SIGKILL');
    await this.#child?.exited;
  }
}
