import { onTestFinished } from 'vitest';
import { ProcessClock } from '../../../src-main/node/client/process-clock.ts';
import { ClientSession } from '../../../src-main/node/client/session.ts';
import { createTcpConnectionFactory } from '../../../src-main/node/client/tcp-connection.ts';
import type { PeerAddress } from '../../../src-main/node/node-messages.ts';
import { TcpNetwork } from '../../../src-main/node/transport/tcp-network.ts';
import { JournalRecorder } from './fake-ports.ts';
import type { Journal } from './fake-ports.ts';
import { freePort } from './free-port.ts';
import { answerTo, type Call, type Script, type SessionChanges } from './scripted-answers.ts';

const secret = new Uint8Array(32).fill(3);

interface Changes extends SessionChanges {
  /** The number of nodes that the session initially knows. Defaults to all of them. */
  readonly known?: number;
}

/** Starts nodes that send scripted replies over real sockets, and connects a client session to them. */
export async function startScriptedNodes(scripts: Record<string, Script>, changes: Changes = {}) {
  const { known, ...session } = changes;
  const members: PeerAddress[] = [];
  for (const id of Object.keys(scripts)) members.push({ id, port: await freePort() });
  const asked: string[] = [];
  const networks = new Map<string, TcpNetwork>();
  for (const { id, port } of members) {
    const self = { runId: 'run', secret, id, incarnation: 1 };
    const network = new TcpNetwork({
      self,
      members: [{ id, port }],
      clients: ['load'],
      recorder: new JournalRecorder([]),
    });
    await network.start(port, {
      arrive: () => undefined,
      request: (request) => {
        asked.push(`${request.operation} ${id}`);
        const said = scripts[id]?.(request) ?? 'silence';
        if (said === 'silence') return;
        if (said === 'death') {
          setTimeout(() => network.end('killed'));
          return;
        }
        const { afterMs, ...answer } = said;
        const say = (): void => {
          network.answer(request.client, answerTo(request, answer));
          network.flush();
        };
        if (afterMs === undefined) say();
        else setTimeout(say, afterMs);
      },
    });
    networks.set(id, network);
    onTestFinished(() => network.end('the test is over'));
  }
  const journal: Journal = [];
  const recorder = new JournalRecorder(journal);
  const clock = new ProcessClock();
  const client = new ClientSession({
    clock,
    connect: createTcpConnectionFactory({ runId: 'run', secret, id: 'load', incarnation: 1 }),
    members: members.slice(0, known ?? members.length),
    recorder,
    timeoutMs: 5000,
    reads: 'log',
    retries: false,
    random: () => 0,
    ...session,
  });
  client.start();
  await client.ready();
  onTestFinished(() => client.end());
  const call: Call = (id, what, node) =>
    new Promise((resolve) => {
      client.call(
        id,
        what,
        ({ attempts }, completion) => resolve({ ...completion, attempts }),
        node === undefined ? {} : { node },
      );
    });
  return { session: client, clock, recorder, journal, asked, networks, members, call };
}
