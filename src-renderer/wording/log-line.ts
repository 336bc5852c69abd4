import { parseVerbatimJson } from '../../src-main/api/index.ts';

/** The names under which zap, hclog and similar loggers write the time, the level and the message. */
const LEADING_FIELDS = ['ts', 'time', '@timestamp', 'level', '@level'];
const MESSAGE_FIELDS = ['msg', 'message', '@message'];

interface ReadableLogLine {
  /** The time, the level and the message. */
  readonly message: string;
  /** The other fields, as `name=value`. */
  readonly fields: string;
}

/** Rewrites a JSON log line as plain text, without losing a value. Any other line is returned as it is. */
export function toReadableLogLine(line: string): ReadableLogLine {
  const start = line.indexOf('{');
  const record = start === -1 ? {} : parseRecord(line.slice(start));
  const messageField = MESSAGE_FIELDS.find((name) => name in record);
  if (messageField === undefined) return { message: line, fields: '' };
  const leading = [...LEADING_FIELDS.filter((name) => name in record), messageField];
  const format = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
  return {
    message: line.slice(0, start) + leading.map((name) => format(record[name])).join(' '),
    fields: Object.entries(record)
      .filter(([name]) => !leading.includes(name))
      .map(([name, value]) => `${name}=${format(value)}`)
      .join('  '),
  };
}

function parseRecord(json: string): Record<string, unknown> {
  try {
    return parseVerbatimJson(json) as Record<string, unknown>;
  } catch {
    return {};
  }
}
