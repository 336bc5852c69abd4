/** Finds the writers of logs that name only their peers, as excerpts and logs at level WARN often do. */
import type { MemberRef } from '../facts/facts.ts';
import { showsLeading } from './shared-facts.ts';
import type { ServerLogSummary } from './log-survey.ts';
import { getMemberRefKind, type MemberRegistry } from './member-registry.ts';

/** With fewer logs, a member that none of them could have written is too likely. */
const SERVERS_MIN = 3;
/** A follower names a leader that has lost contact with it within its heartbeat timeout. */
const NAMED_WITHIN_US = 15_000_000;
/** Both ends log a failed snapshot transfer within this time, even if their timestamps have whole seconds. */
const SAME_TRANSFER_US = 1_000_000;

/**
 * Matches anonymous servers with the members that the logs mention. A server is not one of the peers that it names.
 * Nothing is matched unless the logs can be those of the whole cluster: every member must have a possible writer.
 *
 * @param servers The logs of each server, by a reference to that server.
 * @returns Pairs of references to one server.
 */
export function matchAnonymousServers(
  servers: ReadonlyMap<MemberRef, readonly ServerLogSummary[]>,
  members: MemberRegistry,
): [MemberRef, MemberRef][] {
  if (servers.size < SERVERS_MIN) return [];
  const listPeers = (server: MemberRef): MemberRef[] =>
    (servers.get(server) ?? []).flatMap(({ others, peers }) => [...others, ...peers]);
  const mentioned = [...servers].flatMap(([server, logs]) => [
    ...listPeers(server),
    ...logs.flatMap(({ met }) => [...met]),
  ]);
  const hasKind = (ref: MemberRef, kind: string): boolean =>
    members.refsOf(ref).some((one) => getMemberRefKind(one) === kind);
  // Two references of one kind are two members, but an id and an address may be one.
  return (['address', 'id'] as const).flatMap((kind) => {
    const free = [...servers.keys()].filter((server) => !hasKind(server, kind));
    const writers = new Map<MemberRef, MemberRef[]>();
    for (const ref of mentioned) {
      const isRef = (other: MemberRef): boolean => members.isSame(other, ref);
      if (hasKind(ref, kind) && ![...servers.keys(), ...writers.keys()].some(isRef))
        writers.set(
          ref,
          free.filter((server) => !listPeers(server).some(isRef)),
        );
    }
    // A log that names no peer fits every member, including one without a log, unless all others report that member.
    const isReported = (member: MemberRef, by: MemberRef): boolean =>
      listPeers(by).some((peer) => members.isSame(peer, member));
    return findForcedPairs(writers).filter(
      ([member, server]) =>
        listPeers(server).length > 0 ||
        [...servers.keys()].every((by) => by === server || isReported(member, by)),
    );
  });
}

/**
 * Matches a server whose name contains its IP address, such as `ip-10-0-0-1`, with the only member at that address.
 *
 * @returns Pairs of references to one server.
 */
export function matchHostsByAddress(
  servers: ReadonlyMap<MemberRef, readonly ServerLogSummary[]>,
  members: MemberRegistry,
): [MemberRef, MemberRef][] {
  const mentioned = [...servers.values()]
    .flat()
    .flatMap(({ met, others, peers }) => [...met, ...others, ...peers]);
  const addresses = [...new Set(mentioned.flatMap((ref) => members.refsOf(ref)))];
  return [...servers.keys()].flatMap((server): [MemberRef, MemberRef][] => {
    const ip = /(?<!\d-?)\d{1,3}(?:-\d{1,3}){3}(?!\d)/.exec(members.nodeOf(server))?.[0].replaceAll('-', '.');
    if (ip === undefined) return [];
    const [only, ...more] = addresses.filter((address) =>
      address.replace(/^\w+:\/\//, '').startsWith(`${ip}:`),
    );
    return only !== undefined && more.every((other) => members.isSame(other, only)) ? [[only, server]] : [];
  });
}

/**
 * Matches a server that acts as leader with the leader that another server names at about that time.
 *
 * @returns Pairs of references to one server.
 */
export function matchAnonymousLeaders(
  servers: ReadonlyMap<MemberRef, readonly ServerLogSummary[]>,
  members: MemberRegistry,
): [MemberRef, MemberRef][] {
  const named = [...servers].flatMap(([witness, logs]) =>
    logs
      .flatMap(({ shared }) => shared)
      .flatMap(({ fact, atUs }) =>
        fact.kind === 'leader' && fact.leader ? { witness, leader: fact.leader, atUs } : [],
      )
      .filter(({ leader }) => ![...servers.keys()].some((server) => members.isSame(server, leader))),
  );
  return [...servers].flatMap(([server, logs]): [MemberRef, MemberRef][] => {
    if (members.refsOf(server).some((ref) => getMemberRefKind(ref) !== 'name')) return [];
    const facts = logs.flatMap(({ shared }) => shared);
    const signUs = facts.find(({ fact }) => fact.kind === 'status' && fact.isLeader)?.atUs ?? Infinity;
    const peers = logs.flatMap((log) => [...log.others, ...log.peers]);
    const own = findOwnName(facts);
    if (own !== undefined && !peers.some((peer) => members.isSame(peer, own))) return [[own, server]];
    // The predecessor of a new leader may still be named, so the server must not have been elected just before.
    if (
      facts.some(
        ({ fact, atUs }) => fact.kind !== 'status' && atUs < signUs && signUs - atUs < NAMED_WITHIN_US,
      )
    )
      return [];
    const near = named
      .filter(({ witness, atUs }) => witness !== server && Math.abs(atUs - signUs) < NAMED_WITHIN_US)
      .sort((a, b) => a.atUs - b.atUs);
    // A follower that is cut off names its leader before that leader notices. A successor would report the old leader.
    const isCutOff = ({ witness, leader }: (typeof near)[number]): boolean =>
      peers.some((peer) => getMemberRefKind(peer) === getMemberRefKind(leader)) &&
      isCandidateAround(servers.get(witness) ?? [], signUs);
    const first = near.find(({ atUs }) => atUs >= signUs) ?? near.findLast(isCutOff);
    return first && !peers.some((peer) => members.isSame(peer, first.leader)) ? [[first.leader, server]] : [];
  });
}

/**
 * Matches a server that repeatedly failed to install a snapshot with the only peer to which a transfer failed each time.
 *
 * @returns Pairs of references to one server.
 */
export function matchSnapshotReceivers(
  servers: ReadonlyMap<MemberRef, readonly ServerLogSummary[]>,
  members: MemberRegistry,
): [MemberRef, MemberRef][] {
  const all = [...servers.values()].flat().flatMap(({ failedTransfers }) => failedTransfers);
  return [...servers].flatMap(([server, logs]): [MemberRef, MemberRef][] => {
    if (members.refsOf(server).some((ref) => getMemberRefKind(ref) !== 'name')) return [];
    const own = logs
      .flatMap(({ failedTransfers }) => failedTransfers)
      .filter(({ peer }) => peer === undefined);
    const [first, ...rest] = all.flatMap(({ peer, atUs }) =>
      peer !== undefined && own.some((one) => Math.abs(one.atUs - atUs) <= SAME_TRANSFER_US) ? peer : [],
    );
    const isOnly =
      first !== undefined && rest.length > 0 && rest.every((peer) => members.isSame(peer, first));
    return isOnly ? [[first, server]] : [];
  });
}

/** A leader names itself when it refuses a vote. Returns the name in a refusal just before or after a leader's line. */
function findOwnName(facts: ServerLogSummary['shared']): MemberRef | undefined {
  const steps = facts.filter(({ fact }) => fact.kind !== 'cast');
  for (const [at, { fact, atUs }] of steps.entries()) {
    const leads = (step: (typeof steps)[number] | undefined): boolean =>
      step !== undefined && showsLeading(step.fact) && Math.abs(step.atUs - atUs) < NAMED_WITHIN_US;
    if (fact.kind === 'leader' && fact.isCurrent && (leads(steps[at - 1]) || leads(steps[at + 1])))
      return fact.leader;
  }
  return undefined;
}

function isCandidateAround(logs: readonly ServerLogSummary[], us: number): boolean {
  const roles = logs
    .flatMap(({ shared }) => shared)
    .flatMap(({ fact, atUs }) => (fact.kind === 'role' ? { to: fact.to, atUs } : []));
  const around = [roles.findLast(({ atUs }) => atUs < us), roles.find(({ atUs }) => atUs >= us)];
  return around.every((role) => role?.to === 'candidate');
}

/** Returns the members that have only one possible writer, or none if some member is left without any. */
function findForcedPairs(writers: ReadonlyMap<MemberRef, readonly MemberRef[]>): [MemberRef, MemberRef][] {
  if (writers.size > new Set([...writers.values()].flat()).size) return [];
  const pairs = new Map<MemberRef, MemberRef>();
  for (let isNew = true; isNew;) {
    isNew = false;
    for (const [member, servers] of writers) {
      if (pairs.has(member)) continue;
      const [only, ...more] = servers.filter((server) => ![...pairs.values()].includes(server));
      if (only === undefined) return [];
      if (more.length > 0) continue;
      pairs.set(member, only);
      isNew = true;
    }
  }
  return [...pairs];
}
