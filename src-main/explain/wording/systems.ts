/** Names the software that runs as the nodes of a cluster, and says what the lab cannot observe in it. */
import type { SystemSummary } from '../../api/contract.ts';
import { isOpaqueCluster, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { formatSystem, isUserProgram, type NamedRunSystem } from '../../trace/model/coverage/run-system.ts';
import { getProtocolName } from '../../trace/model/protocols/protocols.ts';

/** Returns the label of a system in a list of choices. */
export function formatSystemChoice({ id, name, version, missing, needsProgram }: SystemSummary): string {
  if (missing !== undefined) return `${name} (${needsProgram ? 'needs --bin' : 'not installed'})`;
  return version === undefined ? name : formatSystem({ id, name, version });
}

/** Returns what a run ran: a system such as `etcd 3.5.16`, or the protocol of the lab's own nodes. */
export function formatImplementation(run: {
  readonly protocol: string;
  readonly system?: NamedRunSystem | undefined;
}): string {
  return run.system === undefined ? getProtocolName(run.protocol) : formatSystem(run.system);
}

/** Returns a run's profile, or a dash for the user's own program, to which profiles do not apply. */
export function formatProfile(run: { readonly profile: string; readonly system?: NamedRunSystem }): string {
  return isUserProgram(run.system) ? '—' : run.profile;
}

/** Says which parts of a node's state are missing from the traces of a system, and why. */
export function describeUnobservedState(system: NamedRunSystem, coverage: Coverage): string {
  if (isOpaqueCluster(coverage))
    return `The lab has read no Raft from the messages of ${formatSystem(system)}, so roles, terms and logs are unknown. Without them, only what the clients saw is checked.`;
  if (isUserProgram(system))
    return `Roles, terms, votes, logs and commits are inferred from the messages that ${formatSystem(system)} sends, so a change appears only with the node's next message. The lab cannot see applied indexes, timers or the contents of the disks.`;
  return `The lab observes ${system.name} from outside, through its messages and log files. It cannot see applied indexes, timers, leases, fsync times, state hashes or the contents of the disks.`;
}
