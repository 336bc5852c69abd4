/** The configuration of a run, and the start messages that are derived from it for its nodes and clients. */
import { withDefaultReplicationOptions } from '../consensus/log-options.ts';
import { parseProtocolId, type ProtocolOptions } from '../consensus/protocols.ts';
import type { PlantedBug } from '../node/planted-bugs.ts';
import type {
  LoadGeneratorStartMessage,
  PeerAddress,
  UserProgram,
  NodeStartMessage,
} from '../node/node-messages.ts';
import type { System } from '../systems/system.ts';
import type { RunHeader, TraceLimits, RetentionPolicy } from '../trace/trace-messages.ts';
import type { ForkedRunInitialState } from './restore-disks.ts';
import type { Zones } from '../trace/model/zones.ts';

export const NODES_MIN = 1;
export const NODES_MAX = 9;

export interface ClusterConfig {
  header: RunHeader;
  options: ProtocolOptions;
  /** The run's folder, which holds `nodes/`, `spool/`, `witness/` and `copies/`. It is created if missing. */
  folder: string;
  traceFile: string;
  /** If true, no recorder runs and no trace is written. Used to measure the cost of recording. */
  untraced?: boolean;
  /**
   * True if no window shows the run. The lab then reads the cluster's state directly from the spools, and the trace
   * may fall behind while the cluster is busy.
   */
  unwatched?: boolean;
  /** If true, all rules are checked live. With `at-end`, the same checks start only when the clients have stopped. */
  checked?: boolean | 'at-end';
  /** The size limits of the trace. The run ends when one is reached. */
  limits?: TraceLimits;
  /**
   * If set, the trace keeps only the events shortly before and after each rule violation, so the run can last
   * indefinitely. This requires live checks, and the trace does not fall behind.
   */
  windows?: RetentionPolicy;
  /** An operation with no reply after this long ends with an unknown outcome. */
  operationTimeoutMs: number;
  /**
   * If true, the clients' clock is frozen along with the nodes' clocks while the user steps through messages
   * one at a time, so operations do not time out. Scenarios must not use it, because their steps rely on
   * every operation eventually completing or timing out.
   */
  freezeClientsWhileStepping?: boolean;
  /** The program that the members run, if the header's system needs one. */
  program?: UserProgram | undefined;
  /** The zones of a new run. Read them with {@link getRunZones}. */
  zones?: Zones | undefined;
  /** The bug to inject deliberately into every node. */
  bug?: PlantedBug;
  /** Set if the run is a fork of another run. The restored disks must already be in `folder`. */
  fork?: ForkedRunInitialState;
}

/** The values that are generated for each run and shared by all of its processes. */
interface SharedRunSettings {
  readonly spoolFolder: string;
  readonly originNs: bigint;
  /** The shared secret with which the processes authenticate each other. */
  readonly secret: Uint8Array;
}

export function createNodeStartSettings(config: ClusterConfig, run: SharedRunSettings): NodeStartSettings {
  const committed = config.fork?.restoration.committed ?? undefined;
  return {
    ...commonStartFields(config, run),
    protocol: parseProtocolId(config.header.protocol),
    options: config.options,
    ...(config.bug === undefined ? {} : { bug: config.bug }),
    ...(committed === undefined ? {} : { hashAt: committed.index }),
  };
}

export function createLoadGeneratorStartMessage(
  config: ClusterConfig,
  run: SharedRunSettings,
  members: PeerAddress[],
  system: System,
): LoadGeneratorStartMessage {
  return {
    ...commonStartFields(config, run),
    kind: 'start',
    incarnation: 0,
    members,
    timeoutMs: config.operationTimeoutMs,
    reads: withDefaultReplicationOptions(config.options).reads,
    system: { id: system.id, module: system.module, program: config.program },
    ...system.clients(config.header.protocol, config.options),
    ...(config.fork === undefined ? {} : { operationsFrom: config.fork.restoration.operationsFrom }),
  };
}

/** Returns the zones of a run. A fork keeps those of its original, whichever scenario it runs. */
export function getRunZones({ zones, fork }: ClusterConfig): Zones | undefined {
  return fork === undefined ? zones : fork.zones;
}

function commonStartFields(config: ClusterConfig, run: SharedRunSettings) {
  const { header, untraced = false, windows } = config;
  return {
    ...run,
    zones: getRunZones(config),
    runId: header.runId,
    seed: header.seed,
    spoolPartBytes: windows?.spoolPartBytes,
    untraced,
  };
}

/** The start settings that are the same for all nodes. */
export type NodeStartSettings = Pick<
  NodeStartMessage,
  | 'runId'
  | 'spoolFolder'
  | 'spoolPartBytes'
  | 'untraced'
  | 'originNs'
  | 'secret'
  | 'protocol'
  | 'options'
  | 'seed'
  | 'bug'
  | 'hashAt'
  | 'zones'
>;
