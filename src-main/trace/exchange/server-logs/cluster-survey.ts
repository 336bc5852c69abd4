/**
 * The first pass over a cluster's logs, which determines who wrote them, their clock offsets, the leaders,
 * and what is missing.
 */
import type { NodeId } from '../../../consensus/replica.ts';
import { byNumber } from '../../model/reducer.ts';
import { ExchangeRefused } from '../output-file.ts';
import { causesOf, countedAnswers, ordersOf, type Cause, type Placed } from './causes.ts';
import { alignClocks, clockTime, commonUs, type ServerClock } from './clocks.ts';
import { holesOf, type Hole } from './holes.ts';
import { leadershipsOf, type Leadership, type Teller } from './leaderships.ts';
import type { FilesProgress, LogFile } from './log-files.ts';
import { NotOneServer, surveyLog, type SurveyedLog } from './log-survey.ts';
import { Members } from './members.ts';
import { resolvePreVotes } from './pre-votes.ts';
import { serversOf, sharedIn, type LoggingServer } from './servers.ts';

export interface SurveyedCluster {
  readonly members: Members;
  /** All members, including those without a log. */
  readonly nodes: readonly NodeId[];
  readonly servers: readonly LoggingServer[];
  /** One clock per server. */
  readonly clocks: readonly ServerClock[];
  /** The actions of each server that are visible in other logs. */
  readonly causes: ReadonlyMap<Cause, Placed>;
  /** The vote replies that candidates received. */
  readonly counted: ReadonlySet<Cause>;
  readonly leaderships: readonly Leadership[];
  readonly holes: readonly Hole[];
  readonly lines: number;
  /** The systems and versions that the logs report. */
  readonly versions: readonly string[];
}

/** @throws ExchangeRefused with the file at fault and a suggested fix. */
export function surveyCluster(files: readonly LogFile[], progress: FilesProgress): SurveyedCluster {
  const members = new Members();
  const logs = resolvePreVotes(files.map((file) => survey(file, members, progress)));
  const servers = serversOf(logs, members);
  const tellers = servers.map((server): Teller => ({ node: server.node, told: sharedIn(server) }));
  refuseRecreated(tellers);
  const nodes = nodesOf(logs, servers, members);
  const causes = causesOf(tellers, members);
  const orders = ordersOf(tellers, causes, members, nodes.length === servers.length);
  const clocks = alignClocks(
    servers.map((server) => server.logs.every(({ isZoned }) => isZoned)),
    orders,
  );
  const together = tellers.map((teller, at) => onCommonClock(teller, clocks[at]));
  const leaderships = leadershipsOf(together, members);
  return {
    members,
    nodes,
    servers,
    clocks,
    causes,
    counted: countedAnswers(tellers, members),
    leaderships,
    holes: holesOf({ servers, clocks, tellers: together, causes, leaderships, members }),
    lines: logs.reduce((sum, { lines }) => sum + lines, 0),
    versions: [...new Set(logs.flatMap(({ system, version }) => version ?? system))],
  };
}

function survey(log: LogFile, members: Members, progress: FilesProgress): SurveyedLog {
  let surveyed: SurveyedLog | undefined;
  try {
    surveyed = surveyLog(log, members, (bytes) => progress.of(log.file, bytes));
  } catch (error) {
    if (!(error instanceof NotOneServer)) throw error;
    throw new ExchangeRefused(
      `${log.file} ${error.message}. Provide a separate log for each server, for example from "docker compose logs --no-log-prefix SERVICE".`,
      { cause: error },
    );
  }
  if (surveyed?.isReversed === true)
    throw new ExchangeRefused(
      `${log.file} lists its newest line first. Export the log with the oldest line first, or reverse it with "tac".`,
    );
  if (surveyed !== undefined) return surveyed;
  throw new ExchangeRefused(
    `${log.file} has no timestamps. Export the log with timestamps, for example with "journalctl -o short-iso-precise".`,
  );
}

/**
 * Rejects the logs of a cluster that was recreated with the same ids. It repeats its terms, so as one run it
 * would show two leaders in one term.
 */
function refuseRecreated(tellers: readonly Teller[]): void {
  const restarts = tellers.map(emptyRestartOf);
  const [first] = restarts;
  if (first === undefined || restarts.includes(undefined)) return;
  if (!restarts.some((restart) => restart?.isTermRepeated === true)) return;
  throw new ExchangeRefused(
    `The logs cover two clusters: at ${clockTime(first.atUs)} every server starts again in term 0 with an empty log. Import the lines before and after that time separately.`,
  );
}

/**
 * Finds the first start in term 0 after a later term, and whether the server then sees a leader in a term
 * that it had already reached.
 */
function emptyRestartOf({ told }: Teller): { atUs: number; isTermRepeated: boolean } | undefined {
  let reached = 0;
  for (const [at, { fact, atUs }] of told.entries()) {
    if (fact.kind === 'start' && fact.term === 0 && reached > 0) {
      const isTermRepeated = told
        .slice(at)
        .some(({ fact: later }) => later.kind === 'leader' && (later.term ?? Infinity) <= reached);
      return { atUs, isTermRepeated };
    }
    if ('term' in fact) reached = Math.max(reached, fact.term ?? 0);
  }
  return undefined;
}

/** Returns all members, with or without a log. */
function nodesOf(
  logs: readonly SurveyedLog[],
  servers: readonly LoggingServer[],
  members: Members,
): NodeId[] {
  const nodes = new Set(servers.map(({ node }) => node));
  for (const { met } of logs) for (const ref of met) nodes.add(members.nodeOf(ref));
  return [...nodes].sort(byNumber);
}

function onCommonClock(teller: Teller, clock: ServerClock | undefined): Teller {
  if (clock === undefined) return teller;
  const told = teller.told.map((one) => ({ ...one, atUs: commonUs(clock, one.atUs) }));
  return { ...teller, told };
}
