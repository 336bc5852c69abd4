/** Builds the log entries of outside requests, whose keys and values are arbitrary bytes. */
import { isUtf8 } from 'node:buffer';
import {
  decodeCommand,
  encodeOutsideEntry,
  isCommandDecodeFailure,
  KEY_LENGTH_MAX,
} from '../../consensus/kv/command.ts';
import type { LogIndex, OperationId } from '../../consensus/replica.ts';
import type { KeyRange, OutsideRequest } from '../../trace/model/outside-request.ts';
import type { EntryContents } from './observed-message.ts';

const SHOWN_CHARACTERS_MAX = 40;
const SHOWN_OPERATIONS_MAX = 3;
/** Longer than any key of the lab in UTF-8, so a bound that is cut here still contains the same keys. */
const BOUND_BYTES_MAX = 3 * KEY_LENGTH_MAX + 1;
const OPERATION_ID = /^[\w-]{1,40}\/\d{1,16}$/;

export function createOutsideEntry(index: LogIndex, outside: OutsideRequest): EntryContents {
  return { id: `outside/${index}`, data: encodeOutsideEntry(outside), outside };
}

/** True if a client of the lab could have sent this command with this id. The checks verify that one did. */
export function isPlausibleOperation(id: OperationId, data: string): boolean {
  return OPERATION_ID.test(id) && !isCommandDecodeFailure(decodeCommand(data));
}

/** Combines the operations of a transaction. The log does not show which of them take effect. */
export function combineOperations(operations: readonly OutsideRequest[]): OutsideRequest {
  const shown = operations
    .slice(0, SHOWN_OPERATIONS_MAX)
    .map(({ name, detail }) => `${name} ${detail ?? ''}`);
  if (operations.length > shown.length) shown.push(`${operations.length - shown.length} more`);
  return {
    name: 'txn',
    ...(shown.length > 0 && { detail: shown.join('; ') }),
    keys: [...new Set(operations.flatMap(({ keys = [] }) => keys))],
    ranges: operations.flatMap(({ ranges = [] }) => ranges),
    ...(operations.some(({ anyKey }) => anyKey) && { anyKey: true }),
  };
}

/** Returns the key as a list of one, or an empty list if the lab's clients cannot use it. */
export function toLabKeys(key: Buffer): string[] {
  const text = key.toString('utf8', 0, BOUND_BYTES_MAX);
  return text.length <= KEY_LENGTH_MAX && isUtf8(key) ? [text] : [];
}

export function toKeyRange(from: Buffer, to: Buffer | undefined): KeyRange {
  const toHex = (bound: Buffer): string => bound.toString('hex', 0, BOUND_BYTES_MAX);
  return { from: toHex(from), ...(to && { to: toHex(to) }) };
}

/** Formats a key or value as one short, printable word. It is quoted unless it is plain. */
export function formatBytes(bytes: Buffer): string {
  const isText = isUtf8(bytes);
  const characters = [...bytes.toString(isText ? 'utf8' : 'latin1', 0, 4 * (SHOWN_CHARACTERS_MAX + 1))];
  const text = characters
    .slice(0, SHOWN_CHARACTERS_MAX)
    .join('')
    .replace(/["\\]/g, '\\$&')
    .replace(isText ? /(?! )[\p{C}\p{Z}]/gu : /[^ -~]/g, (character) => {
      const code = (character.codePointAt(0) ?? 0).toString(16);
      return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u{${code}}`;
    });
  const shown = characters.length > SHOWN_CHARACTERS_MAX ? `${text}…` : text;
  return /^[^ \\]+$/.test(shown) ? shown : `"${shown}"`;
}
