/** The seam between the lab and the software that runs as the members of a cluster. */
import type { ProtocolOptions } from '../consensus/protocols.ts';
import type { NodeId } from '../consensus/replica.ts';
import type { CallSource } from '../node/client/workload.ts';
import type { AuditOptions, CompleteAuditResult } from '../checks/disks/audit-messages.ts';
import type { ConnectionFactory } from '../node/client/ports.ts';
import type { LoadGeneratorStartMessage, NodeStartMessage, UserProgram } from '../node/node-messages.ts';
import type { LocalIdentity } from '../node/transport/handshake.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import type { Abilities } from '../trace/model/coverage/abilities.ts';
import type { Coverage } from '../trace/model/coverage/coverage.ts';
import type { InstalledProgram, MissingProgram } from './installed-program.ts';
import type { ClusterMember } from './member.ts';
import type { NodeProcessEvents } from './supervised-member.ts';

/** An implementation that the lab can run. A system is not a protocol: several systems implement Raft. */
export interface System {
  readonly id: string;
  /** The name that users see, such as `Consul`. */
  readonly name: string;
  /**
   * The URL of the module whose default export is this system. Only a system that is added to the list at run
   * time needs it, so that child processes can load it too. It must never come from a file or an API call.
   */
  readonly module?: string;
  /** What the traces of this system record. */
  readonly coverage: Coverage;
  /** What this system cannot do, with the reasons. */
  readonly abilities: Abilities;
  /** Looks for the system's program on this machine. Absent if the system needs none. */
  readonly find?: () => Promise<InstalledProgram | MissingProgram>;
  /** True if its members run a program that the user names for each run. */
  readonly needsProgram?: true;
  /** Returns the coverage of a run of that program, if it depends on the settings. */
  readonly getCoverage?: (program: UserProgram) => Coverage;
  /** How long clients wait for a reply unless the scenario says otherwise. By default, it depends on the timers. */
  readonly patienceMs?: number;
  /** False if healing all faults leaves a member down that crashed by itself. */
  readonly healsCrashes?: false;
  /** Replaces the default workload of puts and gets. Called in the load process. */
  readonly createCalls?: (
    members: readonly NodeId[],
    random: () => number,
    program: UserProgram | undefined,
  ) => CallSource;
  /** The profile that its runs use by default, whichever profile the scenario names. */
  readonly profile?: string;
  /** The names of the options that the lab can set. By default, all. */
  readonly settableOptions?: readonly string[];
  /**
   * Returns the options that the members really run with when these are requested. Throws
   * `RequestRejectedError` if the system cannot run with them or with this many members.
   */
  readonly adaptOptions?: (options: ProtocolOptions, members: number) => ProtocolOptions;
  /** Returns the options that the program's version decides. They replace the adapted ones in the run header. */
  readonly getVersionOptions?: (version: string) => Partial<ProtocolOptions>;
  /** Sentences about how the lab sets up this system, which every run of it reports. */
  readonly notes?: readonly string[];
  /** Loads the code that starts and links the members. Only the lab needs it, so child processes skip it. */
  loadHost(): Promise<OpenHost>;
  /** Whether a client may ask any member, and whether it may resend an unanswered operation. */
  clients(protocol: string, options: ProtocolOptions): Pick<LoadGeneratorStartMessage, 'asksAny' | 'retries'>;
  /** Connects the clients to the members. Called in the load process. */
  connect(self: LocalIdentity): ConnectionFactory;
  /** Compares the disks in a finished run's folder with its trace. If absent, the checks count lost writes. */
  audit?(
    run: { readonly traceFile: string; readonly folder: string },
    reaper: ChildProcessReaper,
    options: AuditOptions,
  ): Promise<CompleteAuditResult>;
}

/** What a run provides to its system. */
export interface SystemContext extends NodeProcessEvents {
  readonly reaper: ChildProcessReaper;
  readonly program?: UserProgram | undefined;
  /** Ends the run gracefully, because the system cannot continue. */
  failed(reason: string): void;
}

export type OpenHost = (context: SystemContext) => MemberHost;

/** Creates the members of one cluster, and owns the processes that they share. */
export interface MemberHost {
  /** @param copyFolder The folder in which a copy of the member's disk can be saved. */
  create(settings: NodeStartMessage, copyFolder: string): ClusterMember;
  /** Called after all members have exited. */
  close?(): Promise<void>;
}
