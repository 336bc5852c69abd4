/** Masks the credentials of a run that was imported from server logs before trace version 14, whether it comes from a trace or from an export. */
import { isDeepStrictEqual } from 'node:util';
import { maskCredentials, maskCredentialsIn } from '../../text/mask-credentials.ts';
import { hasOpenVariable } from '../../text/mask-variables.ts';
import { MASK } from '../../text/masked-values.ts';
import { isRecord } from '../../text/records.ts';
import { getImportFormat } from '../model/coverage/imported.ts';
import { readLoggedWarnings } from '../model/logged-warnings.ts';
import { readRunOptions } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { parseStoredJson } from '../stored-json.ts';

const IS_IMPORT_NOTE = `EXISTS (SELECT 1 FROM run, json_each(run.options, '$.imported.remarks')
  WHERE value IN (note, trim(bookmark.title || ' ' || note)))`;

/** Call it in a transaction, and then call {@link eraseOldLogTexts}. */
export function maskStoredLogs(database: SqliteDatabase): void {
  if (!isFromServerLogs(database)) return;
  maskStoredCredentials(database);
  maskContinuedValues(database);
}

/** Rewrites the file, whose unused space still has the unmasked texts. */
export function eraseOldLogTexts(database: SqliteDatabase): void {
  if (isFromServerLogs(database)) database.exec('VACUUM');
}

export function isFromServerLogs(database: SqliteDatabase): boolean {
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

/**
 * The later lines of a variable's value were stored as samples of lines in no known format. The trace does not show
 * which samples those are, so all lose their text if a variable was logged in the format that allows such lines.
 */
function maskContinuedValues(database: SqliteDatabase): void {
  const stopped = "FROM event WHERE kind = 'run-stopped' AND json_valid(body)";
  const [key, json] = (database.prepare(`SELECT key, body -> '$.warnings' ${stopped}`).raw().get() ??
    []) as unknown[];
  const { messages = [], lost = [] } = readLoggedWarnings(parseStoredJson(json)) ?? {};
  if (!messages.some(({ samples }) => samples.some(({ text }) => hasOpenVariable(text)))) return;
  const masked = lost.map((lines) =>
    lines.reason === 'unformatted'
      ? { ...lines, samples: lines.samples.map((sample) => ({ ...sample, text: MASK })) }
      : lines,
  );
  database
    .prepare("UPDATE event SET body = json_set(body, '$.warnings.lost', json(?)) WHERE key = ?")
    .run(JSON.stringify(masked), key);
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
