/**
 * Loads protocols on demand, so that a node process imports only the one that it runs. Every extra module
 * slows down node startup.
 */
import type { AnyProtocol, ProtocolId } from './protocols.ts';

export const PROTOCOL_LOADERS: Readonly<Record<ProtocolId, () => Promise<AnyProtocol>>> = {
  raft: async () => (await import('./raft/record.ts')).RAFT,
  paxos: async () => (await import('./paxos/record.ts')).PAXOS,
  'basic-paxos': async () => (await import('./basic-paxos/record.ts')).BASIC_PAXOS,
};
