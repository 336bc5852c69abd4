/** Starts the servers of a cluster that uses hashicorp/raft, with the relay and the observer between them. */
import { writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { NodeId } from '../../consensus/replica.ts';
import type { LogFact } from '../../server-logs/facts/facts.ts';
import { parseHashicorpFacts } from '../../server-logs/facts/hashicorp-facts.ts';
import { RaftObserver } from '../observer/raft-observer.ts';
import type { CarriedCluster, Carrier, Launch, Place, Wire } from '../wire/external-system.ts';
import { LOOPBACK, waitUntilListening } from '../wire/listening.ts';
import { SERVER_FILE_SUFFIXES } from '../../trace/run-files.ts';
import { getServerHost } from './addresses.ts';
import { createConfigurationEntry } from './log-entry.ts';
import { relayTo, type RelayDialect, type RelayedServer } from './relay.ts';

export interface HashicorpServer extends RelayedServer {
  /** The port on 127.0.0.1 for gossip, which is not relayed. */
  readonly gossipPort: number;
}

/** What differs between the programs that embed the library. */
interface HashicorpProgram extends Pick<RelayDialect, 'raftByte' | 'halfClosingByte' | 'readCommand'> {
  readonly hasPreVote: boolean;
  findCaller(socket: Socket, servers: readonly HashicorpServer[]): NodeId | undefined;
  /** The server must log JSON lines, and advertise 127.0.0.1. */
  launch(server: HashicorpServer & Place, servers: readonly HashicorpServer[]): Omit<Launch, 'logFile'>;
}

export async function carryHashicorpRaft(
  wire: Wire,
  { members, isDirect }: CarriedCluster,
  program: HashicorpProgram,
): Promise<Carrier> {
  const ids = members.map(({ id }) => id);
  const [rpcPorts, gossipPorts] = [await wire.reservePorts(), await wire.reservePorts()];
  const serverOf = (id: NodeId): HashicorpServer => ({
    id,
    host: isDirect ? LOOPBACK : getServerHost(ids.indexOf(id)),
    rpcPort: rpcPorts.get(id) ?? 0,
    gossipPort: gossipPorts.get(id) ?? 0,
  });
  const servers = ids.map(serverOf);
  const findMember = (address: string): NodeId | undefined =>
    servers.find(({ rpcPort }) => address === `${LOOPBACK}:${rpcPort}`)?.id;
  const observer = new RaftObserver(wire, {
    members: ids,
    readFacts: (line) =>
      parseHashicorpFacts(line).map((fact) => (program.hasPreVote ? toPreVote(fact) : fact)),
    findMember,
    foundingEntries: [createConfigurationEntry(ids)],
    storesBeforeSending: true,
    announcesRestore: ({ message }) => message === 'copied to local snapshot',
  });
  const observedWire = { ...wire, pass: observer.pass.bind(observer) };
  const dialect: RelayDialect = {
    ...program,
    findMember,
    findCaller: (socket) => program.findCaller(socket, servers),
  };
  return {
    launch(member) {
      const logFile = member.folder + SERVER_FILE_SUFFIXES.log;
      observer.prepare(member, logFile);
      return { ...program.launch({ ...serverOf(member.id), ...member }, servers), logFile };
    },
    initialState: (member) => observer.initialState(member),
    async started({ id, port }, _pipes, exited) {
      exited.addEventListener('abort', () => observer.finish(id));
      if (!isDirect) await relayTo(serverOf(id), observedWire, dialect, exited);
      await waitUntilListening(port, exited);
    },
  };
}

/** Returns a server's id in Raft's configuration. It is fixed, so that a wiped server returns as the same member. */
export function getRaftId({ rpcPort }: HashicorpServer): string {
  return `00000000-0000-4000-8000-${String(rpcPort).padStart(12, '0')}`;
}

/** Returns the gossip addresses of the other servers. */
export function listGossipPeers(server: HashicorpServer, servers: readonly HashicorpServer[]): string[] {
  return servers.filter(({ id }) => id !== server.id).map((one) => `${LOOPBACK}:${one.gossipPort}`);
}

/** Writes a server's configuration file next to its data folder, and returns its path. */
export function writeConfigFile({ folder }: Pick<Place, 'folder'>, config: object): string {
  const file = folder + SERVER_FILE_SUFFIXES.config;
  writeFileSync(file, JSON.stringify(config, undefined, 2));
  return file;
}

/** With PreVote, a server logs that it is a candidate of the next term when it only asks for pre-votes. */
function toPreVote(fact: LogFact): LogFact {
  if (fact.kind !== 'role' || fact.mayBePre !== true) return fact;
  return { kind: 'role', to: 'pre-candidate', term: fact.term === undefined ? undefined : fact.term - 1 };
}
