/** Converts between the lab's key-value commands and Consul's transactions (`/v1/txn`). */
import type { WriteCommand } from '../../consensus/kv/command.ts';
import type { LogIndex, OperationId } from '../../consensus/replica.ts';
import { openCommand } from '../hashicorp/log-entry.ts';
import type { PackedMap } from '../hashicorp/message-pack.ts';
import { createInternalEntry, type EntryContents } from '../observer/observed-message.ts';
import { createOutsideEntry, isPlausibleOperation } from '../observer/outside-entry.ts';
import { readKeyRequest, readSessionRequest, readTransaction } from './outside-requests.ts';
import { fromStoredKey, toStoredKey } from './stored-keys.ts';

const VERBS = { put: 'set', delete: 'delete', cas: 'cas' } as const;
/**
 * A prefix that names the operation and, for a compare-and-set, the expected value. The transaction lists the
 * keys under it, which has no effect and always succeeds.
 */
const MARKER = /^operation\/([^=]+)(?:=(.*))?$/;
const TYPE = { key: 2, session: 3, transaction: 8 } as const;
/** The types of command that Consul uses by itself. */
const COMMAND_NAMES: Readonly<Record<number, string>> = {
  0: 'catalog registration',
  1: 'catalog deregistration',
  5: 'tombstone cleanup',
  6: 'network coordinates',
  9: 'autopilot configuration',
};

/** @param modifyIndex For a compare-and-set, the index at which the key was last written, or 0 if it is absent. */
export function encodeTransaction(id: OperationId, command: WriteCommand, modifyIndex = 0): object[] {
  const expected = command.op === 'cas' ? command.expected : undefined;
  const suffix = expected === undefined ? '' : `=${Buffer.from(expected).toString('base64url')}`;
  const write = {
    Verb: VERBS[command.op],
    Key: toStoredKey(command.key),
    Index: modifyIndex,
    ...(command.op !== 'delete' && { Value: Buffer.from(command.value).toString('base64') }),
  };
  return [{ KV: write }, { KV: { Verb: 'get-tree', Key: `operation/${id}${suffix}` } }];
}

/** Decodes the command in a log entry. */
export function readCommand(data: Buffer, index: LogIndex): EntryContents {
  const { type, reader } = openCommand(data);
  switch (type) {
    case TYPE.key: {
      const request = reader.readMap();
      return createOutsideEntry(index, readKeyRequest(request.text('Op'), request.map('DirEnt')));
    }
    case TYPE.session:
      return createOutsideEntry(index, readSessionRequest(reader.readMap()));
    case TYPE.transaction: {
      const operations = reader
        .readMap()
        .maps('Ops')
        .map((operation) => operation.map('KV'));
      return decodeTransaction(operations) ?? createOutsideEntry(index, readTransaction(operations));
    }
    default:
      return createInternalEntry(index, COMMAND_NAMES[type] ?? 'other request');
  }
}

/** Reverses {@link encodeTransaction}. Returns undefined for any other transaction. */
function decodeTransaction([write, marker, ...rest]: readonly PackedMap[]): EntryContents | undefined {
  if (write === undefined || marker?.text('Verb') !== 'get-tree' || rest.length > 0) return undefined;
  const [, id = '', expected] = MARKER.exec(marker.map('DirEnt').text('Key')) ?? [];
  const [verb, entry] = [write.text('Verb'), write.map('DirEnt')];
  const data = JSON.stringify({
    op: verb === VERBS.put ? 'put' : verb,
    key: fromStoredKey(entry.text('Key'))?.toString(),
    ...(verb !== VERBS.delete && { value: entry.text('Value') }),
    ...(expected !== undefined && { expected: Buffer.from(expected, 'base64url').toString() }),
  });
  return isPlausibleOperation(id, data) ? { id, data } : undefined;
}
