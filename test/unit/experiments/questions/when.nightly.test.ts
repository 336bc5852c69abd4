/** Checks the numbers that the form gives for ordinary questions, and for each part of the "when" clause. */
import { describe, expect, it } from 'vitest';
import { createQuestion } from '../../../../src-main/experiments/questions/create-question.ts';
import { QUESTION_EVENTS, QUESTION_WHO } from '../../../../src-main/experiments/questions/question-events.ts';
import { runPoint, toExperiment } from '../../../questions/ask.ts';

const NEAR = { roundTripMs: 0 };

/** @param expected For each row, a number or a range. */
async function expectRows(field, trials, [measure, parameter, choices], expected) {
  const experiment = toExperiment(createQuestion(measure, parameter, choices));
  const found = [];
  for (const point of experiment.chosen) found.push((await runPoint(experiment, point, trials))[field]);
  const fit = (value, at) => {
    const [min, max = min] = [expected[at]].flat();
    return value !== null && value >= min && value <= max ? expected[at] : value;
  };
  expect(found.map(fit)).toEqual(expected);
}

describe('the median', () => {
  it.each([
    [
      'failover with 3 and 5 nodes',
      30,
      ['failover', 'nodes', { values: '3, 5' }],
      [
        [215, 250],
        [195, 220],
      ],
    ],
    [
      'the election time with two ranges',
      40,
      ['election', 'timeout', { values: '150-155, 150-200' }],
      [
        [230, 400],
        [150, 190],
      ],
    ],
    [
      "failover with etcd's timers",
      20,
      ['failover', 'nodes', { values: '3', setup: { profile: 'etcd' } }],
      [[1_150, 1_400]],
    ],
    ['leader changes with and without PreVote', 3, ['leaderChanges', 'preVote'], [0, 3]],
    [
      'write latency with a delay',
      2,
      ['writeLatency', 'delay', { values: '1, 40 ms' }],
      [
        [3, 3.5],
        [81, 82],
      ],
    ],
    [
      'write latency with slow followers',
      2,
      ['writeLatency', 'who', { values: 'nobody, follower, twoFollowers', setup: NEAR }],
      [
        [1.5, 2.5],
        [1.5, 2.5],
        [200, 202],
      ],
    ],
    [
      'failover with Raft and Paxos',
      20,
      ['failover', 'protocol'],
      [
        [195, 225],
        [195, 225],
      ],
    ],
    ['staleness by read mode', 2, ['staleness', 'reads', { values: 'read-index, stale' }], [0, [500, 1_300]]],
    [
      "write latency with the leader's slow disk",
      2,
      ['writeLatency', 'size', { setup: { ...NEAR, profile: 'raft-paper' } }],
      [
        [2, 3],
        [11, 12],
        [51, 52],
        [200, 202],
      ],
    ],
    [
      'the outage of a crash and of a transfer',
      10,
      ['unavailable', 'event', { values: 'killed, transfer', setup: NEAR }],
      [
        [130, 200],
        [1, 4],
      ],
    ],
  ])('of %s', (_, trials, question, expected) => expectRows('median', trials, question, expected));

  it('of the outage after two crashes is a lower bound without a quorum', () =>
    expectRows('medianAtLeast', 2, ['unavailable', 'nodes'], [[2_990, 3_010], [2_990, 3_010], 0]));
});

describe('the number of trials with', () => {
  it.each([
    ['an election under message loss', 20, ['leaderChanges', 'loss', { values: '1, 5%' }], [0, [10, 16]]],
    [
      'a new leader after a pause',
      30,
      ['leaderChanges', 'size', { setup: { ...NEAR, nodes: 5 } }],
      [0, [1, 7], [26, 30], 30],
    ],
    ['lost writes after a power loss', 3, ['lostWrites', 'event'], [0, 0, 3]],
  ])('%s', (_, trials, question, expected) => expectRows('affected', trials, question, expected));
});

it('affects the nodes that the clause names', () => {
  const choices = { values: Object.keys(QUESTION_WHO).join(', '), event: 'delayed', setup: { nodes: 5 } };
  const [usual, slow] = [
    [21, 22],
    [221, 222],
  ];
  return expectRows('median', 1, ['writeLatency', 'who', choices], [slow, usual, usual, slow, slow, slow]);
});

it('replaces a leader whose heartbeats are delayed beyond the election timeout', () => {
  const choices = { who: 'leader', event: 'delayed', values: '10, 400 ms' };
  return expectRows('affected', 3, ['leaderChanges', 'size', choices], [0, 3]);
});

describe('an event of the leader', () => {
  const EFFECTS = {
    nothing: ['leaderChanges', {}, 0],
    killed: ['leaderChanges', {}, 1],
    paused: ['unavailable', { size: '60 ms' }, [59, 61]],
    cutOff: ['leaderChanges', {}, 1],
    flapping: ['leaderChanges', {}, 3],
    delayed: ['writeLatency', { size: '30 ms' }, [81, 82]],
    lossy: ['leaderChanges', { size: '100%' }, 1],
    slowDisk: ['writeLatency', { size: '500 ms' }, [500, 530]],
    transfer: ['failover', {}, [20, 50]],
    powerLoss: ['leaderChanges', {}, 1],
    lyingDisks: ['lostWrites', {}, 0],
  };

  it.each(Object.keys(QUESTION_EVENTS))('has its effect: %s', (event) => {
    const [measure, choices, expected] = EFFECTS[event];
    const question = [measure, 'nodes', { values: '5', who: 'leader', event, ...choices }];
    expect(createQuestion(...question)).toMatchObject({ who: 'leader', event });
    return expectRows('median', 1, question, [expected]);
  });
});
