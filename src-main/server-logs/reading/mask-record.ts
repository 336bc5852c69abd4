import { maskCredentials, maskCredentialsIn, maskText } from '../../text/mask-credentials.ts';
import type { LogRecord } from './log-record.ts';

/** Masks the credentials in a record, before any other part of the import can quote it. */
export function maskRecord(record: LogRecord): LogRecord {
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
