/** Tests which keys the lab reads from the requests of outside clients, including those that resemble its own. */
import { pack } from 'msgpackr';
import { describe, expect, it } from 'vitest';
import {
  fromStoredKey,
  fromStoredPrefix,
  toStoredKey,
} from '../../../src-main/systems/consul/stored-keys.ts';
import { readCommand as readConsul } from '../../../src-main/systems/consul/transactions.ts';
import { encodeProtobuf as encode, ProtobufMessage } from '../../../src-main/systems/etcd/protobuf.ts';
import { toMessage } from '../../../src-main/systems/etcd/raft-message.ts';
import { readCommand as readNomad } from '../../../src-main/systems/nomad/variables.ts';
import { formatBytes } from '../../../src-main/systems/observer/outside-entry.ts';
import { containsKey } from '../../../src-main/trace/model/outside-request.ts';
import fc from '../../support/fast-check.ts';

const KEYS = ['a', 'a/b', 'b', 'é'];
const listChanged = ({ outside: { keys = [], ranges = [], anyKey } }) =>
  KEYS.filter((key) => anyKey || keys.includes(key) || ranges.some(containsKey(key)));
const toCommand = (type, request) => Buffer.concat([Buffer.of(type), pack(request)]);

describe('etcd', () => {
  function read(request, type = 0) {
    const entry = encode([1, type], [2, 2], [3, 9], [4, encode([100, ''], request)]);
    return toMessage(new ProtobufMessage(encode([1, 3], [7, entry])), 'n1', 'n2').body.entries[0].read();
  }
  const put = (key, ...more) => encode([2, encode([1, key], [2, 'v'], ...more)]);
  const marker = [1, encode([3, '\0c1/1'])];

  it.each([
    ['a binary key', [4, encode([1, Buffer.of(0xe9)])], []],
    ['a workload value with a lease', [4, encode([1, 'a'], [2, 'c1/1'], [3, 7])], ['a']],
    ['an overlong workload value', [4, encode([1, 'a'], [2, 'c1/1'.padEnd(1e6, '.')])], ['a']],
    ['a delete from a key on', [5, encode([1, 'b'], [2, '\0'])], ['b', 'é']],
    ['a delete with long bounds', [5, encode([1, 'a'.padEnd(1e5, '!')], [2, 'b'.repeat(1e5)])], ['a/b', 'b']],
    ['a nested transaction', [6, encode([2, put('a')], [3, encode([4, encode([3, put('é')])])])], ['a', 'é']],
    ['a marker and two puts', [6, encode(marker, [2, put('a')], [2, put('b')])], ['a', 'b']],
    ['a marker and a put on failure', [6, encode(marker, [2, put('a')], [3, put('b')])], ['a', 'b']],
    ['a marker and a lease', [6, encode(marker, [2, put('a', [3, 7])])], ['a']],
    ['a marker and a range', [6, encode(marker, [2, encode([3, encode([1, 'a'], [2, 'b'])])])], ['a', 'a/b']],
  ])('reads %s', (_name, request, changed) => {
    expect(listChanged(read(request))).toEqual(changed);
    expect(JSON.stringify(read(request)).length).toBeLessThan(4_000);
  });

  it('shows exact lease ids and no passwords', () => {
    expect(read([9, encode([1, 0x694d77aa9e38260fn])]).outside.detail).toBe('694d77aa9e38260f');
    expect(read([1100, encode([1, 'root'], [2, 'password'])]).outside).toEqual({ name: 'auth request' });
  });

  it('knows no key after a membership change', () => {
    expect(listChanged(read([1, 1], 1))).toEqual(KEYS);
  });
});

describe('Consul', () => {
  const txn = (...ops) =>
    toCommand(8, { Ops: ops.map(([Verb, Key]) => ({ KV: { Verb, DirEnt: { Key } } })) });
  const single = (Op, Key) => toCommand(2, { Op, DirEnt: { Key } });
  const marker = ['get-tree', 'operation/c1/1'];

  it.each([
    ['an escaped key', single('cas', 'a_2fb'), ['a/b']],
    ['a name that the lab would escape', single('set', 'a/b'), []],
    ['an unlock', single('unlock', 'b'), ['b']],
    ['a delete of everything', single('delete-tree', ''), KEYS],
    ['an unknown verb', single('rename', 'a'), KEYS],
    ['a session', toCommand(3, { Op: 'destroy' }), []],
    ['checks and reads', txn(['check-index', 'a'], ['get', 'é'], ['delete-cas', 'b']), ['b']],
    ['a marker and two puts', txn(['set', 'a'], marker, ['set', 'b']), ['a', 'b']],
    ['a marker and a recursive delete', txn(['delete-tree', 'a'], marker), ['a', 'a/b']],
  ])('reads %s', (_name, command, changed) => {
    expect(listChanged(readConsul(command, 9))).toEqual(changed);
  });

  it('stores every key under a plain name, and knows which keys a prefix covers', async () => {
    const keys = fc.string({ unit: fc.constantFrom(...'a2f_-%. /\né😀'), minLength: 1, maxLength: 4 });
    const property = fc.property(keys, keys, fc.nat(6), (key, other, length) => {
      const [stored, prefix] = [toStoredKey(key), toStoredKey(other).slice(0, length)];
      expect(stored).toMatch(/^[\w-]+$/);
      expect(fromStoredKey(stored).toString()).toBe(key);
      expect(fromStoredPrefix(prefix).some(containsKey(key))).toBe(stored.startsWith(prefix));
    });
    await fc.assert(property, { numRuns: 1_000 });
  });
});

it.each([
  [{ Op: 'lock-acquire', Var: { Path: 'a', Namespace: 'default' } }, ['a']],
  [{ Op: 'set', Var: { Path: 'a', Namespace: 'other' } }, []],
  [{ Op: 'set', Var: { Path: `~${'0'.repeat(64)}` } }, KEYS],
  [{ Op: 'set', Var: { Path: 'a' }, IdempotencyToken: 'c1/1 {"op":"get","key":"a"}' }, ['a']],
  [{ Op: 'delete', Var: { Path: 'b' }, IdempotencyToken: 'c1/1 {"op":"delete","key":"a"}' }, ['b']],
])('reads the Nomad request %j', (request, changed) => {
  expect(listChanged(readNomad(toCommand(50, request), 9))).toEqual(changed);
});

it.each([
  ['grün', 'grün'],
  ['', '""'],
  ['a "b"', '"a \\"b\\""'],
  ['\u001b[2J\n\u202e', '"\\x1b[2J\\x0a\\u{202e}"'],
  [[0xff, 0x41], '"\\xffA"'],
  ['😀'.repeat(50), `${'😀'.repeat(40)}…`],
])('shows %j as %s', (bytes, shown) => {
  expect(formatBytes(Buffer.from(bytes))).toBe(shown);
});
