/** Performs the lab's client operations through Nomad's HTTP API. */
import type { KeyValueCommand } from '../../consensus/kv/command.ts';
import type { LogIndex, OperationId } from '../../consensus/replica.ts';
import { CAS_MISMATCH_ERROR } from '../../trace/model/events.ts';
import type { HttpApi, PerformOperation } from '../hashicorp/http-connection.ts';
import { encodeLabel, toVariablePath, UNREACHED_INDEX } from './variables.ts';

/** In a conflict, a variable that does not exist has no items and the index 0. */
interface Variable {
  readonly Items?: { readonly value: string };
  readonly ModifyIndex: LogIndex;
}

/** Nomad limits the names and values of a variable's items to 64 KiB in total. */
const VALUE_BYTES_MAX = 64 * 1024 - 'value'.length;

export const performOperation: PerformOperation = async (api, { id, command, read }) => {
  const path = toVariablePath(command.key);
  if (command.op === 'get') {
    // Nomad's default mode relies on the leader's lease.
    const found = (await (read === 'log'
      ? readThroughLog(api, id, command.key)
      : api.get(read === 'stale' ? `${path}?stale` : path))) as Variable | undefined;
    const index = read === 'stale' ? (found?.ModifyIndex ?? null) : null;
    return { outcome: 'ok', value: found?.Items?.value ?? null, index };
  }
  if (command.op !== 'delete' && Buffer.byteLength(command.value) > VALUE_BYTES_MAX)
    return { outcome: 'fail', reason: `Nomad stores values of at most ${VALUE_BYTES_MAX} bytes` };
  const labelled = `${path}?${encodeLabel(id, command)}`;
  // Nomad compares indexes, not values. A compare-and-set that loses a race has no effect, and starts again.
  let current = command.op === 'cas' ? await readThroughLog(api, id, command.key) : undefined;
  for (;;) {
    if (command.op === 'cas' && current?.Items?.value !== command.expected)
      return { outcome: 'fail', value: current?.Items?.value ?? null, reason: CAS_MISMATCH_ERROR };
    const value = command.op === 'delete' ? null : command.value;
    const { isConflict, body, headers } = await (value === null
      ? api.write('DELETE', labelled)
      : api.write('PUT', current ? `${labelled}&cas=${current.ModifyIndex}` : labelled, {
          Items: { value },
        }));
    if (!isConflict) return { outcome: 'ok', value, index: Number(headers['x-nomad-index']) || null };
    if (command.op !== 'cas') return { outcome: 'fail', reason: 'the variable is locked' };
    current = body as Variable;
  }
};

/**
 * Reads a variable linearizably, which no read mode of Nomad does. It sends a conditional write that cannot
 * succeed. Nomad commits that write, and reports the conflict together with the current variable.
 */
async function readThroughLog(api: HttpApi, id: OperationId, key: string): Promise<Variable> {
  const command: KeyValueCommand = { op: 'get', key };
  const path = `${toVariablePath(key)}?${encodeLabel(id, command)}&cas=${UNREACHED_INDEX}`;
  const { body } = await api.write('PUT', path, { Items: { value: '' } }).catch((error: unknown) => {
    // This write has no effect, so its failure leaves no outcome unknown.
    throw new Error((error as Error).message, { cause: error });
  });
  return body as Variable;
}
