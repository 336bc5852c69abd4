/**
 * Masks the values of the environment variables that a log line echoes. A name does not show whether its value is
 * secret, and the lab needs none of the values, so only those of known flags are kept.
 */
import { findClosingQuote, findWordEnd, MASK, QUOTE } from './masked-values.ts';

/** The flags of etcd that hold a number, a switch, a path or an address. The other systems echo no flags of their own. */
const HARMLESS = new RegExp(
  `^ETCD_(?:${[
    'NAME|(?:DATA|WAL)_DIR|CONFIG_FILE|UNSUPPORTED_ARCH|FORCE_NEW_CLUSTER|STRICT_RECONFIG_CHECK',
    'HEARTBEAT_INTERVAL|ELECTION_TIMEOUT|INITIAL_ELECTION_TICK_ADVANCE|PRE_VOTE',
    'SNAPSHOT_COUNT|MAX_(?:SNAPSHOTS|WALS|TXN_OPS|REQUEST_BYTES)|QUOTA_BACKEND_BYTES|AUTO_COMPACTION_(?:MODE|RETENTION)',
    'LISTEN_(?:PEER|CLIENT|METRICS)_URLS|INITIAL_ADVERTISE_PEER_URLS|ADVERTISE_CLIENT_URLS|INITIAL_CLUSTER(?:_STATE)?',
    '(?:PEER_)?(?:(?:CERT|KEY|TRUSTED_CA)_FILE|CLIENT_CERT_AUTH|AUTO_TLS)',
    'LOGGER|LOG_(?:LEVEL|OUTPUTS?|FORMAT)|DEBUG|METRICS|ENABLE_(?:PPROF|V2)',
  ].join('|')})$`,
);

/** Matches a variable whose value has no quotes and may have spaces, so that only the end of the line ends it. */
const ECHOED = [
  // The sentences of etcd and systemd, and the commands that a shell traces.
  String.raw`(?:nvironment(?: variable| assignment(?:, ignoring)?):? '?|\b(?:export|declare -x) )(?<echoed>[^\s="\\]{1,200})=`,
  // The output of `env`, or an item of a list. `MESSAGE` is the line itself in an export of the journal.
  String.raw`(?:^\s{0,20}|")(?!MESSAGE=)(?<listed>[A-Z][A-Z\d]{2,99}|[A-Z][A-Z\d]{0,99}_[\w.-]{0,99})=`,
  String.raw`(?<![\w-])(?<own>ETCD\w{1,200})=`,
].join('|');
const VARIABLE = new RegExp(
  [
    ECHOED,
    String.raw`(?<![\w-])(?<inline>[A-Z][A-Z\d]{0,99}_\w{0,99})=`,
    // etcd logs a variable that it uses in two fields.
    String.raw`(?:variable-name\W{1,40}(?<named>\w{1,200})\W{1,40})?variable-value(?<quote>${QUOTE})?(?:: ?|=)`,
  ].join('|'),
  'g',
);
/** Most lines have no variable, and one search shows that. */
const HINT = /[A-Z\d]_|[A-Z][A-Z\d]{2}=|nvironment|export |declare -x|variable-value/;
const OPENING_QUOTE = /\\*(?:"{1,2}|')/y;
/** Matches a line whose first quote opens a cell. In a cell, a quote is doubled, and a backslash escapes nothing. */
const CSV_START = /^(?:[^"{[]*[,;\t])?"(?![\w@-]+": )/;
const CSV_CELL = /[^"]*(?:""[^"]*){0,1000}/y;
const TIME = /\d\d:\d\d:\d\d/;
/** The labels of a wrapper, and the quotes that hold the line, are within this many characters of its start. */
const PREFIX_LENGTH_MAX = 2_000;

export function isHarmlessVariable(name: string): boolean {
  return HARMLESS.test(name);
}

/** True if the line has a masked variable in etcd's text format, which writes the line breaks of a value as they are. */
export function hasOpenVariable(masked: string): boolean {
  return masked.includes(MASK) && /environment variable [^\s=]+=\*\*\*/.test(masked);
}

export function maskVariables(text: string): string {
  if (!HINT.test(text)) return text;
  const timeAt = text.slice(0, PREFIX_LENGTH_MAX).search(TIME);
  let masked = '';
  let copied = 0;
  VARIABLE.lastIndex = 0;
  for (let found = VARIABLE.exec(text); found !== null; found = VARIABLE.exec(text)) {
    const { echoed, listed, own, inline, named, quote } = found.groups ?? {};
    if (isHarmlessVariable(echoed ?? listed ?? own ?? named ?? '')) continue;
    // A name before the timestamp is a wrapper's label, which may identify the host.
    if (found.index < timeAt && (inline !== undefined || (listed !== undefined && !found[0].startsWith('"'))))
      continue;
    const name = echoed ?? listed ?? own;
    const at = VARIABLE.lastIndex;
    const [from, to] =
      name === undefined ? findValue(text, at, quote) : [at, findLineEnd(text, at - name.length - 1, at)];
    if (to <= from) continue;
    masked += text.slice(copied, from) + MASK;
    copied = VARIABLE.lastIndex = to;
  }
  return masked + text.slice(copied);
}

/**
 * Returns the range of a value that is quoted, or else is one word.
 *
 * @param nameQuote In JSON, the quote of the name, which is also that of the value.
 */
function findValue(
  text: string,
  at: number,
  nameQuote: string | undefined,
): readonly [from: number, to: number] {
  if (nameQuote !== undefined && text.startsWith(nameQuote, at))
    return [at + nameQuote.length, findClosingQuote(text, at + nameQuote.length, nameQuote)];
  OPENING_QUOTE.lastIndex = at;
  const [opening] = OPENING_QUOTE.exec(text) ?? [];
  if (opening === undefined) return [at, findWordEnd(text, at)];
  // The value is empty, or the quote closes the string that holds the line.
  if (/^(?:$|[}\]]|, ?\\*"|\s+[\w-]+=)/.test(text.slice(at + opening.length, at + 60))) return [at, at];
  return [at + opening.length, findClosingQuote(text, at + opening.length, opening)];
}

/** Returns the end of the innermost quoted string that holds the variable, or else the end of the text. */
function findLineEnd(text: string, nameAt: number, valueAt: number): number {
  const prefix = text.slice(0, Math.min(nameAt, PREFIX_LENGTH_MAX));
  const opening =
    /(?:\\{0,15}"{1,2})$/.exec(text.slice(Math.max(0, nameAt - 17), nameAt))?.[0] ?? findOpenQuote(prefix);
  if (opening === undefined) return text.length;
  if (opening === '"' && CSV_START.test(prefix)) {
    CSV_CELL.lastIndex = valueAt;
    return valueAt + (CSV_CELL.exec(text)?.[0].length ?? 0);
  }
  const end = findClosingQuote(text, valueAt, opening);
  // A container runtime keeps the line break in the string.
  return end - (/\\{1,16}n$/.exec(text.slice(Math.max(valueAt, end - 17), end))?.[0].length ?? 0);
}

/** Returns the most deeply escaped quote that occurs an odd number of times. */
function findOpenQuote(prefix: string): string | undefined {
  const open = new Set<string>();
  for (const [quote] of prefix.matchAll(/\\{0,15}"/g)) if (!open.delete(quote)) open.add(quote);
  return [...open].toSorted((a, b) => a.length - b.length).at(-1);
}
