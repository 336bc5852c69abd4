/** Finds the members that their peers dial at a loopback address, although the cluster runs on several machines. */
import type { NodeId } from '../../consensus/replica.ts';
import type { LogFact, MemberRef } from '../facts/facts.ts';
import type { FactLine } from '../reading/server-log.ts';
import { findDialledAddress, REFUSED } from '../servers/log-peers.ts';
import { getMemberRefKind, type MemberRegistry } from '../servers/member-registry.ts';
import type { ServerWithLogs } from '../servers/servers.ts';

/** A connection to an unspecified address also stays on the machine. */
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;
const IP_ADDRESS = /^(?:\d+(?:\.\d+){3}|\[.*\])$/;

/** Returns all references to those members. */
export function findLoopbackPeers(
  servers: readonly ServerWithLogs[],
  members: MemberRegistry,
): Set<MemberRef> {
  const logs = servers.flatMap((server) => server.logs);
  const dials = logs.flatMap(({ dialled }) =>
    [...dialled].map(([peer, address]) => ({ node: members.nodeOf(peer), address })),
  );
  const local = dials.filter(({ address }) => isLoopback(address));
  if (local.length === 0) return new Set();
  const listAddresses = (node: NodeId): MemberRef[] =>
    members.refsOfNode(node).filter((ref) => getMemberRefKind(ref) === 'address');
  const peers = logs.flatMap((log) => [...log.peers].map((peer) => members.nodeOf(peer)));
  const listed = [...new Set([...servers.map(({ node }) => node), ...peers])].flatMap((node) =>
    listAddresses(node).map((address) => ({ node, address })),
  );
  const heard = new Set(
    logs.flatMap(({ contacts }) =>
      contacts.flatMap(({ peer, outcome }) => (outcome === 'heard' ? members.nodeOf(peer) : [])),
    ),
  );
  const isMisplaced = ({ node, address }: (typeof dials)[number]): boolean => {
    // If the name of this member resolves to a loopback address, the names of the others may do so too.
    const isListedAsLoopback = listAddresses(node).some(isLoopback);
    return [...listed, ...dials].some((other) => {
      const { hostname, port } = parseAddress(other.address);
      const isElsewhere = !isLoopback(other.address) && (isListedAsLoopback || IP_ADDRESS.test(hostname));
      // Members that share a machine have different ports, and can reach each other at any of its addresses.
      const mayShareMachine = port !== parseAddress(address).port && heard.has(node);
      return other.node !== node && hostname !== '' && isElsewhere && !mayShareMachine;
    });
  };
  return new Set(local.filter(isMisplaced).flatMap(({ node }) => members.refsOfNode(node)));
}

/** Rewrites the refused connections to those members, which would otherwise show that the members were down. */
export function* markLoopbackRefusals(
  lines: Iterable<FactLine>,
  peers: ReadonlySet<MemberRef>,
): Generator<FactLine> {
  const isMisdirected = (fact: LogFact): boolean =>
    fact.kind === 'complaint' &&
    fact.about === 'peer-refused' &&
    fact.peer !== undefined &&
    isLoopback(findDialledAddress(fact) ?? '') &&
    peers.has(fact.peer);
  const revise = (fact: LogFact): LogFact[] => {
    if (fact.kind === 'link' && REFUSED.test(fact.reason)) return [];
    return [fact.kind === 'complaint' && isMisdirected(fact) ? { ...fact, about: 'loopback-peer' } : fact];
  };
  for (const line of lines)
    yield line.facts.some(isMisdirected) ? { ...line, facts: line.facts.flatMap(revise) } : line;
}

function isLoopback(address: string): boolean {
  return LOOPBACK.test(parseAddress(address).hostname);
}

/** Parses `HOST:PORT` or a URL. Both parts are empty for any other text. */
function parseAddress(address: string): Pick<URL, 'hostname' | 'port'> {
  return URL.parse(`tcp://${address.replace(/^\w+:\/\//, '')}`) ?? { hostname: '', port: '' };
}
