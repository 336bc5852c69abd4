/** Splits a log file into records. A record is usually one line, but some exports spread it over several. */
import { parse as parseCsv } from 'csv-parse/sync';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { splitJsonRecords } from '../../formats/files/json-records.ts';
import { readLines, type NumberedLine } from '../../formats/files/lines.ts';
import { parseJsonObject } from '../lines/line-formats.ts';
import { isJsonEnvelope, readJsonEnvelope } from './json-envelope.ts';
import type { LogRecord } from './log-record.ts';
import { maskRecords } from './mask-records.ts';
import { joinMultilineValues } from './multiline-values.ts';
import { readTextRecords } from './text-records.ts';
import { TEXT_FIELD_NAME } from './unwrap.ts';

/** The limit is high because a whole JSON export may be on one line. */
const LINE_BYTES_MAX = 64 * 1024 * 1024;
/** The layout of a file is detected from this many characters. */
const HEAD_LENGTH = 128 * 1024;
/** A file with a larger share of these characters is not a damaged log. A server's executable contains its messages too. */
const UNREADABLE_SHARE_MAX = 0.1;
const UNREADABLE = /(?!\t)[\p{Cc}\ufffd]/gu;
const SAMPLE_LENGTH = 8_192;
const CSV_BATCH_ROWS = 500;
/** A quoted CSV value that spans more lines than this is taken to be a stray quote. */
const CSV_ROW_LINES_MAX = 200;
/** Matches the first line of an entry in `journalctl -o export` and `journalctl -o verbose`. */
const JOURNAL_ENTRY = /^__CURSOR=|^.*\d ?\S* \[s=[0-9a-f]{32};/;
const JOURNAL_FIELD = /^([A-Z_][A-Z0-9_]*)=(.*)$/;

/**
 * Yields the records of a file, with their credentials masked. Null bytes and invalid characters are tolerated.
 *
 * @throws ExchangeError if the file cannot be read or is not text.
 */
export function readLogRecords(file: string, progress?: (bytesRead: number) => void): Generator<LogRecord> {
  return maskRecords(splitRecords(file, progress));
}

function* splitRecords(file: string, progress?: (bytesRead: number) => void): Generator<LogRecord> {
  const options = { lineBytesMax: LINE_BYTES_MAX, toleratesDamage: true, replacesNoBreakSpaces: true };
  const head: string[] = [];
  let length = 0;
  for (const { text } of readLines(file, { ...options, keepsSpaces: true })) {
    head.push(text.slice(0, HEAD_LENGTH));
    if ((length += text.length) >= HEAD_LENGTH) break;
  }
  const sample = head.join('').slice(0, SAMPLE_LENGTH);
  if ((sample.match(UNREADABLE)?.length ?? 0) > UNREADABLE_SHARE_MAX * sample.length)
    throw new ExchangeError(`${file} is not a text file. If it is compressed, decompress it first.`);
  const [first = '', second = ''] = head.slice(0, 2).map((text) => text.trim());
  const lines = readLines(file, { ...options, ...(progress && { progress }) });
  const delimiter = detectCsvDelimiter(first);
  if (delimiter !== undefined) yield* readCsvRows(lines, delimiter);
  else if ([first, second].some((text) => JOURNAL_ENTRY.test(text))) yield* readJournalEntries(lines);
  else if (isJsonEnvelope(head.join('').trimStart())) yield* readJsonEnvelope(lines);
  // Any other object that starts with an array holds the whole export, and is read line by line instead.
  else if (/^\[(?:$|\s*\{)/.test(first) || (first === '{' && !second.endsWith('[')))
    for (const record of splitJsonRecords(file, lines, 'Export the log again')) {
      const fields = parseJsonObject(record.text);
      yield { ...record, ...(fields && { fields }) };
    }
  else
    yield* joinMultilineValues(
      readTextRecords(
        readLines(file, { ...options, keepsSpaces: true, ...(progress && { progress }) }),
        head,
      ),
    );
}

/** Returns the delimiter if the line is a CSV header with a column for the log line. */
function detectCsvDelimiter(header: string): string | undefined {
  return [',', ';', '\t'].find((delimiter) => {
    const names = header.split(delimiter, 500).map((name) => name.replace(/^"(.*)"$/, '$1'));
    const isHeader = names.length > 1 && names.every((name) => /^[^"{:]*$/.test(name));
    return isHeader && names.some((name) => TEXT_FIELD_NAME.test(name));
  });
}

function* readCsvRows(lines: Iterable<NumberedLine>, delimiter: string): Generator<LogRecord> {
  const options = { delimiter, relax_quotes: true, relax_column_count: true, skip_records_with_error: true };
  const parse = (rows: readonly NumberedLine[]): string[][] =>
    parseCsv(rows.map(({ text }) => text).join('\n'), options);
  let names: readonly string[] | undefined;
  for (const batch of batchCsvRows(lines)) {
    const parsed = parse(batch);
    // A malformed row would shift the line numbers of all later rows in the batch.
    const rows = parsed.length === batch.length ? parsed : batch.map((row) => parse([row])[0] ?? []);
    for (const [at, row] of batch.entries()) {
      const values = rows[at] ?? [];
      if (names === undefined) names = values;
      else yield { ...row, fields: Object.fromEntries(names.map((name, column) => [name, values[column]])) };
    }
  }
}

/** Joins the lines of each row, so that the row keeps the number of its first line. */
function* batchCsvRows(lines: Iterable<NumberedLine>): Generator<NumberedLine[]> {
  let batch: NumberedLine[] = [];
  let open: NumberedLine | undefined;
  for (const line of lines) {
    const row = open === undefined ? line : { number: open.number, text: `${open.text}\n${line.text}` };
    const isOpen = (open !== undefined) !== (line.text.split('"').length % 2 === 0);
    open = isOpen && line.number - row.number < CSV_ROW_LINES_MAX ? row : undefined;
    if (open !== undefined || batch.push(row) < CSV_BATCH_ROWS) continue;
    yield batch;
    batch = [];
  }
  yield open === undefined ? batch : [...batch, open];
}

function* readJournalEntries(lines: Iterable<NumberedLine>): Generator<LogRecord> {
  let fields: Record<string, string> = {};
  let message: NumberedLine | undefined;
  for (const line of lines) {
    const start = JOURNAL_ENTRY.exec(line.text);
    if (start !== null) {
      if (message !== undefined) yield { ...message, fields };
      fields = { time: line.text };
      message = undefined;
      continue;
    }
    const [, name, value = ''] = JOURNAL_FIELD.exec(line.text) ?? [];
    if (name !== undefined) fields[name] = value;
    if (name === 'MESSAGE') message = line;
  }
  if (message !== undefined) yield { ...message, fields };
}
