/**
 * Masks the credentials in a line of a server log. The line keeps its syntax, even if it is quoted inside another line.
 * The names and sentences are those that etcd, Consul, Nomad and Vault log.
 */
import { findClosingQuote, findWordEnd, MASK, QUOTE } from './masked-values.ts';
import { isHarmlessVariable, maskVariables } from './mask-variables.ts';
import { isRecord } from './records.ts';

/** Matches the end of a credential's name, as in `initial-cluster-token`, `SecretID` or `Unseal Key 1`. */
const NAME = [
  'token(?:_claims)?',
  'jwt',
  'authorization',
  'credentials?',
  'pass(?:word|wd|phrase)',
  '(?<![a-z])(?:pass|pwd|encrypt)',
  'secret(?:[-_ ]?id)?',
  String.raw`(?:secret|access|api|account|private|ssh|unseal|recovery)[-_ ]?key(?: \d+)?`,
].join('|');
/** Matches a name and what separates it from its value. */
const LABEL = new RegExp(
  [
    String.raw`(?:${NAME})(?:${QUOTE})?(?: {0,20}(?:=|\\u003d)|:)[ \t]*\[?(?:(?:bearer|basic) )?`,
    // A flag whose value is the next argument.
    String.raw`(?<![\w-])--?[\w.-]{0,60}(?:${NAME})(?: +|${QUOTE}, ?)(?!(?:${QUOTE})?-)`,
  ].join('|'),
  'gi',
);
const OPENING_QUOTE = /\\*(?:"+|')/y;
const NAME_QUOTE = /\\*"+(?=[:,] ?\[?$)/;
/** Matches what follows an empty value, or the end of a string whose last word is a name. */
const AFTER_STRING = /^(?:$|[}\]](?:$|[,\s}\]"\\])|, ?\\*"|,\w+$|\s+[\w-]+=|\\+n?")/;
/** Matches what follows a name that only ends a sentence: another field, or the words of an error. */
const NOT_A_VALUE = /^(?:[a-z_-]{1,30}=|(?:[A-Z]?[a-z]{1,18}|[A-Z]{2,4})[:,]? \S)/;
const PORT = /^\d{1,5}(?![\w.])/;

/**
 * Matches the credentials that their form or their sentence reveals. The first group is kept. A stored trace has `‹n›`
 * for the digits in a grouped message.
 */
const FORMS: readonly RegExp[] = [
  // The user part of a URL. A password may contain a slash or a comma, but these also follow a port.
  /(:\\*\/\\*\/)(?:[^\s/"\\,]{1,500}|[^\s/"\\,:@[]{0,100}:(?!\d+\\*[/,])(?:(?!:\/\/)[^\s"\\]){1,400})(?=@)/g,
  /()(?<![^\s"'=(])[\w.-]{1,100}:(?!\/\/)[^\s"\\]{1,400}(?=@tcp\()/g,
  /(--[\w-]{0,30}user[= ][\w.-]{1,100}:)[^\s"\\]+/g,
  /(\b[Tt]oken (?:is )?\(?|\b[Bb]earer )(?![\w-]+=)(?=[^\s"\\]{0,200}[\d‹])[^\s"\\()]{8,}/g,
  /(discovery\.etcd\.io\\*\/)\w+/g,
  // A JSON Web Token, a token of Vault, and a token of k3s.
  /()(?<![\w-])(?:eyJ[\w‹›-]{8,}\.[\w‹›.-]{8,}|hv[sbr]\.[\w‹›.-]{20,}|[sr]\.[A-Za-z\d]{24}(?![\w(])|K10[\da-f]{64}::[^\s"\\]+)/g,
  /(-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)[^"]*?(?=-----END|\\*"|$)/g,
];
/** Most lines match none of the expressions, and one search shows that. */
const HINT =
  /token|jwt|authoriz|credential|pass|pwd|encrypt|secret|[a-z][-_ ]?key|bearer|[^"]@|user[= ]|discovery|eyJ|[sbr]\.\w{20}|hv[sbr]\.|::/i;
const CREDENTIAL_NAME = new RegExp(`(?:${NAME})$`, 'i');

export function maskCredentials(line: string): string {
  const text = maskVariables(line);
  if (!HINT.test(text)) return text;
  return FORMS.reduce((masked, form) => masked.replace(form, `$1${MASK}`), maskNamedValues(text));
}

/**
 * Masks every string in parsed JSON.
 *
 * @param found Receives each value that only the name of its field reveals.
 */
export function maskCredentialsIn<T>(value: T, found?: (credential: string) => void): T {
  if (typeof value === 'string') return maskCredentials(value) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => maskCredentialsIn(item, found)) as T;
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      const isSecret =
        name === 'variable-value'
          ? !isHarmlessVariable(String(value['variable-name']))
          : CREDENTIAL_NAME.test(name);
      if (typeof field !== 'string' || field === '' || !isSecret)
        return [name, maskCredentialsIn(field, found)];
      found?.(field);
      return [name, MASK];
    }),
  ) as T;
}

export function maskText(text: string, credential: string): string {
  return text.replaceAll(credential, MASK);
}

function maskNamedValues(text: string): string {
  let masked = '';
  let copied = 0;
  LABEL.lastIndex = 0;
  for (let label = LABEL.exec(text); label !== null; label = LABEL.exec(text)) {
    const [from, to] =
      findQuotedValue(text, LABEL.lastIndex, label[0]) ?? findBareValue(text, LABEL.lastIndex, label[0]);
    if (to <= from) continue;
    masked += text.slice(copied, from) + MASK;
    copied = LABEL.lastIndex = to;
  }
  return masked + text.slice(copied);
}

type Range = readonly [from: number, to: number];

function findQuotedValue(text: string, at: number, label: string): Range | undefined {
  // In JSON, a value has the same quotes as its name. Otherwise `""` may be an empty value, or one quote in CSV.
  const ofName = NAME_QUOTE.exec(label);
  OPENING_QUOTE.lastIndex = at;
  const [opening] = ofName ?? OPENING_QUOTE.exec(text) ?? [];
  if (opening === undefined || !text.startsWith(opening, at)) return undefined;
  const from = at + opening.length;
  if (ofName === null && AFTER_STRING.test(text.slice(from, from + 40))) return [from, from];
  return [from, findClosingQuote(text, from, opening)];
}

function findBareValue(text: string, from: number, label: string): Range {
  const start = text.slice(from, from + 40);
  // A JSON value without quotes is not a text.
  if (/": *\[?$/.test(label) || (label.endsWith(':') && PORT.test(start))) return [from, from];
  if (/[:=]\s+$/.test(label) && NOT_A_VALUE.test(start)) return [from, from];
  let to = findWordEnd(text, from);
  while (to > from && '])}>,;›'.includes(text.charAt(to - 1))) to--;
  return [from, to];
}
