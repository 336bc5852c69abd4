/** Converts between the lab's key-value commands and Nomad's variables (`/v1/var`). */
import { createHash } from 'node:crypto';
import type { KeyValueCommand } from '../../consensus/kv/command.ts';
import type { LogIndex, OperationId } from '../../consensus/replica.ts';
import type { OutsideRequest } from '../../trace/model/outside-request.ts';
import { openCommand } from '../hashicorp/log-entry.ts';
import type { PackedMap } from '../hashicorp/message-pack.ts';
import { createInternalEntry, type EntryContents } from '../observer/observed-message.ts';
import { createOutsideEntry, formatBytes, isPlausibleOperation } from '../observer/outside-entry.ts';

/** The keys that are valid paths. Nomad allows few characters, and reserves the path `nomad`. */
const PLAIN_KEY = /^(?!nomad$)[\w-]{1,128}$/;
/** An operation's id, followed by its command. */
const LABEL = /^(\S+) (\{"op":.*\})$/s;
const HASHED_KEY = /^~[\da-f]{64}$/;
/** No variable was written at this index. */
export const UNREACHED_INDEX = Number.MAX_SAFE_INTEGER;
const TYPE_VARIABLE = 50;
const OPERATION_NAMES: ReadonlyMap<string, string> = new Map([
  ['set', 'put'],
  ['cas', 'cas'],
  ['delete', 'delete'],
  ['delete-cas', 'delete'],
  ['lock-acquire', 'lock'],
  ['lock-release', 'unlock'],
]);
/** The types of command that Nomad uses by itself. */
const COMMAND_NAMES: Readonly<Record<number, string>> = {
  24: 'autopilot configuration',
  30: 'scheduler configuration',
  32: 'cluster metadata',
  62: 'encryption key',
};

/** Returns the URL path of a key's variable. A key that is not a valid path is stored under its hash. */
export function toVariablePath(key: string): string {
  return `/v1/var/${PLAIN_KEY.test(key) ? key : `~${createHash('sha256').update(key).digest('hex')}`}`;
}

/**
 * Returns the query parameter that names an operation in its log entry. Nomad encrypts a variable before it
 * proposes the write, but copies the idempotency token into the entry. The token has no effect on variables.
 */
export function encodeLabel(id: OperationId, command: KeyValueCommand): string {
  return `idempotency_token=${encodeURIComponent(`${id} ${JSON.stringify(command)}`)}`;
}

/** Decodes the command in a log entry. */
export function readCommand(bytes: Buffer, index: LogIndex): EntryContents {
  const { type, reader } = openCommand(bytes);
  if (type !== TYPE_VARIABLE) return createInternalEntry(index, COMMAND_NAMES[type] ?? 'other request');
  const request = reader.readMap();
  return readLabel(request) ?? createOutsideEntry(index, readOutsideRequest(request));
}

/** Returns the operation that a request names, unless the request does something else. */
function readLabel(request: PackedMap): EntryContents | undefined {
  const [, id = '', data = ''] = LABEL.exec(request.text('IdempotencyToken')) ?? [];
  if (!isPlausibleOperation(id, data)) return undefined;
  const { op, key } = JSON.parse(data) as KeyValueCommand;
  const variable = request.map('Var');
  const name = OPERATION_NAMES.get(request.text('Op'));
  const isRead = name === 'cas' && variable.number('ModifyIndex') === UNREACHED_INDEX;
  const isAsLabelled =
    op === (isRead ? 'get' : name) && toVariablePath(key) === `/v1/var/${variable.text('Path')}`;
  return isAsLabelled ? { id, data } : undefined;
}

/** The variable's items are encrypted, so only its path is shown. */
function readOutsideRequest(request: PackedMap): OutsideRequest {
  const variable = request.map('Var');
  const [path, namespace] = [variable.text('Path'), variable.text('Namespace')];
  const name = OPERATION_NAMES.get(request.text('Op')) ?? 'variable request';
  const detail = formatBytes(variable.bytes('Path'));
  if (namespace !== '' && namespace !== 'default')
    return { name, detail: `${detail} in namespace ${formatBytes(variable.bytes('Namespace'))}` };
  if (path === '' || HASHED_KEY.test(path)) return { name, detail, anyKey: true };
  return { name, detail, keys: PLAIN_KEY.test(path) ? [path] : [] };
}
