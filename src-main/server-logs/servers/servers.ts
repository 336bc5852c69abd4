/** Groups log files by server. A rotated log has several files, and some logs never identify their server. */
import { posix } from 'node:path';
import type { NodeId } from '../../consensus/replica.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { MemberRef } from '../facts/facts.ts';
import {
  matchAnonymousLeaders,
  matchAnonymousServers,
  matchHostsByAddress,
  matchSnapshotReceivers,
} from './anonymous-logs.ts';
import { nameLogs, toLogLabel } from './log-names.ts';
import type { ServerLogSummary } from './log-survey.ts';
import { getDomainName, getMemberRefKind, type MemberRegistry, shortOf } from './member-registry.ts';
import { toMemberNameRef } from '../facts/go-values.ts';

/** A server whose log was provided. */
export interface ServerWithLogs {
  readonly node: NodeId;
  /** The server's log files, in time order. */
  readonly logs: readonly ServerLogSummary[];
  /** True if the logs do not identify the member, so the node is named after its file. */
  readonly isNamedByFile: boolean;
}

const SECOND_US = 1_000_000;
const IP_ADDRESS = /^(?:\d+(?:\.\d+){3}|\[[\da-f:]+\]):\d+$/i;

/**
 * Returns the time up to which a file's lines duplicate those of earlier files. If the overlap is at most a
 * second, the file is treated as a continuation and nothing is skipped, because different lines can share a
 * timestamp.
 */
export function findDuplicateLinesEndUs(
  { firstUs }: Pick<ServerLogSummary, 'firstUs'>,
  lastUs: number,
): number {
  return firstUs < lastUs - SECOND_US ? lastUs : -Infinity;
}

/** Returns the server's election facts without duplicates. */
export function collectCrossServerFacts({ logs }: ServerWithLogs): ServerLogSummary['shared'] {
  let lastUs = -Infinity;
  return logs.flatMap((log) => {
    const knownUs = findDuplicateLinesEndUs(log, lastUs);
    lastUs = Math.max(lastUs, log.lastUs);
    return log.shared.filter(({ atUs }) => atUs > knownUs);
  });
}

/** Returns what the most detailed of a server's logs shows. */
export function getLogDetail({ logs }: Pick<ServerWithLogs, 'logs'>): ServerLogSummary['shows'] {
  return logs.find(({ shows }) => shows !== 'warnings')?.shows ?? 'warnings';
}

export function mayBeFiltered({ logs }: Pick<ServerWithLogs, 'logs'>): boolean {
  return logs.some((log) => log.mayBeFiltered);
}

export function groupLogsByServer(
  logs: readonly ServerLogSummary[],
  members: MemberRegistry,
): ServerWithLogs[] {
  matchIdsToAddresses(logs, members);
  const owners = ownersOf(logs, members);
  matchAddressesToHosts(owners, members);
  const names = nameLogs(logs, (one, other) => areOfOneServer(one, other, owners, members));
  const isOnlyServer = new Set(names.values()).size === 1;
  const label = (ref: MemberRef, name: string, log: ServerLogSummary): void => {
    const isLogged = log.announced.some(({ leader }) => leader === toMemberNameRef(name));
    members.label(ref, isLogged ? { name, use: 'name' } : toLogLabel(name, log, isOnlyServer));
  };
  for (const [log, owner] of owners) {
    const name = names.get(log);
    // Other logs may know this server only by the name of its host or file, which may also be its id.
    for (const ref of name === undefined ? [] : [name, toMemberNameRef(name)])
      if (isFreeName(ref, log, owners, members)) members.join([owner, ref]);
    if (name !== undefined) label(owner, name, log);
  }
  const byRef = new Map<MemberRef, ServerLogSummary[]>();
  for (const [at, log] of logs.entries()) {
    const name = names.get(log) ?? `server-${at + 1}`;
    const namesake = logs.find((other) => owners.has(other) && names.get(other) === name);
    const owner = owners.get(log) ?? (namesake && owners.get(namesake));
    if (owner === undefined) label(toMemberNameRef(name), name, log);
    const own = owner ?? toMemberNameRef(name);
    const ref = [...byRef.keys()].find((known) => members.isSame(known, own)) ?? own;
    byRef.set(ref, [...(byRef.get(ref) ?? []), log]);
  }
  for (const match of [
    matchNamesInLabels,
    matchHostsByAddress,
    matchAnonymousLeaders,
    matchSnapshotReceivers,
    matchAnonymousServers,
  ])
    for (const [member, server] of match(byRef, members))
      if (![...byRef.keys()].some((other) => members.isSame(other, member))) members.join([server, member]);
  return [...byRef]
    .map(([ref, own]) => ({
      node: members.nodeOf(ref),
      logs: own.sort((a, b) => a.firstUs - b.firstUs || a.lastUs - b.lastUs),
      isNamedByFile: !own.some((log) => owners.has(log)),
    }))
    .sort((a, b) => compareNodeIds(a.node, b.node));
}

/**
 * Matches a name or id in the logs, such as `server-2`, with the only server whose file or host has that name in
 * it, such as `consul-server-2.log`.
 *
 * @returns Pairs of references to one server.
 */
function matchNamesInLabels(
  servers: ReadonlyMap<MemberRef, readonly ServerLogSummary[]>,
  members: MemberRegistry,
): [MemberRef, MemberRef][] {
  const allLogs = [...servers.values()].flat();
  const mentioned = new Set(
    allLogs.flatMap(({ announced, met }) => [...announced.map(({ leader }) => leader), ...met]),
  );
  return (['name', 'id'] as const).flatMap((kind) => {
    const isOfKind = (ref: MemberRef): boolean => getMemberRefKind(ref) === kind;
    const pairs = [...mentioned].filter(isOfKind).flatMap((member) =>
      [...servers].flatMap(([server, logs]): [MemberRef, MemberRef][] => {
        const name = shortOf(member);
        const isLabelled =
          /^[a-z][\w.-]+$/i.test(name) &&
          logs.some(({ host, file }) => isIn(name, host ?? posix.basename(file)));
        const isFree = logs.every(
          (log) =>
            ![...log.self].some(isOfKind) &&
            ![...log.peers].some((peer) => members.isSame(peer, member)) &&
            isFreeName(member, log, new Map([[log, server]]), members),
        );
        return isLabelled && isFree ? [[member, server]] : [];
      }),
    );
    return pairs.filter(
      ([member, server]) => pairs.filter((pair) => pair[0] === member || pair[1] === server).length === 1,
    );
  });
}

/** True if a line uses the reference, and nothing shows that it means another server than the writer of `log`. */
function isFreeName(
  ref: MemberRef,
  log: ServerLogSummary,
  owners: ReadonlyMap<ServerLogSummary, MemberRef>,
  members: MemberRegistry,
): boolean {
  const hasAddress = members.refsOf(ref).some((one) => getMemberRefKind(one) === 'address');
  const isOwnAddress = getMemberRefKind(owners.get(log) ?? ref) === 'address';
  return (
    members.has(ref) &&
    !(hasAddress && isOwnAddress) &&
    ![...log.others, ...owners.values()].some((other) => members.isSame(other, ref))
  );
}

/** Vault's ids are often host names. An id and an address with the same domain name are one member. */
function matchIdsToAddresses(logs: readonly ServerLogSummary[], members: MemberRegistry): void {
  const mentioned = new Set(logs.flatMap(({ met, others }) => [...met, ...others]));
  for (const ref of mentioned) {
    const host = getDomainName(ref);
    if (host !== undefined && mentioned.has(host)) members.join([host, ref]);
  }
}

/** A log that does not identify its server may be a rotated part, or a copy, of another log in its folder. */
function areOfOneServer(
  one: ServerLogSummary,
  other: ServerLogSummary,
  owners: ReadonlyMap<ServerLogSummary, MemberRef>,
  members: MemberRegistry,
): boolean {
  const [owner, otherOwner] = [owners.get(one), owners.get(other)];
  if (owner !== undefined && otherOwner !== undefined) return members.isSame(owner, otherOwner);
  if (one.host !== undefined && one.host === other.host && !overlaps(one, other)) return true;
  const isCopy = one.firstUs === other.firstUs && one.lastUs === other.lastUs && one.file === other.file;
  return posix.dirname(one.file) === posix.dirname(other.file) && (isCopy || !overlaps(one, other));
}

/**
 * Determines which member wrote each log. A JSON log from hashicorp/raft names only its peers, so its owner
 * is found by elimination.
 */
function ownersOf(
  logs: readonly ServerLogSummary[],
  members: MemberRegistry,
): Map<ServerLogSummary, MemberRef> {
  const owners = new Map<ServerLogSummary, MemberRef>();
  const mentioned = new Set(logs.flatMap(({ met, others, peers }) => [...met, ...others, ...peers]));
  for (const log of logs) {
    const refs = [...log.self];
    // Prefer an id or address, because several members may have the same name.
    const self = refs.find((ref) => getMemberRefKind(ref) !== 'name') ?? refs[0];
    if (self !== undefined) owners.set(log, self);
  }
  for (let isNew = true; isNew;) {
    isNew = false;
    for (const log of logs) {
      if (owners.has(log)) continue;
      const [only, ...more] = candidatesFor(log, mentioned, owners, members);
      if (only === undefined || more.length > 0) continue;
      owners.set(log, only);
      isNew = true;
    }
  }
  return owners;
}

/**
 * A configuration may list host names, while each server logs only the IP address that its own name resolves
 * to. Finds the listed member for such a server by elimination.
 */
function matchAddressesToHosts(
  owners: ReadonlyMap<ServerLogSummary, MemberRef>,
  members: MemberRegistry,
): void {
  const isListedByHost = (ref: MemberRef): boolean => {
    const addresses = members.refsOf(ref).filter((one) => getMemberRefKind(one) === 'address');
    return addresses.length > 0 && !addresses.some((address) => IP_ADDRESS.test(address));
  };
  for (let isNew = true; isNew;) {
    isNew = false;
    for (const [log, owner] of owners) {
      if (!IP_ADDRESS.test(owner) || members.refsOf(owner).some((ref) => getMemberRefKind(ref) === 'id'))
        continue;
      const [only, ...more] = candidatesFor(log, log.met, owners, members);
      if (!log.hasConfiguration || only === undefined || more.length > 0 || !isListedByHost(only)) continue;
      members.join([only, owner]);
      isNew = true;
    }
  }
}

/**
 * Returns the members that may have written a log: the one after which its file or host is named, or else
 * those in its configuration.
 */
function candidatesFor(
  log: ServerLogSummary,
  mentioned: ReadonlySet<MemberRef>,
  owners: ReadonlyMap<ServerLogSummary, MemberRef>,
  members: MemberRegistry,
): MemberRef[] {
  const isOther = (ref: MemberRef): boolean =>
    [...log.others, ...log.peers].some((other) => members.isSame(other, ref));
  // A server writes one log at a time, so exclude members that already own a log that overlaps this one.
  const isTaken = (ref: MemberRef): boolean =>
    [...owners].some(([other, owner]) => members.isSame(owner, ref) && overlaps(other, log));
  const left: MemberRef[] = [];
  for (const ref of mentioned)
    if (!isOther(ref) && !isTaken(ref) && !left.some((one) => members.isSame(one, ref))) left.push(ref);
  const label = log.host ?? posix.basename(log.file);
  for (const matches of [isIn, isAbbreviatedIn]) {
    const named = left.filter((ref) => matches(members.nodeOf(ref), label));
    if (named.length === 1) return named;
  }
  return log.hasConfiguration
    ? left.filter((ref) => [...log.met].some((met) => members.isSame(met, ref)))
    : [];
}

function overlaps(one: ServerLogSummary, other: ServerLogSummary): boolean {
  return one.firstUs <= other.lastUs && other.firstUs <= one.lastUs;
}

/** True if a file name has the node's name as a whole word. */
function isIn(node: NodeId, fileName: string): boolean {
  const toWords = (text: string): string => `-${text.toLowerCase().replace(/[^a-z\d]+/g, '-')}-`;
  return toWords(fileName).includes(toWords(node));
}

/** True if a file is named after the start of the node's name, up to its number: `db1.log` for `db1-east`. */
function isAbbreviatedIn(node: NodeId, fileName: string): boolean {
  const [stem = ''] = fileName.toLowerCase().split('.');
  return /^\D.*\d$/.test(stem) && node.toLowerCase().startsWith(stem) && !/\d/.test(node.charAt(stem.length));
}
