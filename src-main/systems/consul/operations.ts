/** Performs the lab's client operations through Consul's HTTP API. */
import type { LogIndex } from '../../consensus/replica.ts';
import type { ClientReadMode } from '../../node/host/ports.ts';
import { CAS_MISMATCH_ERROR } from '../../trace/model/events.ts';
import type { HttpApi, PerformOperation } from '../hashicorp/http-connection.ts';
import { toStoredKey } from './stored-keys.ts';
import { encodeTransaction } from './transactions.ts';

interface StoredPair {
  /** In Base64, or null if it is empty. */
  readonly Value: string | null;
  readonly ModifyIndex: LogIndex;
}

/** Consul's default mode relies on the leader's lease. */
const READ_QUERIES: Readonly<Record<ClientReadMode, string>> = {
  log: '?consistent',
  'read-index': '?consistent',
  lease: '',
  stale: '?stale',
};

export const performOperation: PerformOperation = async (api, { id, command, read }) => {
  const { key } = command;
  if (command.op === 'get') {
    const { value, index } = await readKey(api, key, read);
    return { outcome: 'ok', value, index: read === 'stale' ? index : null };
  }
  // Consul compares indexes, not values. A compare-and-set that loses a race has no effect, and starts again.
  for (;;) {
    const current = command.op === 'cas' ? await readKey(api, key, 'read-index') : undefined;
    if (command.op === 'cas' && current?.value !== (command.expected ?? null))
      return { outcome: 'fail', value: current?.value ?? null, reason: CAS_MISMATCH_ERROR };
    const transaction = encodeTransaction(id, command, current?.index ?? 0);
    const { isConflict, body } = await api.write('PUT', '/v1/txn', transaction);
    if (!isConflict) {
      if (command.op === 'delete') return { outcome: 'ok', value: null, index: null };
      const { Results } = body as { readonly Results: readonly { readonly KV: StoredPair }[] | null };
      const index = Results?.[0]?.KV.ModifyIndex ?? null;
      return { outcome: 'ok', value: command.value, index };
    }
    if (command.op !== 'cas') return { outcome: 'fail', reason: 'Consul rolled back the transaction' };
  }
};

/** Returns a key's value and the index at which it was written. Both are null if the key does not exist. */
async function readKey(
  api: HttpApi,
  key: string,
  read: ClientReadMode,
): Promise<{ value: string | null; index: LogIndex | null }> {
  const path = `/v1/kv/${toStoredKey(key)}${READ_QUERIES[read]}`;
  const [pair] = ((await api.get(path)) ?? []) as readonly StoredPair[];
  if (pair === undefined) return { value: null, index: null };
  return { value: Buffer.from(pair.Value ?? '', 'base64').toString(), index: pair.ModifyIndex };
}
