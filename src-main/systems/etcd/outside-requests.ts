/** Decodes the requests that clients other than the lab's put into etcd's log. */
import type { OutsideRequest } from '../../trace/model/outside-request.ts';
import { combineOperations, formatBytes, toKeyRange, toLabKeys } from '../observer/outside-entry.ts';
import { ProtobufMessage } from './protobuf.ts';
import { DELETE, OP, PUT, REQUEST, TXN } from './transactions.ts';

const LEASE_GRANT = { ttl: 1, id: 2 } as const;
const LEASE_REVOKE_ID = 1;
/** The fields of `InternalRaftRequest` for logins, users and roles. They may contain passwords. */
const AUTH_FIELDS = { first: 1000, last: 1299 } as const;

/**
 * Decodes an `InternalRaftRequest`, or returns undefined if it is of no type that clients send. The revocation of a
 * lease lists no keys, because an earlier outside put has attached each of them to the lease.
 */
export function readOutsideRequest(request: ProtobufMessage): OutsideRequest | undefined {
  if (!request.has(REQUEST.header)) return undefined;
  if (request.has(REQUEST.put)) return readPut(request.message(REQUEST.put));
  if (request.has(REQUEST.delete)) return readDelete(request.message(REQUEST.delete));
  if (request.has(REQUEST.txn)) return combineOperations(listWrites(request.message(REQUEST.txn)));
  if (request.has(REQUEST.leaseGrant)) {
    const grant = request.message(REQUEST.leaseGrant);
    const detail = `${formatLease(grant, LEASE_GRANT.id)} for ${grant.number(LEASE_GRANT.ttl)} s`;
    return { name: 'lease grant', detail };
  }
  if (request.has(REQUEST.leaseRevoke)) {
    const detail = formatLease(request.message(REQUEST.leaseRevoke), LEASE_REVOKE_ID);
    return { name: 'lease revoke or expiry', detail };
  }
  for (let field: number = AUTH_FIELDS.first; field <= AUTH_FIELDS.last; field++)
    if (request.has(field)) return { name: 'auth request' };
  return undefined;
}

function readPut(put: ProtobufMessage): OutsideRequest {
  const key = put.bytes(PUT.key);
  const lease = put.number(PUT.lease) === 0 ? '' : ` with lease ${formatLease(put, PUT.lease)}`;
  const detail = `${formatBytes(key)} ${formatBytes(put.bytes(PUT.value))}${lease}`;
  return { name: 'put', detail, keys: toLabKeys(key) };
}

function readDelete(request: ProtobufMessage): OutsideRequest {
  const [key, end] = [request.bytes(DELETE.key), request.bytes(DELETE.rangeEnd)];
  if (end.length === 0) return { name: 'delete', detail: formatBytes(key), keys: toLabKeys(key) };
  // In etcd, a single zero byte stands for the end of the key space.
  const to = end.length === 1 && end[0] === 0 ? undefined : end;
  const detail = `from ${formatBytes(key)}${to ? ` up to ${formatBytes(to)}` : ''}`;
  return { name: 'range delete', detail, ranges: [toKeyRange(key, to)] };
}

/** Lists the writes of both branches, including those of nested transactions at any depth. */
function listWrites(outermost: ProtobufMessage): OutsideRequest[] {
  const writes: OutsideRequest[] = [];
  const transactions = [outermost];
  for (const txn of transactions)
    for (const bytes of [...txn.repeated(TXN.success), ...txn.repeated(TXN.failure)]) {
      const operation = new ProtobufMessage(bytes);
      if (operation.has(OP.put)) writes.push(readPut(operation.message(OP.put)));
      if (operation.has(OP.delete)) writes.push(readDelete(operation.message(OP.delete)));
      if (operation.has(OP.txn)) transactions.push(operation.message(OP.txn));
    }
  return writes;
}

/** Formats a lease id as etcdctl does. */
function formatLease(message: ProtobufMessage, field: number): string {
  return message.bigint(field).toString(16).padStart(16, '0');
}
