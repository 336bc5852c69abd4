/** Decodes the log entries of hashicorp/raft (`raft.Log`). */
import { createVoterConfiguration, serializeConfiguration } from '../../consensus/configuration.ts';
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import { createInternalEntry, type EntryContents, type ObservedEntry } from '../observer/observed-message.ts';
import { MessagePackReader, type PackedMap } from './message-pack.ts';
import { createOutsideEntry } from '../observer/outside-entry.ts';

/** What decoding an entry needs to know about the server that embeds the library. */
export interface EntryDialect {
  /** Decodes a command of the server's state machine. It may throw `RangeError`. */
  readCommand(data: Buffer, index: LogIndex): EntryContents;
  /** Returns the member that advertises this `host:port`. */
  findMember(address: string): NodeId | undefined;
}

const TYPE = { command: 0, noOp: 1, barrier: 4, configuration: 5 } as const;
const SUFFRAGE_VOTER = 0;
/** The first byte of a command is its type, plus a flag that lets older servers ignore it. */
const COMMAND_TYPE_MASK = 0x7f;

export function toObservedEntry(entry: PackedMap, dialect: EntryDialect): ObservedEntry {
  const index = entry.number('Index');
  return {
    index,
    term: entry.number('Term'),
    read() {
      try {
        return readContents(entry, index, dialect);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        return createOutsideEntry(index, { name: 'unreadable request', anyKey: true });
      }
    },
  };
}

export function createConfigurationEntry(
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
): EntryContents {
  const configuration = { ...createVoterConfiguration(voters), learners: learners.toSorted() };
  return { data: serializeConfiguration(configuration), configuration };
}

/** Returns the type of a command of Consul or Nomad, and a reader for the request that follows it. */
export function openCommand(data: Buffer): { readonly type: number; readonly reader: MessagePackReader } {
  const reader = new MessagePackReader(data);
  return { type: reader.readUnsigned(1) & COMMAND_TYPE_MASK, reader };
}

function readContents(entry: PackedMap, index: LogIndex, dialect: EntryDialect): EntryContents {
  switch (entry.number('Type')) {
    case TYPE.command:
      // Consul splits a request of more than 512 KiB into several entries, and numbers them in this field.
      if (entry.bytes('Extensions').length > 0)
        return createOutsideEntry(index, { name: 'request in several parts', anyKey: true });
      return dialect.readCommand(entry.bytes('Data'), index);
    case TYPE.noOp:
      return { data: '' };
    case TYPE.barrier:
      return createInternalEntry(index, 'barrier');
    case TYPE.configuration: {
      const servers = new MessagePackReader(entry.bytes('Data')).readMap().maps('Servers');
      const list = (areVoters: boolean): NodeId[] =>
        servers
          .filter((server) => (server.number('Suffrage') === SUFFRAGE_VOTER) === areVoters)
          .map((server) => dialect.findMember(server.text('Address')) ?? server.text('Address'));
      const voters = list(true);
      // A single voter commits without sending messages, and those to an unknown server bypass the lab.
      const isObservable =
        voters.length > 1 &&
        servers.every((server) => dialect.findMember(server.text('Address')) !== undefined);
      return {
        ...createConfigurationEntry(voters, list(false)),
        ...(!isObservable && { outside: { name: 'membership change', anyKey: true } }),
      };
    }
    default:
      return createInternalEntry(index, 'other entry');
  }
}
