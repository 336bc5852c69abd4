/** Defines a system whose members are programs that the lab did not write. They run behind the wire process. */
import type { Readable } from 'node:stream';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { Message, NodeId } from '../../consensus/replica.ts';
import { createTcpConnectionFactory } from '../../node/client/tcp-connection.ts';
import type { ClientReply, IncomingClientRequest } from '../../node/host/ports.ts';
import type { PeerAddress } from '../../node/node-messages.ts';
import { withoutAbilities, type Abilities } from '../../trace/model/abilities.ts';
import type { System } from '../system.ts';

/** A member's name, client port and data folder. The folder survives restarts. */
export interface Place extends PeerAddress {
  readonly folder: string;
}

/** How to start a member. It runs without a shell, in its data folder. */
export interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  /** The member's whole environment, apart from `PATH`. */
  readonly env?: Readonly<Record<string, string>>;
}

/** What the wire process offers to a system. */
export interface Wire {
  /**
   * Records a message and passes it through the link's fault filter. `deliver` is called for each copy that
   * passes, but not while the receiver is paused or down.
   */
  pass(message: Message, bytes: number, deliver: () => void): void;
  /** Writes to a member's standard input, if the member is up. */
  write(member: NodeId, text: string): void;
  /** Replies to a request that {@link Carrier.request} received. */
  answer(member: NodeId, reply: ClientReply): void;
}

/** A system's listeners, pipes and codec in the wire process. It must never block. */
export interface Carrier {
  /**
   * Called after each start of a member, with its standard output. The member is ready when the result
   * resolves. Output that is not read is discarded.
   */
  started(member: Place, output: Readable): Promise<void> | void;
  /** If defined, the wire process accepts the lab's clients on the member's port, and passes on their requests. */
  request?(member: NodeId, request: IncomingClientRequest): void;
}

export interface ExternalSystem extends System {
  launch(member: Place, all: readonly PeerAddress[], options: ProtocolOptions): Launch;
  /** Called once in the wire process, before the first member starts. */
  carry(wire: Wire, all: readonly PeerAddress[]): Promise<Carrier> | Carrier;
}

type Defaulted = 'abilities' | 'clients' | 'connect';

/** What the wire process cannot do for any system. */
const BEYOND_THE_WIRE: Abilities = {
  ...withoutAbilities(
    ['clock-drift', 'clock-step', 'clock-strobe', 'clock-freeze', 'stepping'],
    "the lab cannot change the clock of another system's process",
  ),
  ...withoutAbilities(
    [
      'failing-sync',
      'full-disk',
      'slow-disk',
      'lying-disk',
      'power-loss',
      'bit-rot',
      'wiped-disk',
      'copy-disk',
      'fork',
    ],
    "the lab has no access to this system's disks",
  ),
  ...withoutAbilities(
    ['corrupt', 'reset', 'half-open', 'slice', 'slow-close'],
    'the lab passes whole messages between the members, not connections',
  ),
  ...withoutAbilities(
    ['campaign', 'transfer', 'snapshot', 'forget-leader', 'set-options', 'change-membership'],
    'the lab cannot send operator commands to this system',
  ),
  ...withoutAbilities(
    ['cpu-stall', 'slow-apply', 'crash-points', 'planted-bugs', 'simulation'],
    "it needs the code of the lab's own nodes",
  ),
};

/** By default, clients ask any member, never resend an operation, and are served by {@link Carrier.request}. */
export function defineExternalSystem(
  system: Omit<ExternalSystem, 'loadHost' | Defaulted> & Partial<Pick<System, Defaulted>>,
): ExternalSystem {
  return {
    async loadHost() {
      const { WireSupervisor } = await import('./wire-supervisor.ts');
      return (context) => new WireSupervisor({ id: system.id, module: system.module }, context);
    },
    clients: () => ({ asksAny: true, retries: false }),
    connect: createTcpConnectionFactory,
    ...system,
    abilities: { ...BEYOND_THE_WIRE, ...system.abilities },
  };
}
