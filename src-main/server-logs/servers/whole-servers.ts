/** Prepares the logs of servers that run many Raft groups, if they show no group but only the servers themselves. */
import { posix } from 'node:path';
import { hasWarning, type LogFact, type MemberRef } from '../facts/facts.ts';
import type { FactLine, ServerLog } from '../reading/server-log.ts';
import { UNLOGGED_START } from './group-logs.ts';
import { getGroupOf } from './group-survey.ts';
import { getMemberRefKind } from './member-registry.ts';

/** One of the files of a server. */
interface LogPart {
  readonly log: ServerLog;
  /** The number of lines that have facts. */
  understoodCount: number;
  firstUs: number;
  lastUs: number;
  /** The times of the last start and of the last failed start. */
  begunUs?: number;
  failedUs?: number;
  id?: MemberRef;
  name?: MemberRef;
  /** The distinct facts that describe the server rather than an event. */
  readonly identity: Map<string, LogFact>;
}

export interface MergedServerLog extends ServerLog {
  readonly parts: readonly LogPart[];
}

const IDENTITY_KINDS: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>(['self', 'alias', 'version']);
const IDENTITY_FACTS_MAX = 100;
/** A process may still log for this long after its start has failed. */
const DYING_US = 2_000_000;

/** Returns one log per server. CockroachDB writes several files at once, such as one for its health. */
export function selectServerLogs(logs: readonly ServerLog[]): MergedServerLog[] {
  const all = logs.map(surveyPart);
  const ids = new Map(all.map((part) => [part, part.id ?? findIdOnMachine(part, all)]));
  const separate = all.filter(
    (part) =>
      ids.get(part) === undefined && part.failedUs !== undefined && listNeighbours(part, all).length > 0,
  );
  // The name of the machine would merge such a server with its neighbour, so it is named after its path.
  for (const { identity } of separate)
    for (const [key, { kind }] of identity) if (kind !== 'version') identity.delete(key);
  const byServer = Map.groupBy(all, (part) =>
    separate.includes(part) ? `${part.name} ${getFolder(part)}` : (ids.get(part) ?? part),
  );
  return [...byServer.values()].map((parts) => ({
    ...parts.reduce((main, part) => (part.log.file.length < main.log.file.length ? part : main)).log,
    parts,
    lines: () => selectLines(parts),
  }));
}

function surveyPart(log: ServerLog): LogPart {
  const part: LogPart = { log, understoodCount: 0, firstUs: Infinity, lastUs: 0, identity: new Map() };
  for (const { atUs, facts } of log.lines()) {
    part.firstUs = Math.min(part.firstUs, atUs);
    part.lastUs = Math.max(part.lastUs, atUs);
    if (facts.length > 0) part.understoodCount++;
    if (hasWarning(facts, 'failed-start')) part.failedUs = atUs;
    for (const fact of facts) {
      if (fact.kind === 'begin') part.begunUs = atUs;
      if (IDENTITY_KINDS.has(fact.kind) && part.identity.size < IDENTITY_FACTS_MAX)
        part.identity.set(JSON.stringify(fact), fact);
      if (fact.kind === 'self')
        part[getMemberRefKind(fact.member) === 'name' ? 'name' : 'id'] ??= fact.member;
    }
  }
  return part;
}

function getFolder({ log }: LogPart): string {
  return posix.dirname(log.file);
}

/** Returns the files of the same machine that give the id of their server. */
function listNeighbours({ name }: LogPart, parts: readonly LogPart[]): LogPart[] {
  return parts.filter((one) => name !== undefined && one.name === name && one.id !== undefined);
}

/** True if one process wrote a file from before another file begins until after the failed start in that file. */
function outlives({ firstUs, lastUs, begunUs = firstUs }: LogPart, other: LogPart): boolean {
  return begunUs < other.firstUs && lastUs > (other.failedUs ?? Infinity) + DYING_US;
}

/** Returns the id of the only server in the file's folder, or else on its machine, if it can have written the file. */
function findIdOnMachine(part: LogPart, parts: readonly LogPart[]): MemberRef | undefined {
  const neighbours = listNeighbours(part, parts);
  const inFolder = neighbours.filter((one) => getFolder(one) === getFolder(part));
  const nearest = inFolder.length > 0 ? inFolder : neighbours;
  if (nearest.some((one) => outlives(one, part))) return undefined;
  const ids = new Set(nearest.map(({ id }) => id));
  return ids.size === 1 ? [...ids][0] : undefined;
}

/** If a line appears in several files, as a fatal error does, only its first copy keeps its facts. */
function* mergeByTime(logs: readonly ServerLog[]): Generator<FactLine> {
  let heads = logs.map((log) => log.lines()[Symbol.iterator]()).map((rest) => ({ rest, next: rest.next() }));
  let previous: { atUs: number; facts: string } | undefined;
  while ((heads = heads.filter(({ next }) => next.done !== true)).length > 0) {
    const first = heads.reduce((one, other) => (other.next.value.atUs < one.next.value.atUs ? other : one));
    let line: FactLine = first.next.value;
    first.next = first.rest.next();
    if (line.facts.length > 0) {
      const facts = JSON.stringify(line.facts);
      if (previous?.atUs === line.atUs && previous.facts === facts) line = { ...line, facts: [] };
      previous = { atUs: line.atUs, facts };
    }
    yield line;
  }
}

/**
 * Moves the identity of the server to its first line. A new process logs its identity in the header of a file,
 * before its start, where it would count as activity of the previous process.
 */
function* selectLines(parts: readonly LogPart[]): Generator<FactLine> {
  const identity = parts.flatMap((part) => [...part.identity.values()]);
  for (const line of mergeByTime(parts.map(({ log }) => log))) {
    const own = getGroupOf(line.facts) === undefined ? line.facts.flatMap(toServerFacts) : [];
    yield { ...line, facts: [...identity.splice(0), ...own] };
  }
}

/** Without a group, a server starts with its process, and every other server is a member. */
function toServerFacts(fact: LogFact): LogFact[] {
  if (IDENTITY_KINDS.has(fact.kind)) return [];
  if (fact.kind === 'begin') return [fact, UNLOGGED_START];
  if (fact.kind !== 'complaint') return [fact];
  const { mayBeOutsider: _, ...warning } = fact;
  return [warning];
}
