/** Defines a system whose members are programs that the lab did not write. They run behind the wire process. */
import { canUseSigstop } from '../../processes/can-use-sigstop.ts';
import type { Readable } from 'node:stream';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { Message, NodeId } from '../../consensus/replica.ts';
import { createTcpConnectionFactory } from '../../node/client/tcp-connection.ts';
import type { ClientReply, IncomingClientRequest } from '../../node/host/ports.ts';
import type { PeerAddress, UserProgram } from '../../node/node-messages.ts';
import type { ChildExit } from '../../processes/child.ts';
import { withoutAbilities, type Abilities } from '../../trace/model/coverage/abilities.ts';
import type {
  EventId,
  EventPayload,
  EventProvenance,
  MessageId,
  Nanoseconds,
} from '../../trace/model/events.ts';
import type { System } from '../system.ts';
import { getStraceSupport } from './strace.ts';

/** A member that is being started. */
export interface Place extends PeerAddress {
  /** The data folder, which survives restarts. */
  readonly folder: string;
  /** True if the member has run before and its data folder is now empty. */
  readonly isWiped: boolean;
}

/** How to start a member. It runs without a shell, in its data folder. */
export interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  /** The member's whole environment, apart from `PATH`. */
  readonly env?: Readonly<Record<string, string>>;
  /** If set, standard output and error are appended to this file, so that writing never blocks the member. */
  readonly logFile?: string;
}

/** A copy of a message that has passed the link's faults. Call exactly one of its methods. */
export interface Arrival {
  /** Records the delivery and returns the message's id. `write` is called once the record is in the spool. */
  deliver(write: () => void): MessageId;
  drop(reason: string): void;
}

/**
 * Called for each copy of a message that passes the link's faults, but not while the receiver is paused, and
 * with `undefined` if the message is lost. It is not called if the receiver exits while the message waits.
 */
export type ArrivalHandler = (arrival: Arrival | undefined) => void;

export interface PassOptions {
  /** The event that caused the message. */
  readonly cause?: EventId | undefined;
  /** If true, a fault duplicates or replays the message only if it lists the message's type. */
  readonly isCopiedOnlyIfNamed?: boolean;
}

/** The pipes of a member that has no log file. */
export interface MemberPipes {
  readonly output: Readable;
  readonly errors: Readable;
  /** The number of bytes that were written to its standard input and are still waiting in the wire process. */
  unreadBytes(): number;
  /** The id of the member's process group. */
  readonly group: number;
  /** Kills the member's process group. */
  kill(): void;
}

/** What the wire process offers to a system. */
export interface Wire {
  /** Records that a message is sent, and passes it through the link's faults. */
  pass(message: Message, bytes: number, handle: ArrivalHandler, options?: PassOptions): void;
  /** Runs a task after the `write` callbacks of all messages that have been delivered so far. */
  afterWrites(task: () => void): void;
  /** Runs a task as soon as no partition cuts either direction between two members. */
  whenWhole(one: NodeId, other: NodeId, task: () => void): void;
  /** Records an event of a member that is up. `atNs` may be in the past. */
  record(member: NodeId, event: EventPayload & EventProvenance, cause?: EventId, atNs?: Nanoseconds): void;
  /** Marks the trace as incomplete, because the member sent something that could not be decoded. */
  recordGap(member: NodeId): void;
  now(): Nanoseconds;
  /** True while step mode keeps the member stopped between deliveries. */
  isFrozen(member: NodeId): boolean;
  /** True while the member cannot run, because it is paused or frozen. */
  isPaused(member: NodeId): boolean;
  /** Returns the id of a member's process, or undefined if the member is down. */
  getPid(member: NodeId): number | undefined;
  /** Reserves one more loopback port for each member, until the end of the run. */
  reservePorts(): Promise<ReadonlyMap<NodeId, number>>;
  /** Writes to a member's standard input, if the member is up. */
  write(member: NodeId, text: string | Buffer): void;
  /** Replies to a request that {@link Carrier.request} received. */
  answer(member: NodeId, reply: ClientReply): void;
}

/** The cluster that a {@link Carrier} connects. */
export interface CarriedCluster {
  /** Each member with the port on which its clients connect. */
  readonly members: readonly PeerAddress[];
  readonly options: ProtocolOptions;
  /** True if nothing is recorded and no faults are injected, so the members may connect to each other directly. */
  readonly isDirect: boolean;
  readonly program?: UserProgram | undefined;
}

/** A system's command line, listeners, pipes and codec in the wire process. It must never block. */
export interface Carrier {
  launch(member: Place): Launch;
  /** Returns the state in which a member starts, for its first event. By default, nothing is known. */
  initialState?(member: Place): InitialState | undefined;
  /**
   * Called after each start of a member, with its pipes unless it has a log file. The member is
   * ready when the result resolves. Output that is not read is discarded.
   *
   * @param exited Aborted when the member has exited, while its events can still be recorded.
   */
  started(member: Place, pipes: MemberPipes | undefined, exited: AbortSignal): Promise<void> | void;
  /** Called when a member has exited. May return an explanation that replaces its last line of output. */
  exited?(member: NodeId, exit: ChildExit, wasAsked: boolean): string | undefined;
  /** If defined, the wire process accepts the lab's clients on the member's port, and passes on their requests. */
  request?(member: NodeId, request: IncomingClientRequest): void;
  /** Asks the leader to transfer its leadership. Resolves when the attempt is over, with the reason if it failed. */
  transferLeadership?(leader: NodeId, to: NodeId): Promise<string | undefined>;
}

export type InitialState = Omit<Extract<EventPayload, { kind: 'node-started' }>, 'kind' | 'pid'> &
  EventProvenance;

export interface ExternalSystem extends System {
  /** True if a member is one process that syncs with fsync or fdatasync, so that strace can slow down its disk. */
  readonly syncsInOneProcess?: true;
  /** Called once in the wire process, before the first member starts. */
  carry(wire: Wire, cluster: CarriedCluster): Promise<Carrier> | Carrier;
}

type Defaulted = 'abilities' | 'clients' | 'connect';

const NO_OPERATOR_COMMANDS = 'the lab cannot send this command to this system';

/** What the wire process cannot do for any system. */
const BEYOND_THE_WIRE: Abilities = {
  ...withoutAbilities(
    ['clock-drift', 'clock-step', 'clock-strobe', 'clock-freeze'],
    "the lab cannot change the clock of another system's process",
  ),
  ...withoutAbilities(
    ['failing-sync', 'full-disk', 'lying-disk', 'power-loss', 'bit-rot', 'copy-disk', 'fork'],
    'the lab does not know the files of this system',
  ),
  ...withoutAbilities(
    ['corrupt', 'reset', 'half-open', 'slice', 'slow-close'],
    'the lab passes whole messages between the members, not connections',
  ),
  ...withoutAbilities(
    ['campaign', 'snapshot', 'forget-leader', 'set-options', 'change-membership'],
    NO_OPERATOR_COMMANDS,
  ),
  ...withoutAbilities(
    ['cpu-stall', 'slow-apply', 'slow-restore', 'crash-points', 'planted-bugs', 'simulation'],
    "it needs the code of the lab's own nodes",
  ),
  ...(process.platform === 'win32' && { stop: 'Windows has no SIGTERM, so the lab can only kill a member' }),
};

function getSlowDiskLimits(syncsInOneProcess: boolean): Abilities {
  if (!syncsInOneProcess) return { 'slow-disk': 'the lab does not know how this program writes to its disk' };
  const strace = getStraceSupport();
  return 'missing' in strace
    ? { 'slow-disk': strace.missing }
    : {
        'random-disk-delays': 'strace, which slows down the disk of this system, can add only a fixed delay',
      };
}

const NO_SIGSTOP = withoutAbilities(
  ['pause', 'stepping'],
  "Windows has no SIGSTOP, so nodes cannot be paused on this system, except the lab's own",
);
const NO_STEPPING: Abilities = { stepping: 'its timers keep running while it is stopped' };

/**
 * By default, clients ask any member, never resend an operation, and are served by {@link Carrier.request}.
 *
 * `countsTicks` says that the members count timer ticks instead of reading a clock. Stopping them with a
 * signal then stops their timers, which makes step mode possible. `transfersLeadership` says that its carrier
 * has {@link Carrier.transferLeadership}.
 */
export function defineExternalSystem({
  countsTicks = false,
  transfersLeadership = false,
  ...system
}: Omit<ExternalSystem, 'loadHost' | Defaulted> &
  Partial<Pick<System, Defaulted>> & {
    readonly countsTicks?: boolean;
    readonly transfersLeadership?: boolean;
  }): ExternalSystem {
  return {
    async loadHost() {
      const { WireSupervisor } = await import('./wire-supervisor.ts');
      return (context) =>
        new WireSupervisor({ id: system.id, module: system.module, program: context.program }, context);
    },
    clients: () => ({ asksAny: true, retries: false }),
    connect: createTcpConnectionFactory,
    ...system,
    coverage: { excludedRules: {}, ...system.coverage },
    // Every process loads the list of systems, and most of them must not pay for trying strace.
    get abilities() {
      return {
        ...BEYOND_THE_WIRE,
        ...getSlowDiskLimits(system.syncsInOneProcess === true),
        ...(!canUseSigstop() && NO_SIGSTOP),
        ...(!countsTicks && NO_STEPPING),
        ...(!transfersLeadership && { transfer: NO_OPERATOR_COMMANDS }),
        ...system.abilities,
      };
    },
  };
}
