/** The services that Maelstrom offers to programs. The lab implements only `lin-kv`. */
import { toComparableJson } from '../../text/exact-json.ts';
import { ERROR_CODES } from '../../trace/model/program-errors.ts';
import type { MessageBody } from './protocol.ts';

export const SERVICE_NAMES: ReadonlySet<string> = new Set(['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']);

export function createError(code: number, text: string): MessageBody {
  return { type: 'error', code, text };
}

/** A linearizable key-value store that no fault affects. */
export class KeyValueService {
  readonly #values = new Map<string, unknown>();

  serve({ type, key: given, value, from, to, create_if_not_exists: creates }: MessageBody): MessageBody {
    if (type !== 'read' && type !== 'write' && type !== 'cas')
      return createError(ERROR_CODES.notSupported, 'lin-kv supports read, write and cas');
    const key = toComparableJson(given ?? null);
    const exists = this.#values.has(key);
    if (!exists && (type === 'read' || (type === 'cas' && creates !== true)))
      return createError(ERROR_CODES.keyDoesNotExist, 'the key does not exist');
    if (type === 'read') return { type: 'read_ok', value: this.#values.get(key) };
    if (type === 'cas' && exists && toComparableJson(this.#values.get(key)) !== toComparableJson(from))
      return createError(ERROR_CODES.preconditionFailed, 'the key has another value');
    this.#values.set(key, type === 'cas' ? to : value);
    return { type: `${type}_ok` };
  }
}
