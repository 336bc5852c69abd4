/** Adds to the logs what follows only from several of their lines. Most logs need no change. */
import { hasWarning } from '../facts/facts.ts';
import type { ServerLog } from '../reading/server-log.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import type { ServerWithLogs } from '../servers/servers.ts';
import { findEmptyRestarts } from './empty-restarts.ts';
import { findLoopbackPeers, markLoopbackRefusals } from './loopback-peers.ts';
import {
  applyRevisions,
  endsForeign,
  isComplete,
  lacksVote,
  type Milestone,
  type Revision,
} from './milestones.ts';
import { findChangedClusters, findOwnClusters } from './own-clusters.ts';
import { datePrintedErrors, isPrintedError } from './printed-errors.ts';
import { findSeals } from './seals.ts';
import { ignoreSecondProcesses } from './second-processes.ts';
import { findStrayPanics } from './stray-panics.ts';
import { findUnlistedAddresses } from './unlisted-addresses.ts';
import { findUnlistedServers } from './unlisted-servers.ts';
import { findInitializationEnd, ignoreInitialization } from './vault-initialization.ts';

/** Returns a replacement for each log that has changed. */
export function reviseLifecycles(
  servers: readonly ServerWithLogs[],
  members: MemberRegistry,
): Map<ServerLog, ServerLog> {
  const milestones = servers.map(listMilestones);
  const revisions = [
    ...findChangedClusters(milestones),
    ...findEmptyRestarts(servers, members),
    ...findOwnClusters(milestones),
    ...milestones.flatMap(findUnlistedServers),
    ...servers.flatMap(({ logs }) => logs.flatMap(findStrayPanics)),
    ...servers.flatMap((server) => reviseServer(server, members)),
  ];
  const byMilestone = Map.groupBy(revisions, ({ at }) => at);
  const revised = new Map<ServerLog, ServerLog>();
  const loopbackRefs = findLoopbackPeers(servers, members);
  for (const { logs } of servers) {
    let isForeign = false;
    for (const log of logs) {
      const own = log.milestones.flatMap((milestone) => byMilestone.get(milestone) ?? []);
      const beginsForeign = isForeign;
      if (own.length > 0 || beginsForeign || log.milestones.some(({ fact }) => isPrintedError(fact)))
        revised.set(log, { ...log, lines: () => datePrintedErrors(applyRevisions(log, own, beginsForeign)) });
      if (log.host !== undefined && log.milestones.some(({ fact }) => hasWarning([fact], 'failed-start'))) {
        const current = revised.get(log) ?? log;
        revised.set(log, { ...log, lines: () => ignoreSecondProcesses(current.lines()) });
      }
      const initialized = findInitializationEnd(log);
      if (initialized !== undefined) {
        const current = revised.get(log) ?? log;
        revised.set(log, { ...log, lines: () => ignoreInitialization(current.lines(), initialized) });
      }
      if (loopbackRefs.size > 0) {
        const current = revised.get(log) ?? log;
        revised.set(log, { ...log, lines: () => markLoopbackRefusals(current.lines(), loopbackRefs) });
      }
      isForeign = endsForeign(own, isForeign);
    }
  }
  return revised;
}

function reviseServer(server: ServerWithLogs, members: MemberRegistry): Revision[] {
  const { node, logs } = server;
  return logs.some(({ product }) => product === 'Vault')
    ? findSeals(
        listMilestones(server).filter(({ fact }) => !lacksVote(fact)),
        Math.max(...logs.map(({ lastUs }) => lastUs)),
      )
    : findUnlistedAddresses(listMilestones(server), members.refsOfNode(node));
}

function listMilestones({ logs }: ServerWithLogs): Milestone[] {
  return logs.every(({ milestones }) => isComplete(milestones))
    ? logs.flatMap(({ milestones }) => milestones)
    : [];
}
