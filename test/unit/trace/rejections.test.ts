import { expect, it } from 'vitest';
import { createEventDescriber } from '../../../src-main/trace/wording/describe.ts';
import { listEvents, queryScenario } from '../../outages/simulate-scenario.ts';

const LOG_REPAIR = {
  cluster: { logs: { n1: [1, 3, 3], n2: [1, 2], n3: [1, 3, 3] } },
  steps: [{ campaign: 'n1' }],
};
const PREEMPTED_LEADER = {
  cluster: { nodes: 3, protocol: 'paxos', awaitLeader: false, options: { checkQuorum: false } },
  steps: [
    { campaign: 'n1' },
    { wait: 'n1 is leader' },
    { isolate: 'n1' },
    { campaign: 'n2' },
    { wait: 'n2 is leader' },
    { partition: { links: 'between n1 and n2' } },
    { heal: 'n1' },
    { wait: 'n1 is follower' },
  ],
};

it.each([
  ['raft', LOG_REPAIR, 'n2', 'AppendEntries'],
  ['paxos', PREEMPTED_LEADER, 'n3', 'Heartbeat'],
])(
  'a leader of %s learns of a rejection, and does not reject its own message',
  async (protocol, fields, peer, what) => {
    const stored = await queryScenario(fields, 1, async (ask) => {
      const filter = { kinds: ['refuse' as const] };
      const { events } = await ask('events', { fromNs: 0, toNs: 1e12, limit: 100, filter });
      return events.map(({ text }) => text);
    });
    const heads = stored
      .map((text) => text.split(':')[0])
      .filter((head) => head?.includes(what) && head.includes('n1'));
    expect(new Set(heads)).toEqual(
      new Set([`${peer} rejects ${what} from n1`, `n1 learns that ${peer} rejected its ${what}`]),
    );
    const streamed = (await listEvents(fields, 1)).map(createEventDescriber(protocol));
    expect(streamed).toEqual(expect.arrayContaining(stored));
  },
);
