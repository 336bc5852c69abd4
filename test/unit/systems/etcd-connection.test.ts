import { once } from 'node:events';
import { createServer } from 'node:http2';
import { describe, expect, it, onTestFinished } from 'vitest';
import { EtcdConnection } from '../../../src-main/systems/etcd/etcd-connection.ts';

/** Sends one operation to a server that answers with a gRPC status. */
async function call(command, status, message) {
  const paths = [];
  const server = createServer().on('stream', (stream, headers) => {
    paths.push(headers[':path']);
    stream.resume();
    stream.respond({ 'grpc-status': status, 'grpc-message': message }, { endStream: true });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { promise, resolve } = Promise.withResolvers();
  const connection = new EtcdConnection(
    { id: 'n1', port: server.address().port },
    {
      up: () => connection.send([{ id: 'c1/1', data: JSON.stringify(command), read: 'log' }]),
      down: () => undefined,
      answers: ([answer]) => resolve({ ...answer, paths }),
    },
  );
  onTestFinished(() => {
    connection.end('the test has ended');
    server.close();
  });
  connection.start();
  return promise;
}

describe('the client of etcd', () => {
  const put = { op: 'put', key: 'x', value: 'c1/1...' };

  it.each([
    ['uncertain', 8, 'etcdserver: mvcc: database space exceeded'],
    ['uncertain', 8, 'grpc: trying to send message larger than max (9 vs. 8)'],
    ['uncertain', 14, 'etcdserver: request timed out'],
    ['uncertain', 2, 'context deadline exceeded'],
    ['fail', 8, 'etcdserver: too many requests'],
    // etcd 3.4 sends this error without its status code.
    ['fail', 2, 'etcdserver: too many requests'],
    ['fail', 3, 'etcdserver: request is too large'],
  ])('reports a write as %s after status %i, "%s"', async (outcome, status, reason) => {
    expect(await call(put, status, reason)).toMatchObject({ outcome, reason });
  });

  it('sends a value of the workload as a plain Put', async () => {
    expect(await call(put, 0, '')).toMatchObject({ outcome: 'ok', paths: ['/etcdserverpb.KV/Put'] });
  });

  it('lets a read that failed be sent again', async () => {
    const answer = await call({ op: 'get', key: 'x' }, 14, 'etcdserver: leader changed');
    expect(answer).toMatchObject({ outcome: 'refused' });
  });
});
