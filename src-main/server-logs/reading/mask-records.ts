/** Masks the credentials in the records of a file, before any other part of the import can quote them. */
import { maskCredentials, maskCredentialsIn, maskText } from '../../text/mask-credentials.ts';
import { hasOpenVariable } from '../../text/mask-variables.ts';
import { MASK } from '../../text/masked-values.ts';
import type { LogRecord } from './log-record.ts';
import { unwrapRecord } from './unwrap.ts';

export function* maskRecords(records: Iterable<LogRecord>): Generator<LogRecord> {
  let variable: LogRecord | undefined;
  for (const record of records) {
    if (variable !== undefined && continuesValue(variable, record)) {
      yield record.isHeading ? record : { number: record.number, text: MASK, section: record.section };
      continue;
    }
    const masked = maskRecord(record);
    variable = hasOpenVariable(masked.text) ? masked : undefined;
    yield masked;
  }
}

/** True if the record may be another line of the variable's value: it is not a log line of its own. */
function continuesValue(variable: LogRecord, record: LogRecord): boolean {
  const source = record.section?.source;
  if (source !== undefined && source !== variable.section?.source) return false;
  const [first, next] = [variable, record].map(unwrapRecord);
  if (next === undefined) return true;
  // If the server's lines have no format, then nothing distinguishes them from a value.
  if (first === undefined || first.syntax === 'bare' || next.isExitMessage) return false;
  const { format, level } = next.line;
  // k0s relays each line that it cannot parse at level INFO.
  const isPlainText = next.syntax === 'bare' ? level === undefined : format === 'logfmt' && level === 'info';
  return isPlainText && first.wrapper.origin.startsWith(next.wrapper.origin);
}

function maskRecord(record: LogRecord): LogRecord {
  const { cleanText, fields } = record;
  let text = maskCredentials(record.text);
  if (cleanText === record.text) return text === cleanText ? record : { ...record, text, cleanText: text };
  // In CSV, only the header has the name of a column.
  const masked = fields && maskCredentialsIn(fields, (credential) => (text = maskText(text, credential)));
  return {
    ...record,
    text,
    ...(cleanText !== undefined && { cleanText: maskCredentials(cleanText) }),
    ...(masked && { fields: masked }),
  };
}
