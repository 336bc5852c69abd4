/** Helpers that connect the TCP networks of two nodes in one process. */
import type { MessageEnvelope, IncomingClientRequest } from '../../../src-main/node/host/ports.ts';
import { TcpNetwork } from '../../../src-main/node/transport/tcp-network.ts';
import { JournalRecorder, message } from './fake-ports.ts';
import { freePort } from './free-port.ts';

export const secret = new Uint8Array(32).fill(9);
export const open: { end(reason: string): void }[] = [];

export interface TestNode {
  readonly network: TcpNetwork;
  readonly recorder: JournalRecorder;
  readonly arrived: MessageEnvelope[];
  readonly requests: IncomingClientRequest[];
  readonly port: number;
}

export interface NodePlan {
  readonly id: string;
  readonly port: number;
  readonly incarnation?: number;
  readonly runId?: string;
  readonly key?: Uint8Array;
}

export async function startNode(
  { id, port, incarnation = 1, runId = 'run', key = secret }: NodePlan,
  members: NodePlan[],
): Promise<TestNode> {
  const recorder = new JournalRecorder([]);
  const self = { runId, secret: key, id, incarnation };
  const network = new TcpNetwork({ self, members, clients: ['load'], recorder });
  const arrived: MessageEnvelope[] = [];
  const requests: IncomingClientRequest[] = [];
  await network.start(port, {
    arrive: (envelope) => void arrived.push(envelope),
    request: (one) => void requests.push(one),
  });
  open.push(network);
  return { network, recorder, arrived, requests, port };
}

/** Polls until the condition holds, and throws after 10 s. */
export async function until(condition: () => boolean): Promise<void> {
  const deadline = performance.now() + 10_000;
  while (!condition()) {
    if (performance.now() > deadline) throw new Error('timed out after 10 s');
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

export function post(node: TestNode, seq: number, to = 'n2', from = 'n1'): string | undefined {
  const sent = { ...message('Ping', to, from), body: { seq } };
  const refusal = node.network.send(node.network.pack(sent), {
    incarnation: 1,
    seq,
    message: sent,
    bytes: 0,
    sentNs: 0,
  });
  node.network.flush();
  return refusal;
}

export const linkReasons = (node: TestNode, state: 'up' | 'down'): string[] =>
  node.recorder.of('link').flatMap((event) => (event.state === state ? [event.reason] : []));

export async function pair(): Promise<{ n1: TestNode; n2: TestNode; members: NodePlan[] }> {
  const members = [
    { id: 'n1', port: await freePort() },
    { id: 'n2', port: await freePort() },
  ];
  const [first, second] = members as [NodePlan, NodePlan];
  const n1 = await startNode(first, members);
  const n2 = await startNode(second, members);
  await until(() => linkReasons(n1, 'up').length > 0 && linkReasons(n2, 'up').length > 0);
  return { n1, n2, members };
}
