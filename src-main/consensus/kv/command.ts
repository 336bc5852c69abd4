/** The commands of the replicated key-value store, and their text encoding in a log entry's `data`. */

export type KeyValueCommand =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'delete'; readonly key: string }
  /**
   * Compare-and-set: writes `value` if the key's value is `expected`. Without `expected`, it writes only if
   * the key does not exist.
   */
  | { readonly op: 'cas'; readonly key: string; readonly value: string; readonly expected?: string };

export type WriteCommand = Exclude<KeyValueCommand, { op: 'get' }>;

/** The error for text that is not a valid command. */
interface CommandDecodeFailure {
  readonly error: string;
}

/** The maximum key length in characters. */
export const KEY_LENGTH_MAX = 256;
/** The maximum value length in characters. */
export const VALUE_LENGTH_MAX = 64 * 1024;

const DESCRIBED_LENGTH_MAX = 40;
/**
 * Matches a put whose key and value are printable ASCII without escapes. This fast path avoids parsing JSON
 * and copying the value.
 */
const PLAIN_PUT = /^\{"op":"put","key":"([ !#-[\]-~]*)","value":"([ !#-[\]-~]*)"\}$/;
const INTERNAL_ENTRY = /^\{"op":"internal","name":"([^"]*)"\}$/;

/**
 * Encodes a command for a log entry.
 *
 * @throws RangeError if the key or value is missing or too long. Such a command must not enter the log.
 */
export function encodeCommand(command: KeyValueCommand): string {
  const checked = readCommand(command);
  if (isCommandDecodeFailure(checked)) throw new RangeError(checked.error);
  return JSON.stringify(checked);
}

/** Decodes a command. It never throws, because every replica must handle any log entry in the same way. */
export function decodeCommand(text: string): KeyValueCommand | CommandDecodeFailure {
  const put = PLAIN_PUT.exec(text);
  if (put !== null) return readCommand({ op: 'put', key: put[1], value: put[2] });
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return { error: `not JSON: ${shortened(text)}` };
  }
  if (typeof parsed !== 'object' || parsed === null) return { error: `not a command: ${shortened(text)}` };
  return readCommand(parsed as Fields);
}

export function isCommandDecodeFailure(
  command: KeyValueCommand | CommandDecodeFailure,
): command is CommandDecodeFailure {
  return 'error' in command;
}

/** Encodes an entry that another system, such as etcd, wrote for its own purposes. It changes no key. */
export function encodeInternalEntry(name: string): string {
  return JSON.stringify({ op: 'internal', name });
}

/** Returns the name in the text of {@link encodeInternalEntry}, or undefined for any other text. */
export function readInternalEntryName(text: string): string | undefined {
  return INTERNAL_ENTRY.exec(text)?.[1];
}

/** A log entry of a real system that a client other than the lab's caused. `detail` contains the client's text. */
interface OutsideEntry {
  readonly name: string;
  readonly detail?: string | undefined;
}

export function encodeOutsideEntry({ name, detail }: OutsideEntry): string {
  return JSON.stringify({ op: 'outside', name, detail });
}

/** Reverses {@link encodeOutsideEntry}. Returns undefined for any other text. */
export function readOutsideEntry(data: string): OutsideEntry | undefined {
  const { name, detail } = readFields(data, 'outside');
  return typeof name === 'string' ? { name, ...(typeof detail === 'string' && { detail }) } : undefined;
}

/** A log entry of a user's program. `text` is its JSON with sorted keys, and `name` is shown to users. */
interface ProgramEntry {
  readonly name: string;
  readonly text: string;
}

export function encodeProgramEntry({ name, text }: ProgramEntry): string {
  return JSON.stringify({ op: 'program', text, ...(name !== text && { name }) });
}

/** Reverses {@link encodeProgramEntry}. Returns undefined for any other text. */
export function readProgramEntry(data: string): ProgramEntry | undefined {
  const { text, name = text } = readFields(data, 'program');
  return typeof text === 'string' && typeof name === 'string' ? { name, text } : undefined;
}

/** Returns the fields of an entry of this type, or no fields for any other text. */
function readFields(data: string, op: string): Fields {
  try {
    return data.startsWith(`{"op":"${op}",`) ? (JSON.parse(data) as Fields) : {};
  } catch {
    return {};
  }
}

/**
 * Describes a command in one line, such as `put lamp on`. Empty text is a no-op entry created by the
 * protocol.
 */
export function describeCommand(text: string): string {
  if (text === '') return 'no-op';
  const outside = readOutsideEntry(text);
  if (outside !== undefined) return `outside ${outside.name} ${outside.detail ?? ''}`.trimEnd();
  const internal = readInternalEntryName(text) ?? readProgramEntry(text)?.name;
  if (internal !== undefined) return shortened(internal);
  const command = decodeCommand(text);
  if (isCommandDecodeFailure(command)) return `unreadable command (${command.error})`;
  switch (command.op) {
    case 'put':
      return `put ${command.key} ${shortened(command.value)}`;
    case 'cas':
      return `cas ${command.key} ${command.expected === undefined ? '(absent)' : shortened(command.expected)} → ${shortened(command.value)}`;
    default:
      return `${command.op} ${command.key}`;
  }
}

type Fields = { readonly [field: string]: unknown };

function readCommand({ op, key, value, expected }: Fields): KeyValueCommand | CommandDecodeFailure {
  if (op !== 'put' && op !== 'get' && op !== 'delete' && op !== 'cas') {
    return { error: `unknown op ${shortened(String(op))}: it must be put, get, delete or cas` };
  }
  if (typeof key !== 'string' || key === '') return { error: `${op} needs a key` };
  if (key.length > KEY_LENGTH_MAX)
    return { error: `${op} has a key of ${key.length} characters; at most ${KEY_LENGTH_MAX} are allowed` };
  if (op === 'get' || op === 'delete') return { op, key };
  if (typeof value !== 'string') return { error: `${op} ${key} needs a value` };
  if (value.length > VALUE_LENGTH_MAX) {
    return {
      error: `${op} ${key} has a value of ${value.length} characters; at most ${VALUE_LENGTH_MAX} are allowed`,
    };
  }
  if (op === 'put') return { op, key, value };
  if (expected === undefined) return { op, key, value };
  if (typeof expected !== 'string') return { error: `cas ${key} expects something that is no text` };
  return { op, key, value, expected };
}

function shortened(text: string): string {
  return text.length <= DESCRIBED_LENGTH_MAX ? text : `${text.slice(0, DESCRIBED_LENGTH_MAX - 1)}…`;
}
