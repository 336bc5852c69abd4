/** The clients of a simulated run. They use the same code as the real load generator, in virtual time. */
import type { NodeId } from '../../consensus/replica.ts';
import { ClientConsole } from '../../node/client/console.ts';
import type { ClientSession } from '../../node/client/session.ts';
import { Workload, type WorkloadSettings } from '../../node/client/workload.ts';
import type { CallResult, ClientCall } from '../../node/node-messages.ts';
import { VirtualClientClock } from '../../simulation/engine/client-clock.ts';
import type { ClientSessionSettings } from '../../simulation/engine/clients.ts';
import type { Simulation } from '../../simulation/engine/simulation.ts';
import { MultiGroupSimulation } from '../../simulation/groups/multi-group-simulation.ts';
import { drawWorkloadKey } from '../../simulation/groups/placement.ts';
import { RoutingSession } from '../../simulation/groups/routing-session.ts';
import type { EventId } from '../../trace/model/events.ts';

export class SimulatedLoadGenerator {
  readonly #session: Pick<ClientSession, 'call' | 'inFlight'>;
  readonly #workload: Workload;
  readonly #console: ClientConsole;
  readonly #woken: () => void;

  /** @param woken Called when a client operation completes, so that the code waiting for it can continue. */
  constructor(simulation: Simulation | MultiGroupSimulation, plan: ClientSessionSettings, woken: () => void) {
    const { streams } = simulation;
    const clock = new VirtualClientClock(simulation.timeline);
    const random = streams.of('workload');
    const isRouted = simulation instanceof MultiGroupSimulation;
    this.#session = isRouted
      ? new RoutingSession(simulation, plan)
      : simulation.clients.connect('load', plan, streams.of('client load'));
    const drawKey = isRouted
      ? (keys: number) => drawWorkloadKey(simulation.groups.length, keys, random)
      : undefined;
    this.#workload = new Workload(this.#session, clock, random, { drawKey });
    // A journal has nothing to flush.
    this.#console = new ClientConsole(this.#session, clock, { flush: () => undefined });
    this.#woken = woken;
  }

  /** The number of operations in flight. */
  get inFlight(): number {
    return this.#session.inFlight;
  }

  setWorkload(shape: WorkloadSettings): void {
    this.#workload.set(shape);
  }

  /** Stops starting new operations. */
  end(): void {
    this.#workload.set({ clients: 0, keys: 1, valueBytes: 0, readRatio: 0 });
  }

  call(call: ClientCall, cause: EventId, node?: NodeId): Promise<CallResult> {
    return new Promise((resolve) => {
      this.#console.call(call, node, cause, (result) => {
        this.#woken();
        resolve(result);
      });
    });
  }
}
