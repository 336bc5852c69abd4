/** Sends the same generated messages over TCP and over the simulation's network, and compares what arrives. */
import { afterEach, expect, it } from 'vitest';
import type { Message } from '../../../src-main/consensus/replica.ts';
import type { MessageEnvelope, Network } from '../../../src-main/node/host/ports.ts';
import { SimulatedLinks } from '../../../src-main/simulation/engine/links.ts';
import { RandomStreams } from '../../../src-main/simulation/engine/streams.ts';
import { VirtualTimeline } from '../../../src-main/simulation/engine/timeline.ts';
import { VirtualNetwork } from '../../../src-main/simulation/engine/virtual-network.ts';
import { sized } from '../../support/full-size.ts';
import { Random } from '../../twins/random.ts';
import { freePort } from '../node/free-port.ts';
import { linkReasons, open, startNode, until } from '../node/tcp-pair.ts';
import { quiet } from './plain-schedule.ts';

afterEach(() => {
  for (const one of open.splice(0)) one.end('the test is over');
});

const NODES = ['n1', 'n2', 'n3'];
const TEXTS = ['', 'x', 'ü 漢 🙂', '"\\\n\0', 'y'.repeat(20_000)];

function generateMessage(random: Random, from: string): Message {
  const big = (): number => random.pick([0, 1, 2 ** 31, 2 ** 53 - 100]);
  const [first, term] = [big() + 1, big()];
  const entries = (more: object): object[] =>
    Array.from({ length: random.pick([0, 1, 12]) }, (_, at) => ({
      index: first + at,
      term,
      kind: random.pick(['command', 'no-op']),
      data: random.pick(TEXTS),
      ...random.pick([{}, { id: `c1/${at}` }]),
      ...more,
    }));
  const data = Uint8Array.from({ length: random.pick([0, 1, 3_000]) }, () => random.integer(0, 255));
  const [type, body] = random.pick<[string, object]>([
    [
      'AppendEntries',
      { prevLogIndex: first - 1, prevLogTerm: term, entries: entries({}), leaderCommit: big(), round: 1 },
    ],
    ['Accept', { entries: entries({}), chosenTo: big() }],
    ['Promise', { entries: entries({ ballot: big() }), chosenTo: big() }],
    ['RequestVoteReply', { granted: false, reason: random.pick(TEXTS) }],
    ['ReadIndexReply', { context: big(), index: null }],
    [
      'InstallSnapshot',
      { lastIndex: first, hash: big(), configuration: { voters: NODES, storage: {} }, offset: 0, data },
    ],
  ]);
  return { type, from, to: random.pick([...NODES.filter((id) => id !== from), 'n9']), term, body };
}

/** Groups messages by their link, because only one link keeps an order. */
function byLink(arrived: readonly MessageEnvelope[]): object {
  const comparable = arrived.map(({ incarnation, seq, message }) => {
    const { data } = message.body as { data?: Uint8Array };
    return {
      incarnation,
      seq,
      ...message,
      body: { ...message.body, data: data && Buffer.from(data).toString('hex') },
    };
  });
  return Object.groupBy(comparable, ({ from, to }) => `${from}>${to}`);
}

it.each(Array.from({ length: sized(2, 50) }, (_, at) => at + 1))(
  'the real and the virtual network deliver the messages of seed %i alike',
  async (seed) => {
    const random = new Random(seed);
    const members = [];
    for (const id of NODES) members.push({ id, port: await freePort() });
    const nodes = await Promise.all(members.map((member) => startNode(member, members)));
    await until(() => nodes.every((node) => linkReasons(node, 'up').length === NODES.length - 1));
    const timeline = new VirtualTimeline();
    const links = new SimulatedLinks(timeline, new RandomStreams(seed), quiet, quiet);
    const arrived: MessageEnvelope[] = [];
    const senders = nodes.map(({ network }, at) => {
      const id = NODES[at] as string;
      const virtual = new VirtualNetwork(
        id,
        links,
        (one) => NODES.includes(one),
        (_, envelope) => arrived.push(envelope),
      );
      return { id, networks: [network, virtual] as Network[] };
    });

    let accepted = 0;
    for (let seq = 1; seq <= 150; seq++) {
      const { id, networks } = random.pick(senders);
      const message = generateMessage(random, id);
      const envelope = { incarnation: 1, seq, message, bytes: 0, sentNs: 0 };
      const [real, virtual] = networks.map((network) => network.send(network.pack(message), envelope));
      expect(real).toBe(virtual);
      if (real === undefined) accepted++;
      if (random.next() < 0.3) for (const network of networks) network.flush();
    }
    for (const { networks } of senders) for (const network of networks) network.flush();
    while (timeline.next(Infinity));
    await until(() => nodes.flatMap((node) => node.arrived).length >= accepted);

    expect(arrived).toHaveLength(accepted);
    expect(byLink(nodes.flatMap((node) => node.arrived))).toEqual(byLink(arrived));
  },
);
