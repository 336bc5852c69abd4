import type { ProtocolId } from '../../consensus/protocols.ts';
import type { ProtocolFacts } from '../model/rule.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols.ts';
import { coverageOf } from '../../trace/coverage-rows.ts';
import { optionsOf, protocolIn, quorumsOf } from '../../trace/run-row.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';

/** Reads the settings that determine which guarantees apply to the run. */
export function factsOf(database: SqliteDatabase): ProtocolFacts {
  return {
    protocol: protocolOf(database),
    clientSessions: hadSessions(database),
    quorums: quorumsOf(database),
    coverage: coverageOf(database),
  };
}

/**
 * True if the run used client sessions. They are on by default, so a trace that does not say counts as having
 * them.
 */
export function hadSessions(database: SqliteDatabase): boolean {
  return (optionsOf(database) as { clientSessions?: unknown }).clientSessions !== false;
}

/** Returns the run's protocol. An external trace with an unknown protocol is treated as Raft. */
export function protocolOf(database: SqliteDatabase): ProtocolId {
  const name = protocolIn(database);
  return PROTOCOL_IDS.find((id) => id === name) ?? 'raft';
}
