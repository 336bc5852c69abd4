import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../consensus/replica.ts';
import { openSpool } from '../../trace/spool/open-spool.ts';
import type { EventSpoolFile } from '../../trace/spool/open-spool.ts';
import { LOAD_GENERATOR_NAME } from '../node-messages.ts';
import type {
  CallResult,
  LoadGeneratorStartMessage,
  MessageToLoadGenerator,
  WorkloadMetrics,
  PeerAddress,
} from '../node-messages.ts';
import { createSeededRandom } from '../random.ts';
import { ClientConsole } from './console.ts';
import { readAllKeys } from './final-reads.ts';
import { LatencyMeter } from './meter.ts';
import { ProcessClock } from './process-clock.ts';
import { ClientSession } from './session.ts';
import { FreezableClock } from './freezable-clock.ts';
import type { ConnectionFactory } from './ports.ts';
import { Workload } from './workload.ts';
import type { CallSource, WorkloadSettings } from './workload.ts';
import { DistantConnection } from './distant-connection.ts';
import { TIMED_LATENCY_MS_MIN } from '../transport/zone-latency.ts';
import { getClientLatencyMs } from '../../trace/model/zones.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';

/**
 * The size of the range of operation numbers that the load generator uses between restarts. Each restart
 * begins a new range, so that ids are unique within a run.
 */
const numbersPerIncarnation = 1e9;
/** In a run that ends promptly, an operation in flight is abandoned once it is this old. */
const PROMPT_END_MS = 250;
/** How long a single operation waits for the connection to a node that is ready. */
const CONNECT_MS_MAX = 2_000;
const CONNECT_POLL_MS = 5;

type CallMessage = Extract<MessageToLoadGenerator, { kind: 'call' }>;

/**
 * Runs all clients of the cluster: the generated workload, and the single operations that users or scenarios
 * request.
 */
export class LoadGeneratorProcess {
  readonly #recorder: EventSpoolFile;
  readonly #clock = new FreezableClock(new ProcessClock());
  readonly #session: ClientSession;
  readonly #workload: Workload;
  readonly #console: ClientConsole;
  readonly #calls: CallSource | undefined;
  readonly #nodes: readonly NodeId[];
  readonly #endsPromptly: boolean;
  #callsStarted = Promise.resolve();

  constructor(start: LoadGeneratorStartMessage, connectDirectly: ConnectionFactory, calls?: CallSource) {
    const { incarnation, members, spoolFolder, untraced, originNs, seed } = start;
    const { spoolPartBytes: partBytes } = start;
    const { timeoutMs, reads, asksAny, retries, operationsFrom = 1 } = start;
    const recorder = openSpool(
      { folder: spoolFolder, source: LOAD_GENERATOR_NAME, incarnation, originNs, partBytes },
      untraced,
    );
    const random = createSeededRandom(seed);
    const clock = this.#clock;
    const connect: ConnectionFactory = (to, events) => {
      const latencyMs = getClientLatencyMs(start.zones, to.id);
      return latencyMs < TIMED_LATENCY_MS_MIN
        ? connectDirectly(to, events)
        : new DistantConnection((delayed) => connectDirectly(to, delayed), events, clock, latencyMs);
    };
    const session = new ClientSession({
      clock,
      connect,
      members,
      recorder,
      timeoutMs,
      reads,
      asksAny,
      retries,
      random,
    });
    const firstNumber = Math.max(0, incarnation - 1) * numbersPerIncarnation + operationsFrom;
    this.#recorder = recorder;
    this.#session = session;
    this.#workload = new Workload(session, clock, random, { firstNumber, calls });
    this.#calls = calls;
    this.#endsPromptly = start.system?.program?.endsPromptly === true;
    this.#nodes = members.map(({ id }) => id);
    this.#console = new ClientConsole(session, clock, recorder, firstNumber);
  }

  /** Connects to all reachable nodes. */
  async run(): Promise<void> {
    this.#session.start();
    await this.#session.ready();
  }

  /** The number of operations that the workload has started. */
  get begun(): number {
    return this.#workload.begun;
  }

  /** Replaces the list of node addresses. */
  readdress(members: readonly PeerAddress[]): void {
    this.#session.readdress(members);
  }

  workload(shape: WorkloadSettings): void {
    this.#workload.set(shape);
  }

  setLeader(node: NodeId | undefined): void {
    this.#workload.leader = node;
  }

  /**
   * Freezes or resumes the clients' clock, so that operations do not time out while the cluster is stepped
   * one message at a time.
   */
  setClockFrozen(still: boolean): void {
    this.#clock.setFrozen(still);
  }

  /**
   * Measures the workload for `ms` milliseconds. If another measurement is in progress, it stops collecting
   * data and reports only what it has collected so far.
   */
  measure(ms: number, done: (measured: WorkloadMetrics) => void): void {
    const meter = new LatencyMeter();
    this.#workload.meter = meter;
    new AwakeTimer(() => {
      if (this.#workload.meter === meter) this.#workload.meter = undefined;
      done(meter.read());
    }, ms);
  }

  /** Runs a single operation that a user or scenario requested. Operations start in the order of the requests. */
  call({ call, node, isNodeReady, cause }: CallMessage, done: (result: CallResult) => void): void {
    if (call.call !== 'get') this.#calls?.noteWrite(call.key);
    const untilMs = readAwakeMs() + CONNECT_MS_MAX;
    this.#callsStarted = this.#callsStarted.then(async () => {
      if (node !== undefined && isNodeReady === true) await this.#waitForConnection(node, untilMs);
      this.#console.call(call, node, cause, done);
    });
  }

  /** The connection to a node that has just started may still be in its reconnect backoff. */
  async #waitForConnection(node: NodeId, untilMs: number): Promise<void> {
    while (!this.#session.isConnectedTo(node) && readAwakeMs() < untilMs) await sleep(CONNECT_POLL_MS);
  }

  /** Stops starting operations, waits for those in flight, and shuts down. */
  async stop(): Promise<void> {
    // Resume the clock, or unanswered operations would never time out.
    this.#clock.setFrozen(false);
    this.#workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await this.#callsStarted;
    if (this.#endsPromptly) this.#session.setShutdownTimeout(PROMPT_END_MS);
    await this.#session.settled();
    // The final reads get more time, because they are the only evidence of a lost write.
    if (this.#endsPromptly) this.#session.setShutdownTimeout();
    const keys = this.#calls?.writtenKeys ?? [];
    const firstClient = this.#workload.highestClient + 1;
    await readAllKeys(this.#session, this.#clock, { keys, nodes: this.#nodes, firstClient });
    this.end();
  }

  /** Shuts down immediately. */
  end(): void {
    this.#session.end();
    this.#recorder.close();
  }
}
