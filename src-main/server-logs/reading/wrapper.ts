/** Extracts what a wrapper says about a line: when it was logged, and by which host and program. */
import type { LogFields } from '../lines/log-line.ts';
import { isRecord } from '../../text/records.ts';
import { findWrapperTimestamp, parseTimestamp, type WrapperTimestamp } from '../lines/timestamps.ts';

export interface Wrapper {
  readonly stamp: WrapperTimestamp | undefined;
  /** The host or pod, if the wrapper names one. */
  readonly host: string | undefined;
  /** The words that identify the line's origin. Lines with the same origin come from the same program. */
  readonly origin: string;
  /** True if the wrapper has a syslog tag with a process id. */
  readonly hasProcess?: boolean | undefined;
}

export const NO_WRAPPER: Wrapper = { stamp: undefined, host: undefined, origin: '' };

/** Matches the words that vary between the lines of one program: numbers, ids, times, levels and streams. */
const VARYING =
  /^(?:[^a-z]*|[\d.:+-]+T[\d.:+-]*Z?|(?=.*\d)[0-9a-f-]{8,}|[a-z]*\d{6,}|std(?:out|err)|[FP]|[AP]M|UTC|trace|debug|info|notice|warn(?:ing)?|err(?:or)?|crit|fatal|(?:daemon|user|local\d)\.\w+)$/i;
const IP_ADDRESS = /^\d+(?:\.\d+){3}$/;
/** Matches a syslog tag with a process id, such as `etcd[812]:`. */
const TAG = /(\S+)\[\d+\]:/;
/** Matches the name and the process id of that tag in a whole line. */
export const PROCESS_TAG = /^(?:[^\s{]+ +){1,6}?([\w.-]+)\[(\d+)\]: /;
/**
 * Matches the syslog header between the timestamp and the message, in the RFC 5424 or the classic form, or the
 * bracket that closes the timestamp.
 */
const SYSLOG_HEADER =
  /^(?: \S+ \S*[^\s:] \S+ \S+ (?:-|(?:\[[^\]]*\])+) |(?: \S*[^\s:]){0,2} \S+:(?: |$)| std(?:out|err) [FP] |\]:? |)/;
/** A level and a logger, as in `ERROR db:`, look like the host and the tag of syslog. */
const LEVEL_WORD = /^ (?:DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL) /;

const TIME_KEYS = ['__REALTIME_TIMESTAMP', '@timestamp', 'timestamp', 'time', '_time', 'ts', 'date', 'Time'];
const POD_KEY = /^pod_?(?:name)?$/i;
const HOST_KEY = /^[_@]?(?:host_?(?:name)?|node_?name|log_?stream(?:_?name)?|computer|instance(?:_?id)?)$/i;
const PROGRAM_KEY =
  /^(?:container_?(?:name)?|syslog_identifier|app_?name|ident|program|unit|filename|source|component|service|(?:service|process)_name)$/i;
const LABEL_GROUP_KEY = /^(?:labels|kubernetes|resource|host|pod|container|stream|fields|attributes)$/;
const KEY_LENGTH_MAX = 100;
const MEMO_TEXTS_MAX = 200;
const MEMO_LENGTH_MAX = 300;

/** Parses the text that precedes a server's own line. */
export function parseTextWrapper(prefix: string): Wrapper {
  const found = findWrapperTimestamp(prefix);
  const rest = found === undefined ? prefix : `${prefix.slice(0, found.start)} ${prefix.slice(found.end)}`;
  const { host, origin, hasProcess } = parseOrigin(rest);
  return { stamp: found?.stamp, host, origin, hasProcess };
}

/** Parses a wrapper's text without its timestamp, which is the same for most lines of a program. */
const parseOrigin = memoize((rest): Omit<Wrapper, 'stamp'> => {
  const words = rest
    .replace(/\w+=/g, ' ')
    .split(/[\s[\]{}<>()|,;="/]+/)
    .map((word) => word.replace(/:$/, ''))
    .filter((word) => IP_ADDRESS.test(word) || !VARYING.test(word));
  const program = TAG.exec(rest)?.[1];
  const host = words.find((word) => word !== 'pod' && program?.split('/').includes(word) !== true);
  return { host, origin: words.join(' '), hasProcess: program !== undefined };
});

/**
 * Splits a line in which only the wrapper has a timestamp, as when a server logs straight to syslog. Returns
 * the wrapper's text and the message, or undefined if there is no timestamp.
 */
export function splitAtWrapperEnd(text: string): readonly [prefix: string, message: string] | undefined {
  const found = findWrapperTimestamp(text.slice(0, 200));
  if (found === undefined) return undefined;
  const rest = text.slice(found.end);
  const end = found.end + (LEVEL_WORD.test(rest) ? 0 : (SYSLOG_HEADER.exec(rest)?.[0].length ?? 0));
  return [text.slice(0, end), text.slice(end).trimStart()];
}

/**
 * Parses the fields that surround a server's line in JSON, CSV or logfmt.
 *
 * @param isMerged True if the fields are mixed with the server's own. Only the host is then used.
 */
export function parseFieldWrapper(fields: LogFields, isMerged = false): Wrapper {
  const hosts: string[] = [];
  const programs: string[] = [];
  collectLabels(fields, hosts, programs, isMerged);
  if (isMerged && hosts.length + programs.length === 0) return NO_WRAPPER;
  let stamp: WrapperTimestamp | undefined;
  if (!isMerged) for (const key of TIME_KEYS) stamp ??= parseTimestamp(fields[key]);
  return { stamp, host: hosts[0], origin: [...hosts, ...programs].join(' ') };
}

/** Combines two wrappers. The inner one is closer to the server, so its timestamp wins unless it is vaguer. */
export function combineWrappers(outer: Wrapper, inner: Wrapper): Wrapper {
  if (outer === NO_WRAPPER) return inner;
  return {
    stamp: rankTimestamp(inner.stamp) >= rankTimestamp(outer.stamp) ? inner.stamp : outer.stamp,
    host: inner.host ?? outer.host,
    origin: `${outer.origin} ${inner.origin}`.trim(),
  };
}

function rankTimestamp(stamp: WrapperTimestamp | undefined): number {
  if (stamp === undefined) return 0;
  if (!('localUs' in stamp)) return 1;
  return stamp.offsetUs === undefined ? 2 : 3;
}

const classifyKey = memoize((key): 'pod' | 'host' | 'program' | 'other' => {
  // Exports flatten nested fields into names such as `kubernetes.pod_name` or `kubernetes.pod.name.keyword`.
  const name =
    /[^.]*(?:\.name)?(?=(?:\.keyword)?$)/.exec(key.slice(-KEY_LENGTH_MAX))?.[0].replace('.', '_') ?? '';
  if (POD_KEY.test(name)) return 'pod';
  if (HOST_KEY.test(name)) return 'host';
  return PROGRAM_KEY.test(name) ? 'program' : 'other';
});

/** Remembers the results for the short texts that occurred recently. */
function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const known = new Map<string, Result>();
  return (text) => {
    if (text.length > MEMO_LENGTH_MAX) return compute(text);
    let result = known.get(text);
    if (result === undefined) {
      if (known.size >= MEMO_TEXTS_MAX) known.clear();
      known.set(text, (result = compute(text)));
    }
    return result;
  };
}

function collectLabels(
  fields: LogFields,
  hosts: string[],
  programs: string[],
  isMerged: boolean,
  depth = 0,
  group = '',
): void {
  for (const key in fields) {
    const value = fields[key];
    if (typeof value === 'string' && value !== '') {
      const label = classifyKey(key === 'name' ? `${group}.name` : key);
      if (label === 'pod') hosts.unshift(value);
      else if (label === 'host') hosts.push(value);
      else if (label === 'program' && !isMerged) programs.push(value);
    } else if (isRecord(value) && depth < 2 && LABEL_GROUP_KEY.test(key)) {
      collectLabels(value, hosts, programs, false, depth + 1, key);
    }
  }
}
