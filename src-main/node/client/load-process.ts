import type { NodeId } from '../../consensus/replica.ts';
import { openSpool } from '../../trace/spool/unrecorded.ts';
import type { Spool } from '../../trace/spool/unrecorded.ts';
import type { EventId } from '../../trace/model/events.ts';
import { loadName } from '../node-messages.ts';
import type { CallResult, ClientCall, LoadStart, Measured, PeerAddress } from '../node-messages.ts';
import { randomStream } from '../random.ts';
import { ClientConsole } from './console.ts';
import { Meter } from './meter.ts';
import { ProcessClock } from './process-clock.ts';
import { ClientSession } from './session.ts';
import { StandingClock } from './standing-clock.ts';
import { overTcp } from './tcp-line.ts';
import { Workload } from './workload.ts';
import type { WorkloadShape } from './workload.ts';

/** Operations of an incarnation are numbered from `incarnation × this` on, so that no id comes twice in a run. */
const numbersPerIncarnation = 1e9;

/** Every client of a run: the workload's and the console. */
export class LoadProcess {
  readonly #recorder: Spool;
  readonly #clock = new StandingClock(new ProcessClock());
  readonly #session: ClientSession;
  readonly #workload: Workload;
  readonly #console: ClientConsole;

  constructor(start: LoadStart) {
    const { runId, incarnation, members, spoolFolder, untraced, originNs, secret, seed } = start;
    const { spoolPartBytes: partBytes } = start;
    const { timeoutMs, reads, asksAny, retries, operationsFrom = 1 } = start;
    const recorder = openSpool(
      { folder: spoolFolder, source: loadName, incarnation, originNs, partBytes },
      untraced,
    );
    const random = randomStream(seed);
    const clock = this.#clock;
    const connect = overTcp({ runId, secret, id: loadName, incarnation });
    const session = new ClientSession({
      ...{ clock, connect, members, recorder, timeoutMs, reads, asksAny, retries, random },
    });
    const firstNumber = Math.max(0, incarnation - 1) * numbersPerIncarnation + operationsFrom;
    this.#recorder = recorder;
    this.#session = session;
    this.#workload = new Workload(session, clock, random, { firstNumber });
    this.#console = new ClientConsole(session, clock, recorder, firstNumber);
  }

  /** Connects to the nodes, as far as they can be reached. */
  async run(): Promise<void> {
    this.#session.start();
    await this.#session.ready();
  }

  /** Operations that the workload has begun. */
  get begun(): number {
    return this.#workload.begun;
  }

  /** The address book has changed. */
  readdress(members: readonly PeerAddress[]): void {
    this.#session.readdress(members);
  }

  workload(shape: WorkloadShape): void {
    this.#workload.set(shape);
  }

  /** No operation runs out of time while the cluster goes one message at a time. */
  standStill(still: boolean): void {
    this.#clock.stand(still);
  }

  /** Watches the workload for so long. A later measuring takes over from one under way, which then has less to tell. */
  measure(ms: number, done: (measured: Measured) => void): void {
    const meter = new Meter();
    this.#workload.meter = meter;
    setTimeout(() => {
      if (this.#workload.meter === meter) this.#workload.meter = undefined;
      done(meter.read());
    }, ms);
  }

  /** One operation of the console. */
  call(call: ClientCall, node: NodeId | undefined, cause: EventId, done: (result: CallResult) => void): void {
    this.#console.call(call, node, cause, done);
  }

  /** Lets what is under way end, begins nothing new. */
  async stop(): Promise<void> {
    // Else operations that nobody answers would never end.
    this.#clock.stand(false);
    this.#workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
    await this.#session.settled();
    this.end();
  }

  /** At once. */
  end(): void {
    this.#session.end();
    this.#recorder.close();
  }
}
