/** Converts between the lab's key-value commands and the requests of etcd's v3 API (`etcdserverpb`). */
import type { WriteCommand } from '../../consensus/kv/command.ts';
import type { OperationId } from '../../consensus/replica.ts';
import { encodeProtobuf, type ProtobufMessage, type ProtobufField } from './protobuf.ts';

export const TXN = { compare: 1, success: 2, failure: 3 } as const;
const TXN_RESPONSE = { succeeded: 2, responses: 3 } as const;
const COMPARE = { target: 2, key: 3, version: 4, value: 7 } as const;
const TARGET_VALUE = 3;
/** The fields of both `RequestOp` and `ResponseOp`. */
export const OP = { range: 1, put: 2, delete: 3, txn: 4 } as const;
const KEY = 1;
export const PUT = { key: KEY, value: 2, lease: 3 } as const;
export const DELETE = { key: KEY, rangeEnd: 2 } as const;
const RANGE_SERIALIZABLE = 7;
const RANGE_RESPONSE_KVS = 2;
const KEY_VALUE_VALUE = 5;
/** Starts the key that names an operation, which is only compared and never written. */
const MARKER = '\0';
/** Matches a value of the workload, which is the id of its operation padded with dots. */
const WORKLOAD_VALUE = /^(c\d+\/\d+)\.*$/;
/** The fields of `InternalRaftRequest`, which is the contents of a log entry. */
export const REQUEST = { put: 4, delete: 5, txn: 6, leaseGrant: 8, leaseRevoke: 9, header: 100 } as const;

/** A call of etcd's KV service. */
export interface KvRequest {
  readonly method: 'Range' | 'Put' | 'Txn';
  readonly body: Buffer;
}

interface NamedWrite {
  readonly id: OperationId;
  readonly command: WriteCommand;
}

const isAbsent = (key: string): ProtobufField => [
  TXN.compare,
  encodeProtobuf([COMPARE.key, key], [COMPARE.version, 0]),
];

export function encodeRange(key: string, isStale: boolean): Buffer {
  return encodeProtobuf([KEY, key], [RANGE_SERIALIZABLE, Number(isStale)]);
}

/**
 * Encodes a write so that its log entry names its operation. A put whose value already does so is sent as a
 * plain `Put`, which costs etcd about half as much as a transaction.
 */
export function encodeWrite(id: OperationId, command: WriteCommand): KvRequest {
  return command.op === 'put' && WORKLOAD_VALUE.exec(command.value)?.[1] === id
    ? { method: 'Put', body: encodeProtobuf([KEY, command.key], [PUT.value, command.value]) }
    : { method: 'Txn', body: encodeTransaction(id, command) };
}

/** Reads the result of {@link encodeWrite} from a log entry. Returns undefined for any other request. */
export function decodeWrite(request: ProtobufMessage): NamedWrite | undefined {
  // A request of the v2 API has no header, and uses the same field numbers for other purposes.
  if (!request.has(REQUEST.header)) return undefined;
  if (request.has(REQUEST.txn)) return decodeTransaction(request.message(REQUEST.txn));
  const put = request.message(REQUEST.put);
  const value = put.text(PUT.value);
  const id = WORKLOAD_VALUE.exec(value)?.[1];
  return id === undefined || put.number(PUT.lease) !== 0
    ? undefined
    : { id, command: { op: 'put', key: put.text(KEY), value } };
}

function encodeTransaction(id: OperationId, command: WriteCommand): Buffer {
  const { key } = command;
  const marker = isAbsent(MARKER + id);
  if (command.op === 'delete')
    return encodeProtobuf(marker, [TXN.success, encodeProtobuf([OP.delete, encodeProtobuf([KEY, key])])]);
  const put: ProtobufField = [
    TXN.success,
    encodeProtobuf([OP.put, encodeProtobuf([KEY, key], [PUT.value, command.value])]),
  ];
  if (command.op === 'put') return encodeProtobuf(marker, put);
  const { expected } = command;
  const condition: ProtobufField =
    expected === undefined
      ? isAbsent(key)
      : [
          TXN.compare,
          encodeProtobuf([COMPARE.target, TARGET_VALUE], [COMPARE.key, key], [COMPARE.value, expected]),
        ];
  return encodeProtobuf(marker, condition, put, [
    TXN.failure,
    encodeProtobuf([OP.range, encodeRange(key, false)]),
  ]);
}

function decodeTransaction(txn: ProtobufMessage): NamedWrite | undefined {
  const marker = txn.message(TXN.compare).text(COMPARE.key);
  if (!marker.startsWith(MARKER) || !isSingleWrite(txn)) return undefined;
  const id = marker.slice(MARKER.length);
  const request = txn.message(TXN.success);
  if (request.has(OP.delete))
    return { id, command: { op: 'delete', key: request.message(OP.delete).text(KEY) } };
  const put = request.message(OP.put);
  const [key, value] = [put.text(KEY), put.text(PUT.value)];
  if (!txn.has(TXN.failure)) return { id, command: { op: 'put', key, value } };
  const condition = txn.message(TXN.compare, 1);
  const expected =
    condition.number(COMPARE.target) === TARGET_VALUE ? { expected: condition.text(COMPARE.value) } : {};
  return { id, command: { op: 'cas', key, value, ...expected } };
}

/** True if the transaction writes one key without a lease if it succeeds, and nothing if it fails. */
function isSingleWrite(txn: ProtobufMessage): boolean {
  const request = txn.message(TXN.success);
  return (
    txn.repeated(TXN.success).length === 1 &&
    txn.repeated(TXN.failure).every((_bytes, at) => txn.message(TXN.failure, at).has(OP.range)) &&
    (request.has(OP.put) || request.has(OP.delete)) &&
    request.message(OP.put).number(PUT.lease) === 0 &&
    !request.message(OP.delete).has(DELETE.rangeEnd)
  );
}

/** Returns the value in a `RangeResponse`, or null if the key does not exist. */
export function readRangeResponse(response: ProtobufMessage): string | null {
  return response.has(RANGE_RESPONSE_KVS) ? response.message(RANGE_RESPONSE_KVS).text(KEY_VALUE_VALUE) : null;
}

/** Returns the result of a write, with the value that the lab's own state machine would return. */
export function readTransactionResponse(
  response: ProtobufMessage,
  command: WriteCommand,
): { succeeded: boolean; value: string | null } {
  const succeeded = response.number(TXN_RESPONSE.succeeded) === 1;
  if (succeeded) return { succeeded, value: command.op === 'delete' ? null : command.value };
  return { succeeded, value: readRangeResponse(response.message(TXN_RESPONSE.responses).message(OP.range)) };
}
