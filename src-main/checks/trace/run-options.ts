import type { ProtocolId } from '../../consensus/protocols.ts';
import type { ProtocolFacts } from '../model/rule.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols.ts';
import { coverageOf } from '../../trace/coverage-rows.ts';
import { optionsOf, protocolIn, quorumsOf } from '../../trace/run-row.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';

/** What the run was set up to promise. */
export function factsOf(database: SqliteDatabase): ProtocolFacts {
  return {
    protocol: protocolOf(database),
    clientSessions: hadSessions(database),
    quorums: quorumsOf(database),
    coverage: coverageOf(database),
  };
}

/** Whether the run's state machine had sessions. Where its trace does not say, it had: they are on unless turned off. */
export function hadSessions(database: SqliteDatabase): boolean {
  return (optionsOf(database) as { clientSessions?: unknown }).clientSessions !== false;
}

/** Where a trace comes from elsewhere and names none that the lab runs, what it tells is read as Raft. */
export function protocolOf(database: SqliteDatabase): ProtocolId {
  const name = protocolIn(database);
  return PROTOCOL_IDS.find((id) => id === name) ?? 'raft';
}
