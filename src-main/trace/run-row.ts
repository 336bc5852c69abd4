/** Reads fields from the `run` row of a trace. */
import type { SqliteDatabase } from './sqlite.ts';
import type { ProtocolId } from '../consensus/protocols.ts';
import { PROTOCOL_IDS } from './model/protocols/protocols.ts';
import { readQuorums, type Quorums } from './model/quorums.ts';

/**
 * True if the run used client sessions. They are on by default, so a trace that does not say counts as having
 * them.
 */
export function usedClientSessions(database: SqliteDatabase): boolean {
  return (readRunOptions(database) as { clientSessions?: unknown }).clientSessions !== false;
}

/** Returns the run's protocol. An external trace with an unknown protocol is treated as Raft. */
export function readProtocol(database: SqliteDatabase): ProtocolId {
  const name = readRunProtocol(database);
  return PROTOCOL_IDS.find((id) => id === name) ?? 'raft';
}

/** Returns the protocol id. An external trace may name an unknown protocol. */
export function readRunProtocol(database: SqliteDatabase): string {
  return String(database.prepare('SELECT protocol FROM run').pluck().get());
}

/** Returns the run's quorum sizes. Falls back to majority quorums if the run's options cannot be read. */
export function readRunQuorums(database: SqliteDatabase): Quorums {
  return readQuorums(readRunOptions(database));
}

/** Returns the run's options, or an empty object if they cannot be read. */
export function readRunOptions(database: SqliteDatabase): object {
  return readRunJsonColumn(database, 'options');
}

/** Parses a JSON column of the `run` row. Returns an empty object if it cannot be read. */
export function readRunJsonColumn(database: SqliteDatabase, column: 'options' | 'versions'): object {
  try {
    const value: unknown = JSON.parse(String(database.prepare(`SELECT ${column} FROM run`).pluck().get()));
    return typeof value === 'object' && value !== null ? value : {};
  } catch {
    return {};
  }
}
