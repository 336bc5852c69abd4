/**
 * Converts what earlier versions stored about a run in the current tables. A file's version does not say which release
 * recorded it, so each conversion recognizes its data and leaves current data as it is.
 */
import { DEFAULT_BEHAVIOUR_OPTIONS } from '../../consensus/raft/behaviour-options.ts';
import { readCoverageTable } from '../coverage-rows.ts';
import { hasImportedHistory } from '../model/coverage/coverage.ts';
import { readRunOptions } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertStates, skipIfDamaged } from './convert-states.ts';
import { recountLatencies } from './recount-latencies.ts';
import { addUnrecordedChanges } from './unrecorded-changes.ts';

const NO_DISK_HOLDS = 'At the end of the run, no disk holds ';
/** The coarsest timer that the lab knows fires every 15.6 ms, and a client pauses for 20 ms after a failure. */
const LATENESS_NS_MAX = 25_000_000;

/** An SQL expression for a field of a JSON column. It is null in a damaged row. */
const field = (column: string, name: string): string =>
  `iif(json_valid(${column}), ${column} ->> '$.${name}', NULL)`;

/** Call it in a transaction, after the events have been converted. */
export function convertRun(database: SqliteDatabase): void {
  addBehaviourOptions(database);
  addLostWriteCounts(database);
  separateTimerLateness(database);
  setDueTimes(database);
  markDiscardedCalls(database);
  markIgnoredDiskIds(database);
  skipIfDamaged(() => addUnrecordedChanges(database));
  convertStates(database);
}

/** A run from before these options existed must not get them from today's profile when it is repeated. */
function addBehaviourOptions(database: SqliteDatabase): void {
  const add = database.prepare(`UPDATE run SET options = json_insert(options, '$.' || ?, json(?))
    WHERE protocol = 'raft' AND json_valid(options) AND ${field('options', 'imported')} IS NULL AND ${field('versions', 'system')} IS NULL`);
  for (const [name, value] of Object.entries(DEFAULT_BEHAVIOUR_OPTIONS)) add.run(name, JSON.stringify(value));
}

/** The number of writes that no disk holds was only in the finding's text. */
function addLostWriteCounts(database: SqliteDatabase): void {
  database.exec(`UPDATE finding
    SET detail = json_insert(detail, '$.lostWrites', cast(substr(text, ${NO_DISK_HOLDS.length + 1}) AS INTEGER))
    WHERE text GLOB '${NO_DISK_HOLDS}[1-9]*' AND json_valid(detail)`);
}

/**
 * On real processes, the wait for a free client included the lateness of the lab's timer, and so was never 0. A short
 * wait is real only if the client was still busy when the operation was due. Any other moves to `lateNs`.
 */
function separateTimerLateness(database: SqliteDatabase): void {
  const waitedNs = field('body', 'waitedNs');
  database.exec(`UPDATE event SET body = json_set(body, '$.waitedNs', 0, '$.lateNs', ${waitedNs})
    WHERE kind = 'invoke' AND CASE
    WHEN EXISTS (SELECT 1 FROM event WHERE kind = 'run-started' AND ${field('body', 'simulated')} IS NOT NULL) THEN FALSE
    WHEN (SELECT ${waitedNs} AS ns FROM event WHERE kind = 'invoke' AND ns NOT NULL ORDER BY at_ns DESC LIMIT 1) > 0
    THEN ${waitedNs} BETWEEN 1 AND ${LATENESS_NS_MAX - 1} AND NOT EXISTS (
      SELECT 1 FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns BETWEEN at_ns - ${waitedNs} - ${LATENESS_NS_MAX} AND at_ns
        AND (completed_ns >= at_ns - ${waitedNs} OR outcome <> 'ok') AND client = ${field('body', 'client')}
    ) END`);
}

/** An operation whose `invoke` event was discarded keeps its due time. */
function setDueTimes(database: SqliteDatabase): void {
  const update = database.prepare(`UPDATE operation SET due_ns = invoked_ns - call.waited_ns
    FROM (
      SELECT ${field('body', 'operation')} AS id, max(0, cast(${field('body', 'waitedNs')} AS INTEGER)) AS waited_ns
      FROM event WHERE kind = 'invoke'
    ) AS call
    WHERE operation.id = call.id AND due_ns <> invoked_ns - call.waited_ns`);
  if (update.run().changes > 0) recountLatencies(database);
}

/** With this planted bug, a node voted with a new disk, but did not record that it was no learner. */
function markIgnoredDiskIds(database: SqliteDatabase): void {
  if ((readRunOptions(database) as { bug?: unknown }).bug !== 'wiped-node-rejoins') return;
  database.exec(`UPDATE event SET body = json_set(body, '$.ignoresDiskId', json('true'))
    WHERE kind = 'node-started' AND CASE WHEN json_valid(body) THEN
      body -> '$.configuration.storage' ->> source <> body ->> '$.storageId'
      AND source IN (SELECT value FROM json_each(body, '$.configuration.voters')) END`);
}

/** The first importers of histories kept only the calls of registers, and stored others as writes to the call's name. */
function markDiscardedCalls(database: SqliteDatabase): void {
  if (!hasImportedHistory(readCoverageTable(database))) return;
  database.exec(`UPDATE coverage SET extent = 'partial' WHERE aspect = 'clients' AND EXISTS (
    SELECT 1 FROM event WHERE kind = 'invoke' AND ${field('body', 'written')} IS NULL AND ${field('body', 'call')} = 'put'
      AND ${field('body', 'key')} IN ('txn', 'add', 'append', 'acquire', 'release', 'lock', 'unlock', 'enqueue', 'dequeue', 'send', 'recv'))`);
}
