import { connect } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { encodeFrame } from '../../../src-main/node/transport/frame.ts';
import { ConnectorHandshake } from '../../../src-main/node/transport/handshake.ts';
import { OutgoingLink } from '../../../src-main/node/transport/outgoing-link.ts';
import { message } from './fake-ports.ts';
import { freePort } from './free-port.ts';
import { linkReasons, open, pair, post, secret, startNode, until } from './tcp-pair.ts';
import type { NodePlan } from './tcp-pair.ts';

afterEach(() => {
  for (const one of open.splice(0)) one.end('the test is over');
});

/**
 * Connects as a peer that knows the secret, then sends the arbitrary bytes in `after`. Resolves when the
 * connection closes.
 */
async function impostor(port: number, after: Buffer): Promise<string> {
  const handshake = new ConnectorHandshake({ runId: 'run', secret, id: 'n1', incarnation: 1 }, 'peer', 'n2');
  const socket = connect({ host: '127.0.0.1', port });
  let rest = Buffer.alloc(0);
  socket.on('error', () => undefined);
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 8 && rest.length >= 8 + rest.readUInt32LE(0)) {
      const payload = rest.subarray(8, 8 + rest.readUInt32LE(0));
      rest = rest.subarray(8 + payload.length);
      const step = handshake.take(payload);
      if (step.state === 'going-on') socket.write(encodeFrame(step.send));
      if (step.state === 'proved') socket.write(after);
    }
  });
  socket.write(encodeFrame(handshake.hello));
  return new Promise((resolve) => socket.on('close', () => resolve('closed')));
}

describe('The TCP network', () => {
  it('delivers messages in order, with the ids of their send events', async () => {
    const { n1, n2 } = await pair();
    for (let seq = 1; seq <= 50; seq++) expect(post(n1, seq)).toBeUndefined();
    await until(() => n2.arrived.length === 50);
    expect(n2.arrived.map(({ seq }) => seq)).toEqual(Array.from({ length: 50 }, (_none, at) => at + 1));
    expect(n2.arrived[0]).toMatchObject({
      incarnation: 1,
      seq: 1,
      message: { ...message('Ping'), body: { seq: 1 } },
    });
  });

  it('reports why a message cannot be sent if there is no connection', async () => {
    const members = [
      { id: 'n1', port: await freePort() },
      { id: 'n2', port: await freePort() },
    ];
    const n1 = await startNode({ id: 'n1', port: members[0]?.port ?? 0 }, members);
    expect(post(n1, 1)).toBe('no connection to n2');
    expect(post(n1, 2, 'n7')).toBe('unknown node n7');
  });

  it('reconnects when a node restarts', async () => {
    const { n1, n2, members } = await pair();
    n2.network.end('killed');
    await until(() => linkReasons(n1, 'down').length > 0);
    const again = await startNode({ id: 'n2', port: n2.port, incarnation: 2 }, members);
    await until(() => post(n1, 9) === undefined && again.arrived.length > 0);
  });

  it('drops messages with a reason when the send queue is full', async () => {
    const { n1 } = await pair();
    const body = { text: 'x'.repeat(1 << 20) };
    const refusals = Array.from({ length: 12 }, (_none, at) => {
      const sent = { ...message('Big'), body };
      return n1.network.send(n1.network.pack(sent), {
        incarnation: 1,
        seq: at + 1,
        message: sent,
        bytes: 0,
        sentNs: 0,
      });
    });
    expect(refusals[0]).toBeUndefined();
    expect(refusals.at(-1)).toMatch(/the send queue to n2 is full/);
  });

  it.each([
    ['another run id', { runId: 'elsewhere' }, /wrong run elsewhere \(expected run\)/],
    ['another secret', { key: new Uint8Array(32) }, /does not know the secret of this run/],
  ])('rejects a node with %s and sends it the reason', async (_name, changes, reason) => {
    const members = [
      { id: 'n1', port: await freePort() },
      { id: 'n2', port: await freePort() },
    ];
    const [first, second] = members as [NodePlan, NodePlan];
    const n1 = await startNode(first, members);
    const stranger = await startNode({ ...second, ...changes }, members);
    await until(() => linkReasons(stranger, 'down').some((said) => reason.test(said)));
    expect(linkReasons(n1, 'up')).toEqual([]);
  });

  it('rejects a node that is not a member', async () => {
    const { n2 } = await pair();
    const reasons: string[] = [];
    const link = new OutgoingLink(
      { runId: 'run', secret, id: 'n9', incarnation: 1 },
      'peer',
      { id: 'n2', port: n2.port },
      {
        up: () => reasons.push('up'),
        down: (reason) => void reasons.push(reason),
        payload: () => undefined,
      },
    );
    open.push(link);
    link.start();
    await until(() => reasons.length > 0);
    expect(reasons).toEqual(['unknown peer n9']);
  });

  it('connects to added nodes and disconnects from removed ones', async () => {
    const { n1, n2, members } = await pair();
    const third = { id: 'n3', port: await freePort() };
    const n3 = await startNode(third, [...members, third]);
    await until(() => linkReasons(n3, 'down').some((said) => said === 'unknown peer n3'));
    expect(post(n1, 1, 'n3')).toBe('unknown node n3');
    for (const { network } of [n1, n2]) network.readdress([...members, third]);
    await until(() => post(n1, 2, 'n3') === undefined && n3.arrived.length > 0);
    await until(() => post(n3, 1, 'n2', 'n3') === undefined && n2.arrived.length > 0);
    n1.network.readdress(members);
    expect(post(n1, 3, 'n3')).toBe('unknown node n3');
    expect(linkReasons(n1, 'down')).toContain('n3 is no longer a known node');
    await until(() => linkReasons(n3, 'down').filter((said) => said === 'unknown peer n3').length > 1);
    expect(post(n1, 4, 'n2')).toBeUndefined();
  });

  it('connects to the new address of a node that moved', async () => {
    const { n1, n2, members } = await pair();
    n2.network.end('killed');
    await until(() => linkReasons(n1, 'down').length > 0);
    const moved = { id: 'n2', port: await freePort(), incarnation: 2 };
    const book = [...members.filter(({ id }) => id !== 'n2'), moved];
    const again = await startNode(moved, book);
    n1.network.readdress(book);
    await until(() => post(n1, 9) === undefined && again.arrived.length > 0);
  });

  const spoiled = encodeFrame(Buffer.from('spoiled'));
  spoiled[12] = (spoiled[12] ?? 0) ^ 1;
  const tooLong = Buffer.alloc(8);
  tooLong.writeUInt32LE(0x7fffffff, 0);
  it.each([
    ['a bad checksum', spoiled, /inbound: a frame of 7 bytes has a bad checksum/],
    ['an absurd length', tooLong, /inbound: invalid frame length 2147483647 \(must be 1 to \d+ bytes\)/],
    [
      'garbage in a valid frame',
      encodeFrame(Buffer.from('rubbish with more than twelve bytes')),
      /inbound: a message/,
    ],
  ])('closes a connection that sends %s, and records the reason', async (_name, bytes, reason) => {
    const port = await freePort();
    const members = [
      { id: 'n1', port: await freePort() },
      { id: 'n2', port },
    ];
    const n2 = await startNode({ id: 'n2', port }, members);
    expect(await impostor(port, bytes)).toBe('closed');
    await until(() => linkReasons(n2, 'down').some((said) => reason.test(said)));
    expect(n2.arrived).toEqual([]);
  });

  it('silently closes a connection that speaks another protocol', async () => {
    const port = await freePort();
    await startNode({ id: 'n2', port }, [{ id: 'n2', port }]);
    const socket = connect({ host: '127.0.0.1', port });
    const heard: Buffer[] = [];
    socket.on('data', (chunk: Buffer) => heard.push(chunk));
    socket.on('error', () => undefined);
    socket.write('GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n');
    await new Promise((resolve) => socket.on('close', resolve));
    expect(heard).toEqual([]);
  });

  it('fails with an error that names the port if it is in use', async () => {
    const { n1, members } = await pair();
    await expect(startNode({ id: 'n1', port: n1.port }, members)).rejects.toThrow(
      `n1 cannot listen on port ${n1.port} of 127.0.0.1: another process is using it. Stop that process or give the node another port`,
    );
  });
});
