/** Decodes the requests that clients other than the lab's put into Consul's log. */
import type { OutsideRequest } from '../../trace/model/outside-request.ts';
import type { PackedMap } from '../hashicorp/message-pack.ts';
import { combineOperations, formatBytes, toLabKeys } from '../observer/outside-entry.ts';
import { fromStoredKey, fromStoredPrefix } from './stored-keys.ts';

/** The names of the verbs that change one key. */
const WRITE_NAMES: ReadonlyMap<string, string> = new Map([
  ['set', 'put'],
  ['cas', 'cas'],
  ['lock', 'lock'],
  ['unlock', 'unlock'],
  ['delete', 'delete'],
  ['delete-cas', 'delete'],
]);
const READ_VERB = /^(?:get|check)\b/;

/** Decodes a write to the key-value store. `entry` is its `DirEnt`. */
export function readKeyRequest(verb: string, entry: PackedMap): OutsideRequest {
  const [stored, shown] = [entry.text('Key'), formatBytes(entry.bytes('Key'))];
  if (verb === 'delete-tree')
    return { name: 'recursive delete', detail: shown, ranges: fromStoredPrefix(stored) };
  const name = WRITE_NAMES.get(verb);
  if (name === undefined) return { name: 'unknown operation', detail: shown, anyKey: true };
  const key = fromStoredKey(stored);
  const value = name === 'delete' ? '' : ` ${formatBytes(entry.bytes('Value'))}`;
  const session = entry.text('Session') === '' ? '' : ` with session ${formatBytes(entry.bytes('Session'))}`;
  return { name, detail: shown + value + session, keys: key ? toLabKeys(key) : [] };
}

/** The end of a session lists no keys, because an earlier outside lock has attached each of them to the session. */
export function readSessionRequest(request: PackedMap): OutsideRequest {
  return {
    name: request.text('Op') === 'create' ? 'session create' : 'session destroy or expiry',
    detail: formatBytes(request.map('Session').bytes('ID')),
  };
}

/** @param operations The `KV` field of each operation, which is empty for an operation on the catalog. */
export function readTransaction(operations: readonly PackedMap[]): OutsideRequest {
  return combineOperations(
    operations
      .filter((operation) => operation.size > 0 && !READ_VERB.test(operation.text('Verb')))
      .map((operation) => readKeyRequest(operation.text('Verb'), operation.map('DirEnt'))),
  );
}
