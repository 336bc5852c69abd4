/** The formats in which servers write their own lines. Wrappers are not listed: see `unwrap.ts`. */
import { parseLevel } from './levels.ts';
import type { LogFields, LogLine } from './log-line.ts';
import { parseTimestamp, type Timestamp, type YearlessTimestamp } from './timestamps.ts';
import { isRecord } from '../../text/records.ts';

export interface StampedLine {
  readonly line: LogLine;
  /** The server's own timestamp. Servers omit it when they log to journald or syslog. */
  readonly stamp: Timestamp | undefined;
  /** The server's own timestamp, if its format has no year. */
  readonly yearless?: YearlessTimestamp;
}

export interface TextLineFormat {
  /** Matches the start of the line, wherever it is in the text. */
  readonly start: RegExp;
  /** Parses the line from the groups of `start` and the text that follows the match. */
  parse(groups: readonly (string | undefined)[], rest: string): StampedLine | undefined;
}

/**
 * The length of text in which quoted values are searched. A regular expression runs out of stack on a value of
 * several megabytes, and no line with facts is nearly this long.
 */
export const QUOTED_LENGTH_MAX = 1_000_000;

const NO_FIELDS: LogFields = {};
const ISO = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?`;
const GO_TIME = String.raw`\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(?:\.\d+)?`;
/**
 * Matches the component that precedes a message. Nomad 0.10 adds a second one: `nomad: raft: …`. A unit such as
 * `nomad.service` is the subject of a message from systemd, and not its writer.
 */
const PART = /^(?:[\w./-]+\.go:\d+: )?(?:([a-z][\w/.-]{0,60})(?<!\.service): )?(?:raft: )?/;
/**
 * Matches one field, as in `term=3 leader="Node at …"`. Older versions of hclog do not escape the quotes in a value, so
 * a quote ends it only before the next field. A value that is never closed takes the rest of the line.
 */
const PAIR = /(?:^|\s)([\w-]+)=("(?:[^\\]|\\.)*?(?:"(?=\s+[^\s="]+=|\s*$)|$)|\S*)/g;
/** Matches the message or one field in TiKV's format: `["a message"]` or `["last term"=6]`. */
const BRACKETED = /\[("(?:[^"\\]|\\.)*"|[^[\]="]*)(?:=("(?:[^"\\]|\\.)*"|[^[\]]*))?\] ?/gy;
/** Matches what follows the time in TiKV's format: the level, an optional logger, and the place in the source. */
const BRACKETED_HEAD = String.raw`\[([A-Z]+)\] (?:\[\w+\] )?\[(\S+:\d+|<unknown>)\] `;
/** Matches the start of a line of TiKV that has `enable-timestamp = false`. */
export const UNTIMED_TIKV_START = new RegExp(String.raw`${BRACKETED_HEAD}(?=\[)`);
/** Matches the end of CockroachDB's tags, the entry counter if there is one, and the mark of a continuation. */
const COCKROACH_TAGS_END = /\] (?:\d+ (?:[ =]|([!+|]))|\d+ (?=[0-9a-f]+ |newRaft |raft\.node: ))? */;
/** Matches a tab, as it is written or as rsyslog escapes it. */
const TAB = /\t|#011/;
/** Matches the levels that end a process. `C` is the critical level of etcd's text format. */
const FATAL_LEVEL = /^(?:fatal?|panic?|C|F)$/i;
/** Matches the first line that Go's runtime prints when a process dies. It has no time and no level. */
export const GO_CRASH = /^(?:panic|fatal error|SIG(?:ABRT|BUS|ILL|QUIT|SEGV)): /;
/** Matches the error that Consul, Nomad, Vault or CockroachDB prints, without its logger, when it cannot start. */
export const EXIT_MESSAGE = /^(?:==> (?:[Ee]rror|[Ff]ailed)|Error [a-z]+ing\b[^:]*:|ERROR:) /;
/** Matches the line that Vault prints, without its logger, when it is asked to stop. */
export const SHUTDOWN_MESSAGE = /^==> \w+ shutdown triggered/;
/** Matches the level that starts a line without a timestamp: `[WARN]`, `W |` or `WARN`. */
const LEADING_LEVEL = /^(?:\[([A-Z]+)\] +|([DINWEC]) \| |(DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL) +)/;

export const TEXT_LINE_FORMATS: readonly TextLineFormat[] = [
  {
    // etcd before 3.5: `2020-05-01 10:00:00.123456 I | raft: …`.
    start: /(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?) ([A-Z]) \| (?:([\w/]+): )?/,
    parse: ([time, level, part = ''], message) => stamped(time, { message, fields: NO_FIELDS, part }, level),
  },
  {
    // hclog: `2020-05-01T10:00:00.123Z [INFO]  agent.server.raft: …`.
    start: new RegExp(String.raw`(${ISO}) (?!${UNTIMED_TIKV_START.source})\[([A-Z]+) ?\] +`),
    // The first two groups after the time are those of the lookahead.
    parse: ([time, , , level], rest) => stamped(time, parseBareLine(rest), level),
  },
  {
    // zap's console format: time, level, logger or caller, message and fields, separated by tabs.
    start: new RegExp(String.raw`(${ISO})(?:\t|#011)(debug|info|warn|error|panic|fatal)(?:\t|#011)`, 'i'),
    parse: ([time, level], rest) => stamped(time, parseZapColumns(rest.split(TAB)), level),
  },
  {
    // The Raft messages of etcd 3.4: `raft2020/05/01 10:00:00 INFO: …`.
    start: new RegExp(String.raw`(?:raft)?(${GO_TIME}) (DEBUG|INFO|WARN|ERROR|PANIC|FATAL): `),
    parse: ([time, level], rest) => stamped(time, parseBareLine(rest), level),
  },
  {
    // PD 2: `2018/05/01 10:00:00.123 raft.go:857: [info] …`. It relays a message of etcd as `wal: [message]`.
    start: new RegExp(String.raw`(${GO_TIME}) ([\w-]+\.go):\d+: \[([a-z]+)\] `),
    parse([time, part = '', level], rest) {
      const message = /^[\w/]+: \[(.*)\]\s*$/.exec(rest)?.[1] ?? rest;
      return stamped(time, { message, fields: NO_FIELDS, part, format: 'pingcap' }, level);
    },
  },
  {
    // Fabric 1.4: `2020-05-01 10:00:00.123 UTC [orderer.consensus.etcdraft] Step -> INFO 02e … channel=a node=1`.
    // Later versions have the counter and the level before the component.
    start: new RegExp(
      String.raw`(${ISO}(?: UTC)?)(?: [A-Z]{2,5}| [+-]\d\d(?:\d\d)?)? (?:[0-9a-f]{3,} ([A-Z]{4}) )?\[([\w.]+)\] \S+ -> (?:([A-Z]{4}) [0-9a-f]{3,} )?`,
    ),
    parse([time, level, part = '', oldLevel], rest) {
      const at = rest.lastIndexOf(' channel=');
      const fields = at < 0 ? NO_FIELDS : parsePairs(rest.slice(at));
      const message = at < 0 ? rest : rest.slice(0, at);
      return stamped(time, { message, fields, part, format: 'fabric' }, level ?? oldLevel);
    },
  },
  {
    // glog, as in Dgraph: `I0501 10:00:00.123456      19 log.go:34] …`.
    start: /\b([IWEF])(\d\d)(\d\d) (\d\d):(\d\d):(\d\d)\.(\d{6}) +\d+ ([\w.-]+):\d+\] /,
    parse([level, month, day, hours, minutes, seconds, us, part = ''], message) {
      const timeOfDayUs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1e6 + Number(us);
      return {
        ...stamped(undefined, { message, fields: NO_FIELDS, part, format: 'glog' }, level),
        yearless: { month: Number(month) - 1, day: Number(day), timeOfDayUs, withinUs: 1 },
      };
    },
  },
  {
    // Go's standard logger, as in older Consul and Nomad, and in rqlite: `[raft] 2018/01/24 19:03:14 [INFO] …`.
    // etcd 3.4 logs a panic of its Raft library in this way, after the prefix `raft`.
    start: new RegExp(String.raw`(?:\[([a-z][\w-]*)\] |\braft)?(${GO_TIME}) (?:\[([A-Z]+)\] +|(?![+-]\d))`),
    parse([prefix = '', time, level], rest) {
      const line = parseBareLine(rest);
      return stamped(time, { ...line, part: line.part || prefix }, level);
    },
  },
  {
    // TiKV and its placement driver: `[2020/05/01 10:00:00.123 +08:00] [INFO] [raft.rs:1] ["…"] [term=7]`.
    start: new RegExp(String.raw`\[(${GO_TIME} [+-]\d\d:\d\d)\] ${BRACKETED_HEAD}`),
    parse: ([time, level, part = ''], rest) => stamped(time, parseBracketedLine(rest, part), level),
  },
  {
    start: UNTIMED_TIKV_START,
    parse: ([level, part = ''], rest) => stamped(undefined, parseBracketedLine(rest, part), level),
  },
  {
    // CockroachDB: `I200501 10:00:00.123456 412 raft/raft.go:1 ⋮ [n1,r7/1:…] 60  …`, in UTC by default.
    start:
      /\b([IWEF])(\d\d)(\d\d)(\d\d) (\d\d:\d\d:\d\d\.\d{6})(?:([+-]\d{4})\d\d)? +(?:\d+ )?(?:\(gostd\) )?\S+:\d+ +(?:⋮ )?/,
    parse: ([level, year, month, day, time, zone = 'Z'], rest) =>
      parseCockroachLine(`20${year}-${month}-${day}T${time}${zone}`, level, rest),
  },
  {
    // raft-rs through slog, tracing or env_logger: `… 10:00:00.123 INFO raft::raft: …, raft_id: 1`. The time may
    // have no year, so it is treated as a wrapper's.
    start: /(?<=\d\d:\d\d:\d\d\S{0,20} {1,2})(INFO|WARN) +(?:[\w:]+[:\]] )?(?=.*, raft_id: \d)/,
    parse: ([level], message) => stamped(undefined, { message, fields: NO_FIELDS, part: '' }, level),
  },
  {
    // logfmt: `time="2020-05-01T10:00:00Z" level=info msg="…"`.
    start: /\b(?=(?:(?:level|lvl)=\w+ )?(?:time|ts|t)="?\d{4}-\d\d-\d\d[T ])/,
    parse(_groups, rest) {
      const fields = parsePairs(rest);
      return parseStructuredLine(fields, 'logfmt');
    },
  },
];

/** Parses a line that consists of named fields, such as a JSON object. Returns undefined without a message. */
export function parseStructuredLine(fields: LogFields, format?: 'logfmt'): StampedLine | undefined {
  const message = fields['@message'] ?? fields['msg'] ?? fields['message'];
  if (typeof message !== 'string') return undefined;
  const part = fields['@module'] ?? fields['logger'];
  // In hclog's lines, a field named `time` is a duration.
  const time =
    '@level' in fields
      ? fields['@timestamp']
      : (fields['@timestamp'] ?? fields['ts'] ?? fields['time'] ?? fields['timestamp'] ?? fields['t']);
  if (isCockroachRecord(fields)) {
    const tags = Object.entries(isRecord(fields['tags']) ? fields['tags'] : {}).map((tag) => tag.join(''));
    return parseCockroachLine(time, fields['severity'] ?? fields['sev'], `[${tags.join(',')}]  ${message}`);
  }
  const { caller, name } = fields;
  const level = fields['level'] ?? fields['@level'] ?? fields['lvl'];
  if (typeof name === 'string' && name.startsWith('orderer.') && 'caller' in fields)
    return stamped(time, { message, fields, part: name, format: 'fabric' }, level);
  if (typeof caller === 'string' && 'message' in fields && typeof time === 'string' && time[4] === '/')
    return stamped(time, { message, fields, part: caller, format: 'pingcap' }, level);
  return stamped(
    time,
    { message, fields, part: typeof part === 'string' ? part : '', ...(format && { format }) },
    level,
  );
}

/** True for a line in one of CockroachDB's JSON formats. The compact formats abbreviate the field names. */
export function isCockroachRecord(fields: LogFields): boolean {
  return (
    ('goroutine' in fields && 'redactable' in fields) || ('g' in fields && 'r' in fields && 'f' in fields)
  );
}

/** Parses a line in none of the formats, which a server or its runtime wrote straight to a wrapper. */
export function parseUnformattedLine(text: string): LogLine {
  if (GO_CRASH.test(text))
    return { message: text, fields: NO_FIELDS, part: '', level: 'fatal', isFatal: true };
  if (EXIT_MESSAGE.test(text))
    return { message: text.replace(/^==> /, ''), fields: NO_FIELDS, part: '', level: 'error' };
  const structured = text.startsWith('level=') ? parseStructuredLine(parsePairs(text), 'logfmt') : undefined;
  if (structured !== undefined) return structured.line;
  const found = LEADING_LEVEL.exec(text);
  if (found === null) return parseBareLine(text);
  return stamped(undefined, parseBareLine(text.slice(found[0].length)), found[1] ?? found[2] ?? found[3])
    .line;
}

/** Parses a line without its timestamp: an optional level and component, the message, and hclog's fields. */
export function parseBareLine(text: string): LogLine {
  const withoutLevel = text.replace(/^\[[A-Z]+\] +/, '');
  const prefix = PART.exec(withoutLevel);
  const part = prefix?.[1] ?? '';
  const rest = withoutLevel.slice(prefix?.[0].length);
  const colon = rest.search(/: +(?=[\w-]+=)/);
  return colon < 0
    ? { message: rest, fields: NO_FIELDS, part }
    : { message: rest.slice(0, colon), fields: parsePairs(rest.slice(colon + 1)), part };
}

/** Returns the JSON object that the text consists of, or undefined if it is truncated or is something else. */
export function parseJsonObject(text: string): LogFields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isRecord(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Removes the quotes around a string, and its escapes in the style of Go, JSON or CSV. */
export function unquote(quoted: string): string {
  return quoted
    .slice(1, -1)
    .replace(/""|\\(?:u([0-9a-f]{4})|(.))/gi, (_escape, code?: string, character: string = '"') =>
      code === undefined ? (ESCAPES[character] ?? character) : String.fromCharCode(parseInt(code, 16)),
    );
}

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r' };

function parsePairs(text: string): LogFields {
  const fields: Record<string, unknown> = {};
  const head = text.slice(0, QUOTED_LENGTH_MAX);
  // This runs for most lines of Consul, and `matchAll` would copy the expression each time.
  for (let found = PAIR.exec(head); found !== null; found = PAIR.exec(head)) {
    const value = found[2] ?? '';
    fields[found[1] ?? ''] = value.startsWith('"')
      ? unquote(value.endsWith('"') ? value : `${value}"`)
      : value;
  }
  return fields;
}

function parseBracketedLine(text: string, part: string): LogLine {
  const plain = (value = ''): string => (value.startsWith('"') ? unquote(value) : value);
  const [first, ...pairs] = text.slice(0, QUOTED_LENGTH_MAX).matchAll(BRACKETED);
  const fields = Object.fromEntries(pairs.map(([, name, value]) => [plain(name), plain(value)]));
  return { message: plain(first?.[1]), fields, part, format: 'pingcap' };
}

/** Removes the redaction markers, and moves the tags to a field. */
function parseCockroachLine(time: unknown, level: unknown, marked: string): StampedLine {
  const text = marked.replace(/[‹›]/g, '');
  const end = text.startsWith('[') ? COCKROACH_TAGS_END.exec(text) : null;
  const line = { fields: { tags: text.slice(1, end?.index ?? 0) }, part: '', format: 'cockroach' } as const;
  const message = end === null ? text : text.slice(end.index + end[0].length);
  if (end?.[1] === undefined) return stamped(time, { ...line, message }, level);
  // Only an error continues with words of its own. Other entries continue with tables, stacks or a client's text.
  const continued = end[1] === '+' && (level === 'E' || level === 'F') ? message : '';
  return { line: { ...line, message: continued, level: parseLevel(level) }, stamp: parseTimestamp(time) };
}

function parseZapColumns(columns: readonly string[]): LogLine {
  const last = columns.at(-1) ?? '';
  const fields = columns.length > 1 && last.startsWith('{') ? parseJsonObject(last) : undefined;
  const message = columns.at(fields === undefined ? -1 : -2) ?? '';
  return { message, fields: fields ?? NO_FIELDS, part: columns.length > 2 ? (columns[0] ?? '') : '' };
}

function stamped(time: unknown, line: LogLine, level?: unknown): StampedLine {
  const isFatal = typeof level === 'string' && FATAL_LEVEL.test(level);
  // Every caller passes a new object, and a copy for each line would be slow.
  (line as { level: LogLine['level'] }).level = parseLevel(level);
  return { line: isFatal ? { ...line, isFatal } : line, stamp: parseTimestamp(time) };
}
