/**
 * Loads protocols on demand, so that a node process imports only the one that it runs. Every extra module
 * slows down node startup.
 */
import type { AnyProtocol, ProtocolId } from './protocols.ts';

export const PROTOCOL_LOADERS: Readonly<Record<ProtocolId, () => Promise<AnyProtocol>>> = {
  raft: async () => (await import('./raft/definition.ts')).RAFT,
  paxos: async () => (await import('./paxos/definition.ts')).PAXOS,
  'basic-paxos': async () => (await import('./basic-paxos/definition.ts')).BASIC_PAXOS,
};
