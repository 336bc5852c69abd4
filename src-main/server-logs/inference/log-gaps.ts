/**
 * Finds the intervals that are missing from a server's log, although other logs show that the server was
 * active.
 */
import type { NodeId } from '../../consensus/replica.ts';
import { getRequiredCauseKey, type CauseKey, type CauseOccurrence } from '../clocks/causes.ts';
import { toCommonClock, type ServerClock } from '../clocks/clocks.ts';
import type { LeadershipPeriod } from './own-leaderships.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import { logsEveryVote } from '../facts/log-system.ts';
import type { MemberRegistry } from '../servers/member-registry.ts';
import type { ServerWithLogs } from '../servers/servers.ts';

export interface LogGap {
  readonly node: NodeId;
  /**
   * The start of the interval without lines, on the common clock. The bounds are infinite before the first
   * line and after the last.
   */
  readonly fromUs: number;
  readonly toUs: number;
}

interface Missing {
  readonly node: NodeId;
  readonly atUs: number;
}

interface GapSearchInput {
  readonly servers: readonly ServerWithLogs[];
  readonly clocks: readonly ServerClock[];
  /** The facts of each server, on the common clock. */
  readonly tellers: readonly ServerFacts[];
  readonly causes: ReadonlyMap<CauseKey, CauseOccurrence>;
  readonly leaderships: readonly LeadershipPeriod[];
  readonly members: MemberRegistry;
}

/** Returns the gaps in all logs, in time order. */
export function findLogGaps(surveyed: GapSearchInput): LogGap[] {
  const holes = new Map<string, LogGap>();
  for (const missing of [...missingVotes(surveyed), ...missingLeaderships(surveyed)]) {
    const hole = holeAround(missing, surveyed);
    if (hole !== undefined) holes.set(`${hole.node} ${hole.fromUs}`, hole);
  }
  return [...holes.values()].sort((a, b) => a.fromUs - b.fromUs);
}

/** Finds votes that a candidate counted but the voter did not log. */
function missingVotes({ servers, tellers, causes, members }: GapSearchInput): Missing[] {
  // Servers built on hashicorp/raft never log the votes that they grant.
  const saying = new Set(
    servers.filter(({ logs }) => logs.every(({ system }) => logsEveryVote(system))).map(({ node }) => node),
  );
  return tellers.flatMap(({ node, timedFacts }) =>
    timedFacts.flatMap(({ fact, atUs }): Missing[] => {
      if (fact.kind !== 'answer' || fact.pre) return [];
      const cause = getRequiredCauseKey(fact, node, members);
      const voter = members.nodeOf(fact.voter);
      return cause === undefined || causes.has(cause) || !saying.has(voter) ? [] : [{ node: voter, atUs }];
    }),
  );
}

function missingLeaderships({ tellers, leaderships }: GapSearchInput): Missing[] {
  const logging = new Set(tellers.filter(({ shows }) => shows !== 'warnings').map(({ node }) => node));
  return leaderships
    .filter(({ leader, isLogged, isOngoing }) => !isLogged && !isOngoing && logging.has(leader))
    .map(({ leader: node, fromUs: atUs }) => ({ node, atUs }));
}

/** Returns the interval without lines that contains the given time. */
function holeAround({ node, atUs }: Missing, { servers, clocks }: GapSearchInput): LogGap | undefined {
  const at = servers.findIndex((server) => server.node === node);
  const [server, clock] = [servers[at], clocks[at]];
  if (server === undefined || clock === undefined) return undefined;
  const common = (us: number): number => toCommonClock(clock, us);
  const { logs } = server;
  const silences = logs.flatMap((log, index) => [
    { fromUs: index === 0 ? -Infinity : common(logs[index - 1]?.lastUs ?? 0), toUs: common(log.firstUs) },
    ...log.silences.map(({ fromUs, toUs }) => ({ fromUs: common(fromUs), toUs: common(toUs) })),
  ]);
  silences.push({ fromUs: common(logs.at(-1)?.lastUs ?? 0), toUs: Infinity });
  const hole = silences.find(({ fromUs, toUs }) => fromUs <= atUs && atUs <= toUs);
  return hole === undefined ? undefined : { node, ...hole };
}
