/** Corrects a run that was imported from server logs before trace version 13, whether it comes from a trace or from an export. */
import { isDeepStrictEqual } from 'node:util';
import { maskCredentials, maskCredentialsIn } from '../../text/mask-credentials.ts';
import { isRecord } from '../../text/records.ts';
import { getImportFormat } from '../model/coverage/imported.ts';
import { readRunOptions } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { parseStoredJson } from '../stored-json.ts';
import { withholdFalseDamage } from './false-damage.ts';

const IS_IMPORT_NOTE = `EXISTS (SELECT 1 FROM run, json_each(run.options, '$.imported.remarks')
  WHERE value IN (note, trim(bookmark.title || ' ' || note)))`;

/** Call it in a transaction, and then call {@link eraseOldLogTexts}. */
export function correctStoredLogs(database: SqliteDatabase): void {
  if (!isFromServerLogs(database)) return;
  maskStoredCredentials(database);
  withholdFalseDamage(database);
}

/** Rewrites the file, whose unused space still has the unmasked texts. */
export function eraseOldLogTexts(database: SqliteDatabase): void {
  if (isFromServerLogs(database)) database.exec('VACUUM');
}

function isFromServerLogs(database: SqliteDatabase): boolean {
  return getImportFormat(readRunOptions(database)) === 'server-logs';
}

/** Leaves out the operations of a client history and the notes of users, which are not from the logs. */
function maskStoredCredentials(database: SqliteDatabase): void {
  database.function('mask', (text: unknown) => (typeof text === 'string' ? maskCredentials(text) : text));
  database.function('mask_json', maskJson);
  database.exec(`UPDATE bookmark SET title = mask(title), note = mask(note) WHERE ${IS_IMPORT_NOTE};
    UPDATE run SET options = mask_json(options);
    UPDATE event SET body = mask_json(body) WHERE kind NOT IN ('invoke', 'complete') AND body <> mask_json(body);
    UPDATE keyframe SET state = mask_json(state);
    UPDATE fault SET parameters = mask_json(parameters);
    UPDATE finding SET text = mask(text), detail = mask_json(detail);
    UPDATE mark SET text = mask(text)`);
}

function maskJson(json: unknown): unknown {
  const value = parseStoredJson(json);
  const masked = maskCredentialsIn(value);
  return isDeepStrictEqual(masked, value) ? json : JSON.stringify(masked, dropMaskedExample);
}

/** The example of a logged message has its values without quotes, so the end of a credential in it is unknown. */
function dropMaskedExample(_name: string, value: unknown): unknown {
  return isRecord(value) && 'example' in value && JSON.stringify(value).includes('***')
    ? { ...value, example: undefined }
    : value;
}
