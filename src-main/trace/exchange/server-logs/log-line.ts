/**
 * Parses one server log line. It supports zap and hclog as text or JSON, Go's standard logger and etcd's
 * older logger. The line may be bare, or wrapped by journald, syslog or a container runtime.
 */
import { parseLogTimestamp } from '../logged-time.ts';

/** The fields of a line. JSON values keep their types, and values from text lines are strings. */
export type LogFields = Readonly<Record<string, unknown>>;

export interface LogLine {
  /** Microseconds since 1970 on the server's clock, or undefined if the line has no timestamp. */
  readonly atUs: number | undefined;
  /**
   * The resolution of the timestamp. Loggers truncate to seconds or milliseconds, so the true time is between
   * `atUs` and `atUs + withinUs`.
   */
  readonly withinUs: number;
  /** True if the timestamp has a UTC offset. Otherwise it is treated as UTC and may be off by hours. */
  readonly isZoned: boolean;
  readonly message: string;
  readonly fields: LogFields;
  /** The component that logged the line, such as `raft`. Empty if the line does not name one. */
  readonly part: string;
}

interface Stamp {
  readonly atUs: number;
  readonly withinUs: number;
  readonly isZoned: boolean;
}

/** A log line with one wrapper (such as a syslog prefix) removed, and the wrapper's timestamp. */
interface UnwrappedLine {
  readonly rest: string;
  readonly stamp: Stamp | undefined;
}

const NO_FIELDS: LogFields = {};
const ISO = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?`;
/**
 * Matches the journald or syslog prefix: a date with or without a year, then the host, program and process
 * id.
 */
const SYSLOG = new RegExp(
  String.raw`^(?:<\d+>\d? ?)?((?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?)|(?:${ISO})) [^\s[]\S* [\w./-]+(?:\[\d+\])?: +`,
);
/** Matches a container runtime's prefix: the time, the stream, and the full/partial flag. */
const CONTAINER = new RegExp(String.raw`^(${ISO}) (?:std(?:out|err) [FP] )?(?=\{|\d{4}[-/])`);
/** Matches the service name that docker compose puts before each line. */
const COMPOSE = /^[\w.-]+ +\| /;
/** etcd before 3.5: `2020-05-01 10:00:00.123456 I | raft: …`. */
const CAPNSLOG = /^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?) [A-Z] \| (?:([\w/]+): )?/;
/** hclog: `2020-05-01T10:00:00.123Z [INFO]  agent.server.raft: …`. */
const HCLOG = new RegExp(String.raw`^(${ISO}) \[([A-Z]+)\] +(?:[\w./-]+\.go:\d+: )?(?:([\w.-]+): )?`);
/**
 * Matches Go's standard logger, as in older Consul and Nomad (`2018/01/24 19:03:14 [INFO] raft: …`) and in
 * etcd 3.4's Raft messages (`raft2020/05/01 10:00:00 INFO: …`).
 */
const GO_LOG =
  /^(raft)?(\d{4})\/(\d\d)\/(\d\d) (\d\d:\d\d:\d\d(?:\.\d+)?) (?:\[[A-Z]+\] +|(?:DEBUG|INFO|WARN|ERROR|PANIC|FATAL): )?(?:([\w.-]+): )?/;
/** Matches zap's console format: time, level, logger or caller, message and fields, separated by tabs. */
const ZAP_TEXT = new RegExp(String.raw`^(${ISO})\t\w+\t`);
/** Matches the component prefix of a journald message that has no timestamp of its own: `raft: …`. */
const PART = /^([a-z][\w/.-]{0,40}): /;
/** Matches one hclog field, as in `term=3 leader="Node at …"`. */
const PAIR = /(?:^|\s)([\w-]+)=("(?:[^"\\]|\\.)*"|\S*)/g;
const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';
const CARRIERS_MAX = 3;
const HALF_YEAR_US = 182 * 86_400 * 1_000_000;

/**
 * Parses consecutive lines. It is stateful because some wrappers omit the year, which is then taken from the
 * previous line.
 */
export class LogLineParser {
  #lastUs: number;

  /**
   * Creates a parser for one log file.
   *
   * @param year The year to assume for the first line whose timestamp has no year.
   */
  constructor(year: number) {
    this.#lastUs = Date.UTC(year, 0, 1) * 1_000;
  }

  /** Parses a line. Returns undefined for other text, such as the continuation of a multi-line entry. */
  read(text: string): LogLine | undefined {
    let rest = text;
    let stamp: Stamp | undefined;
    for (let carriers = 0; carriers <= CARRIERS_MAX; carriers++) {
      const fields = rest.startsWith('{') ? objectIn(rest) : undefined;
      const carried = fields === undefined ? this.#carriedIn(rest) : carriedInJson(fields);
      if (carried === undefined) {
        const line = fields === undefined ? ofText(rest, stamp !== undefined) : ofJson(fields);
        // Prefer the server's own timestamp to the wrapper's.
        return line?.atUs === undefined && line !== undefined && stamp !== undefined
          ? { ...line, ...stamp }
          : line;
      }
      ({ rest } = carried);
      stamp = carried.stamp ?? stamp;
    }
    return undefined;
  }

  #carriedIn(text: string): UnwrappedLine | undefined {
    const compose = COMPOSE.exec(text);
    if (compose !== null) return { rest: text.slice(compose[0].length), stamp: undefined };
    const found = SYSLOG.exec(text) ?? CONTAINER.exec(text);
    if (found === null) return undefined;
    const [whole, time = ''] = found;
    return { rest: text.slice(whole.length), stamp: /^\d/.test(time) ? stampOf(time) : this.#yearless(time) };
  }

  /** Parses a timestamp without a year, such as `Apr 24 23:22:24`. */
  #yearless(time: string): Stamp | undefined {
    const month = String(MONTHS.indexOf(time.slice(0, 3)) / 3 + 1).padStart(2, '0');
    const day = time.slice(4, 6).replace(' ', '0');
    const at = (year: number): Stamp | undefined => stampOf(`${year}-${month}-${day}T${time.slice(7)}`);
    const year = new Date(this.#lastUs / 1_000).getUTCFullYear();
    let stamp = at(year);
    // The year changed between the previous line and this one.
    if (stamp !== undefined && stamp.atUs < this.#lastUs - HALF_YEAR_US) stamp = at(year + 1);
    this.#lastUs = stamp?.atUs ?? this.#lastUs;
    return stamp;
  }
}

/** Unwraps a line from the JSON of journald or a container runtime. */
function carriedInJson(fields: LogFields): UnwrappedLine | undefined {
  const rest = fields['log'] ?? fields['MESSAGE'];
  if (typeof rest !== 'string') return undefined;
  return { rest: rest.trim(), stamp: stampOf(fields['time'] ?? fields['__REALTIME_TIMESTAMP']) };
}

function ofJson(fields: LogFields): LogLine | undefined {
  const message = fields['@message'] ?? fields['msg'] ?? fields['message'];
  if (typeof message !== 'string') return undefined;
  const part = fields['@module'] ?? fields['logger'];
  const stamp = stampOf(fields['@timestamp'] ?? fields['ts'] ?? fields['time'] ?? fields['timestamp']);
  return createLogLine(stamp, typeof part === 'string' ? part : '', message, fields);
}

function ofText(text: string, isCarried: boolean): LogLine | undefined {
  const capnslog = CAPNSLOG.exec(text);
  if (capnslog !== null)
    return createLogLine(stampOf(capnslog[1]), capnslog[2], text.slice(capnslog[0].length), NO_FIELDS);
  const hclog = HCLOG.exec(text);
  if (hclog !== null) return ofHclog(stampOf(hclog[1]), hclog[3], text.slice(hclog[0].length));
  const zap = ZAP_TEXT.exec(text);
  if (zap !== null) return ofZapText(stampOf(zap[1]), text.slice(zap[0].length));
  const go = GO_LOG.exec(text);
  if (go !== null) {
    const [whole, raft, year = '', month = '', day = '', time = '', part = raft] = go;
    return createLogLine(
      stampOf(`${year}-${month}-${day}T${time}`),
      part,
      text.slice(whole.length),
      NO_FIELDS,
    );
  }
  if (!isCarried) return undefined;
  // In journald, only the level and component remain in front of the message.
  const bare = text.replace(/^\[[A-Z]+\] +/, '');
  const part = PART.exec(bare);
  return part === null
    ? createLogLine(undefined, '', bare, NO_FIELDS)
    : ofHclog(undefined, part[1], bare.slice(part[0].length));
}

/** Parses an hclog message, which ends at the colon that precedes the fields. */
function ofHclog(stamp: Stamp | undefined, part: string | undefined, text: string): LogLine {
  const colon = /: (?=[\w-]+=)/.exec(text);
  if (colon === null) return createLogLine(stamp, part, text, NO_FIELDS);
  const fields: Record<string, unknown> = {};
  for (const [, name = '', value = ''] of text.slice(colon.index + 1).matchAll(PAIR))
    fields[name] = value.startsWith('"') ? value.slice(1, -1).replaceAll(String.raw`\"`, '"') : value;
  return createLogLine(stamp, part, text.slice(0, colon.index), fields);
}

function ofZapText(stamp: Stamp | undefined, text: string): LogLine {
  const parts = text.split('\t');
  const last = parts.at(-1) ?? '';
  const fields = last.startsWith('{') ? objectIn(last) : undefined;
  const message = parts.at(fields === undefined ? -1 : -2) ?? '';
  return createLogLine(stamp, parts.length > 2 ? parts[0] : '', message, fields ?? NO_FIELDS);
}

function createLogLine(
  stamp: Stamp | undefined,
  part: string | undefined,
  message: string,
  fields: LogFields,
): LogLine {
  const { atUs, withinUs = 0, isZoned = false } = stamp ?? {};
  return { atUs, withinUs, isZoned, message, fields, part: part ?? '' };
}

function objectIn(text: string): LogFields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as LogFields)
      : undefined;
  } catch {
    // The line is truncated or is not JSON.
    return undefined;
  }
}

function stampOf(time: unknown): Stamp | undefined {
  const ns = parseLogTimestamp(time);
  if (ns === undefined) return undefined;
  const atUs = Number(ns / 1_000n);
  if (typeof time === 'number') return { atUs, withinUs: 1, isZoned: true };
  const text = String(time);
  const isCount = /^\d+(?:\.\d+)?$/.test(text);
  const isZoned = isCount || /(?:Z|[+-]\d\d:?\d\d)$/.test(text);
  const digits = isCount ? 6 : (/[.,](\d+)/.exec(text)?.[1]?.length ?? 0);
  return { atUs, withinUs: 10 ** Math.max(0, 6 - digits), isZoned };
}
