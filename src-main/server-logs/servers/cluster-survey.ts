/**
 * The first pass over a cluster's logs, which determines who wrote them, their clock offsets, the leaders,
 * and what is missing.
 */
import { formatUtcTime } from '../../text/utc-time.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import type { GivenName, NameRequest } from '../../formats/model/given-names.ts';
import {
  collectCauses,
  collectReceivedVoteReplies,
  deriveClockConstraints,
  type CauseKey,
  type CauseOccurrence,
} from '../clocks/causes.ts';
import { correctClockSteps } from '../clocks/clock-steps.ts';
import { alignClocks, toCommonClock, type ServerClock } from '../clocks/clocks.ts';
import { convertToUtc, getLoggedSpan, type FindZonesUs, type LoggedSpan } from '../clocks/logged-spans.ts';
import { findLogGaps, type LogGap } from '../inference/log-gaps.ts';
import { findContradictions, type Contradiction } from '../inference/contradictions.ts';
import { verifyLeaderClaims } from '../inference/leader-claims.ts';
import { areTermsUnlogged, findLeadershipPeriods } from '../inference/leaderships.ts';
import type { LeadershipPeriod } from '../inference/own-leaderships.ts';
import { reviseLifecycles } from '../lifecycle/revise-logs.ts';
import type { ServerLog } from '../reading/server-log.ts';
import { scanServerLog, type ServerLogSummary, type ServerFacts } from './log-survey.ts';
import { addUnloggedStepDowns } from '../inference/unlogged-step-downs.ts';
import { areDifferent, listMembers, type ClusterMembers } from './cluster-members.ts';
import { MemberRegistry } from './member-registry.ts';
import { resolvePreVotes } from '../inference/pre-votes.ts';
import {
  groupLogsByServer,
  collectCrossServerFacts,
  getLogDetail,
  mayBeFiltered,
  type ServerWithLogs,
} from './servers.ts';
import { formatCockroachNodeRef } from '../facts/cockroachdb-facts.ts';
import { addImpliedFacts } from '../inference/filtered-logs.ts';
import { hasEmptyRestart } from '../lifecycle/empty-restarts.ts';
import { BOOTSTRAP_TERM } from '../../trace/model/elections/logged-leaderless.ts';
import type { NodeId } from '../../consensus/replica.ts';

export interface ClusterLogSummary extends ClusterMembers {
  readonly members: MemberRegistry;
  readonly givenNames: readonly GivenName[];
  readonly servers: readonly ServerWithLogs[];
  /** One clock per server. */
  readonly clocks: readonly ServerClock[];
  /** The actions of each server that are visible in other logs. */
  readonly causes: ReadonlyMap<CauseKey, CauseOccurrence>;
  /** The vote replies that candidates received. */
  readonly counted: ReadonlySet<CauseKey>;
  readonly leaderships: readonly LeadershipPeriod[];
  /** True if the servers log no terms, so that the lab numbers the leaderships instead. */
  readonly areTermsCounted: boolean;
  readonly contradictions: readonly Contradiction[];
  readonly holes: readonly LogGap[];
  readonly lines: number;
  /** The systems and versions that the logs report. */
  readonly versions: readonly string[];
}

/**
 * Runs the first pass over the logs of all servers.
 *
 * @throws ExchangeError with the file at fault and a suggested fix.
 */
export function scanClusterLogs(
  serverLogs: readonly ServerLog[],
  names: readonly NameRequest[] = [],
  findZonesUs: FindZonesUs = () => [],
): ClusterLogSummary {
  const asGiven = surveyServers(serverLogs.map(addUnloggedStepDowns).map(verifyLeaderClaims));
  const completed = asGiven.logs.map(
    (log) => ((log.mayBeFiltered || showsOnlySeals(log)) && addImpliedFacts(log)) || log,
  );
  const asLogged = completed.some((log) => log.hasImpliedFacts) ? surveyServers(completed) : asGiven;
  const revised = replaceLogs(asLogged, reviseLifecycles(asLogged.servers, asLogged.members));
  const corrected = replaceLogs(revised, correctClockSteps(revised.servers.map((server) => server.logs)));
  const { members, logs, servers } = replaceLogs(corrected, convertToUtc(corrected.servers, findZonesUs));
  const serverFacts = servers.map((server): ServerFacts => ({
    node: server.node,
    firstUs: Math.min(...server.logs.map(({ firstUs }) => firstUs)),
    lastUs: Math.max(...server.logs.map(({ lastUs }) => lastUs)),
    shows: getLogDetail(server),
    mayBeFiltered: mayBeFiltered(server),
    timedFacts: collectCrossServerFacts(server),
  }));
  const resets = serverFacts.map(findReset);
  // The diagnosis reports etcd members that lost their data as an incident.
  if (!hasEmptyRestart(servers)) refuseRecreated(resets);
  const { nodes, clusterSize } = listMembers(servers, members);
  const causes = collectCauses(serverFacts, members);
  const orders = deriveClockConstraints(
    serverFacts,
    causes,
    members,
    nodes.length === servers.length && clusterSize === undefined,
  );
  const clocks = alignClocks(
    servers.map((server) => server.logs.every(({ isZoned }) => isZoned)),
    orders,
    servers.map((server) => ({
      silences: server.logs.flatMap(({ silences }) => silences),
      stepsUs: server.logs.flatMap(({ clockSteps = [] }) => clockSteps.map(({ atUs }) => atUs)),
    })),
  );
  const together = serverFacts.map((oneServer, at) => onCommonClock(oneServer, clocks[at]));
  const announcements = servers.flatMap((server, at) =>
    server.logs
      .flatMap(({ announced }) => announced)
      .map(({ leader, atUs }) => ({
        leader: members.nodeOf(leader),
        mayBe: (node: NodeId) => !areDifferent(members.nodeOf(leader), node, servers, members),
        atUs: toCommonClock(clocks[at] ?? { settings: [] }, atUs),
      }))
      .filter(({ leader }) => nodes.includes(leader)),
  );
  const leaderships = findLeadershipPeriods(together, announcements, {
    members,
    size: nodes.length,
    hasRepeatedTerms: resets.some((reset) => reset?.isTermRepeated),
    areDifferent: (one, other) => areDifferent(one, other, servers, members),
  });
  const givenNames = members.giveNames(names);
  return {
    members,
    givenNames,
    nodes,
    clusterSize,
    servers,
    clocks,
    causes,
    counted: collectReceivedVoteReplies(serverFacts, members),
    leaderships,
    areTermsCounted: areTermsUnlogged(serverFacts),
    contradictions: findContradictions(together, servers, members),
    holes: findLogGaps({ servers, clocks, tellers: together, causes, leaderships, members }),
    lines: logs.reduce((sum, { lineCount }) => sum + lineCount, 0),
    versions: [...new Set(logs.flatMap(({ system, product, version }) => version ?? product ?? system))],
  };
}

/** Returns the times of the first and the last line on the common clock. */
export function getLoggedRange({ servers, clocks }: ClusterLogSummary): LoggedSpan {
  const times = servers.flatMap(({ logs }, at) => {
    const clock = clocks[at];
    const ownTimes = logs.flatMap(({ firstUs, lastUs }) => [firstUs, lastUs]);
    return clock === undefined ? ownTimes : ownTimes.map((atUs) => toCommonClock(clock, atUs));
  });
  const spans = servers.map(getLoggedSpan);
  return {
    fromUs: Math.min(...times),
    toUs: Math.max(...times),
    isZoned: spans.every(({ isZoned }) => isZoned),
    beginsWithStart: spans.some(({ beginsWithStart }) => beginsWithStart),
  };
}

type SurveyedServers = Pick<ClusterLogSummary, 'members' | 'servers'> & { logs: readonly ServerLogSummary[] };

function showsOnlySeals({ shows, milestones }: ServerLogSummary): boolean {
  return shows === 'warnings' && milestones.some(({ fact }) => 'seal' in fact);
}

/** Repeats the survey only if a log has changed. */
function replaceLogs(survey: SurveyedServers, changed: ReadonlyMap<ServerLog, ServerLog>): SurveyedServers {
  return changed.size === 0 ? survey : surveyServers(survey.logs.map((log) => changed.get(log) ?? log));
}

function surveyServers(serverLogs: readonly ServerLog[]): SurveyedServers {
  const isCockroach = serverLogs.some(({ system }) => system === 'CockroachDB');
  const members = new MemberRegistry(isCockroach ? formatCockroachNodeRef : undefined);
  const logs = resolvePreVotes(serverLogs.flatMap((log) => scanServerLog(log, members) ?? []));
  // etcd derives the ids of all members from the cluster's token, so members that disagree about it use different ids.
  if (logs.some(({ hasClusterMismatch }) => hasClusterMismatch)) members.joinByAddress();
  return { members, logs, servers: groupLogsByServer(logs, members) };
}

/**
 * Rejects the logs of a cluster that was wiped and recreated with the same member ids. Its terms start again
 * from the beginning, so a single run would appear to have two leaders in one term.
 */
function refuseRecreated(resets: readonly (Reset | undefined)[]): void {
  const [first] = resets;
  if (!first || !resets.every((reset) => reset?.isEmpty) || !resets.some((reset) => reset?.isTermRepeated))
    return;
  throw new ExchangeError(
    `The logs cover two clusters, or their lines were reordered: at ${formatUtcTime(first.atUs)} every node starts again in term 0 with an empty log. Import the lines before and after that time separately.`,
  );
}

/** A start at which a server had lost its terms, because it was emptied or restored from a snapshot. */
interface Reset {
  readonly atUs: number;
  readonly isEmpty: boolean;
  /** True if the server then sees a leader in a term that it had reached before. */
  readonly isTermRepeated: boolean;
}

function findReset({ timedFacts }: ServerFacts): Reset | undefined {
  let reached = 0;
  for (const [at, { fact, atUs }] of timedFacts.entries()) {
    if (fact.kind === 'start' && (fact.term ?? Infinity) <= Math.min(BOOTSTRAP_TERM, reached - 1)) {
      const isTermRepeated = timedFacts
        .slice(at)
        .some(({ fact: later }) => later.kind === 'leader' && (later.term ?? Infinity) <= reached);
      return { atUs, isEmpty: fact.term === 0, isTermRepeated };
    }
    if ('term' in fact) reached = Math.max(reached, fact.term ?? 0);
  }
  return undefined;
}

function onCommonClock(oneServer: ServerFacts, clock: ServerClock | undefined): ServerFacts {
  if (clock === undefined) return oneServer;
  const timedFacts = oneServer.timedFacts.map((one) => ({ ...one, atUs: toCommonClock(clock, one.atUs) }));
  const { firstUs, lastUs } = oneServer;
  return {
    ...oneServer,
    firstUs: toCommonClock(clock, firstUs),
    lastUs: toCommonClock(clock, lastUs),
    timedFacts,
  };
}
