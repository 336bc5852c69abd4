/** Generates a scenario with several difficult elections. */
import { Random } from '../twins/random.ts';

/** A step that the state of the cluster may rule out. */
const optional = (step: object): object => ({ ...step, refused: 'allowed' });

export function generateElections(seed: number): object {
  const random = new Random(seed);
  const isRaft = seed % 4 !== 0;
  const nodes = random.pick([3, 4, 5, 7]);
  const ms = (min: number, max: number): string => `${random.integer(min, max)}ms`;
  const pickFault = (): object =>
    random.pick([
      { loss: { on: 'all', share: `${random.integer(10, 50)}%` } },
      { delay: { on: 'all', by: ms(10, 130) } },
      { duplicate: { on: 'all', share: '30%' } },
      { reorder: { on: 'all', share: '40%', by: ms(50, 300) } },
      { partition: { isolate: 'follower' } },
      { partition: { halves: 'random' } },
      {
        loss: {
          on: `to n${random.integer(1, nodes)}`,
          share: '100%',
          messages: isRaft ? 'AppendEntries' : 'Accept',
        },
      },
      { slowDisk: { node: random.pick(['all', 'follower']), write: ms(20, 250) } },
      { pause: 'follower', for: ms(200, 900) },
      { kill: 'follower' },
    ]);
  const generateEpisode = (): object[] => [
    { let: { $old: 'leader' } },
    optional(pickFault()),
    optional(pickFault()),
    optional({
      after: ms(0, 200),
      ...random.pick([{ kill: '$old' }, { pause: '$old' }, { partition: { isolate: '$old' } }]),
    }),
    { after: ms(300, 1_500), heal: 'all' },
    { after: '1s', wait: { operations: 2 } },
  ];
  const joint = {
    add: { node: `n${nodes + 1}`, as: 'voter' },
    demote: 'follower',
    transition: 'joint-explicit',
  };
  return {
    cluster: {
      nodes,
      profile: 'raft-paper',
      protocol: isRaft ? 'raft' : 'paxos',
      options: {
        checkQuorum: random.pick([true, false]),
        ...(isRaft && { preVote: random.pick([true, false]) }),
      },
    },
    workload: { clients: 1, perSecond: 20 },
    steps: [
      ...generateEpisode(),
      ...(isRaft ? [{ transfer: 'follower' }, joint] : []),
      ...generateEpisode(),
      ...(isRaft ? [{ leave: 'joint' }] : []),
      ...generateEpisode().slice(0, -2),
      { after: '1s', end: 'run' },
    ],
  };
}
