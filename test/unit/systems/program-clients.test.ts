import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { ClientGateway } from '../../../src-main/systems/program/client-gateway.ts';
import { KeyValueCalls } from '../../../src-main/systems/program/key-value-calls.ts';
import { KeyValueService } from '../../../src-main/systems/program/services.ts';
import { parseExactJson } from '../../../src-main/text/exact-json.ts';

function openGateway(workload = 'lin-kv') {
  const [written, answers] = [[], []];
  const wire = {
    write: (_to, line) => written.push(JSON.parse(line)),
    answer: (_by, reply) => answers.push(reply),
  };
  const gateway = new ClientGateway(wire, workload);
  const call = (command, reply, operation = 'c2/1') => {
    gateway.request('n1', { operation, data: JSON.stringify(command) });
    const request = written.at(-1);
    const mistake = gateway.reply('n2', request.src, { in_reply_to: request.body.msg_id, ...reply });
    return { request, mistake, answer: answers.at(-1) };
  };
  return { gateway, call, answers };
}

const READ = { op: 'get', key: '1' };
const WRITE = { op: 'put', key: '1', value: '0' };
const CAS = { op: 'cas', key: '1', expected: '0', value: '5' };

describe('the clients of a program', () => {
  it.each([
    [READ, { type: 'read_ok', value: 0 }, { outcome: 'ok', value: '0' }],
    [READ, { type: 'read_ok', value: '0' }, { outcome: 'ok', value: '"0"' }],
    [READ, { type: 'error', code: 20 }, { outcome: 'ok', value: null }],
    [WRITE, { type: 'error', code: 11 }, { outcome: 'refused' }],
    [WRITE, { type: 'error', code: 0 }, { outcome: 'uncertain' }],
    [WRITE, { type: 'error', code: 13 }, { outcome: 'uncertain' }],
    [WRITE, { type: 'error', code: 1000 }, { outcome: 'uncertain' }],
    [CAS, { type: 'cas_ok' }, { outcome: 'ok' }],
    [CAS, { type: 'error', code: 22 }, { outcome: 'fail', reason: 'compared unequal' }],
    [CAS, { type: 'error', code: 20 }, { outcome: 'fail', reason: 'compared unequal' }],
  ])('take %j answered by %j as %j', (command, reply, answer) => {
    expect(openGateway().call(command, reply)).toMatchObject({ answer, mistake: undefined });
  });

  it('record which node wrote a reply, and its error code', () => {
    const { call } = openGateway();
    expect(call(CAS, { type: 'error', code: 22 }).answer.origin).toEqual({ by: 'n2', code: 22 });
    expect(call(CAS, { type: 'error', code: -1.5 }).answer.origin).toEqual({ by: 'n2' });
    expect(call(CAS, { type: 'cas_ok', code: 22 }).answer.origin).toEqual({ by: 'n2' });
  });

  it('number texts, and read them back', () => {
    const { call } = openGateway();
    const { request } = call({ op: 'put', key: 'x', value: 'old' }, { type: 'write_ok' }, 'console/1');
    expect(request).toMatchObject({
      src: expect.stringMatching(/^c\d+$/),
      body: { key: 1e9, value: 1e9 + 1 },
    });
    expect(call({ op: 'get', key: 'x' }, { type: 'read_ok', value: 1e9 + 1 })).toMatchObject({
      request: { body: { key: 1e9 } },
      answer: { value: 'old' },
    });
  });

  it.each([
    ['9007199254740993', '9007199254740993'],
    ['7.00000000000000000001', '7.00000000000000000001'],
    ['7.0', '7'],
    ['1e999', '1e999'],
  ])('read %s as %s', (written, value) => {
    const reply = { type: 'read_ok', value: parseExactJson(written) };
    expect(openGateway().call(READ, reply).answer).toMatchObject({ outcome: 'ok', value });
  });

  it('do not take a wrong number for the text that is spelled like it', () => {
    const { call } = openGateway();
    call({ ...WRITE, value: '-1' }, { type: 'write_ok' });
    expect(call(READ, { type: 'read_ok', value: 1e9 }).answer.value).toBe('-1');
    expect(call(READ, { type: 'read_ok', value: -1 }).answer.value).toBe(
      '-1 (instead of 1000000000, which the lab sent for it)',
    );
  });

  it('ignore a second reply, and name a reply without in_reply_to', () => {
    const { gateway, call, answers } = openGateway();
    const { request } = call(WRITE, { type: 'write_ok' });
    expect(gateway.reply('n2', 'c2', { type: 'write_ok', in_reply_to: request.body.msg_id })).toBeUndefined();
    expect(answers).toHaveLength(1);
    expect(gateway.reply('n2', 'c2', { type: 'write_ok' })).toContain('in_reply_to');
  });

  it.each([
    [{ type: 'error', code: 11 }, 'ok'],
    [{ type: 'read_ok', value: 3 }, 'ok'],
    [{ type: 'error' }, 'refused'],
    [{ type: 'ok' }, 'uncertain'],
  ])('take %j as %s if any well-formed reply will do', (reply, outcome) => {
    expect(openGateway('any-reply').call(READ, reply).answer).toMatchObject({ outcome });
  });

  it('compare an echo with what they sent', () => {
    const { call } = openGateway('echo');
    expect(call(WRITE, { type: 'echo_ok', echo: '0' })).toMatchObject({
      answer: { outcome: 'ok' },
      mistake: undefined,
    });
    expect(call(WRITE, { type: 'echo_ok', echo: '1' }).mistake).toContain('the same "echo"');
  });

  it('stay with one node, and half of them only read', () => {
    const calls = new KeyValueCalls(['n0', 'n1', 'n2'], createSeededRandom(1), 'lin-kv');
    const settings = { clients: 6, keys: 2, valueBytes: 0, readRatio: 0.5 };
    const draw = (client) => Array.from({ length: 100 }, () => calls.next(client, settings));
    const summarize = (drawn) => [...new Set(drawn.map(({ call, node }) => `${node} ${call.call}`))].sort();
    expect(summarize(draw(2))).toEqual(['n1 get']);
    expect(summarize(draw(5))).toEqual(['n1 cas', 'n1 put']);
    expect(calls.writtenKeys.toSorted()).toEqual(['0', '1']);
  });
});

it('the lin-kv service compares values by their contents, and can create a key', () => {
  const service = new KeyValueService();
  const cas = { type: 'cas', key: 'root', from: [1], to: { a: 1 } };
  expect(service.serve(cas)).toMatchObject({ code: 20 });
  expect(service.serve({ ...cas, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
  expect(service.serve(cas)).toMatchObject({ code: 22 });
  expect(service.serve({ ...cas, from: { a: 1 }, to: 0 })).toEqual({ type: 'cas_ok' });
  expect(service.serve({ type: 'read', key: 'root' })).toEqual({ type: 'read_ok', value: 0 });
});
