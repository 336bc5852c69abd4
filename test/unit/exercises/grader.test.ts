import { describe, expect, it } from 'vitest';
import type { AttemptGrade } from '../../../src-main/exercises/model/graded.ts';
import { buildExercise, objectiveYaml, playSteps } from './exercise-fixtures.ts';

const verdictsOf = ({ objectives }: AttemptGrade) => objectives.map(({ verdict }) => verdict);
const reasonOf = ({ objectives }: AttemptGrade) => objectives[0]?.reason;

describe('an objective', () => {
  const killed = buildExercise(objectiveYaml('did: { kill: leader }', 'when: leader elected'));

  it('is met by the action and its consequence, at the event that completes it', async () => {
    const graded = await playSteps(killed, { kill: 'leader' }, { wait: 'leader elected' });
    expect(verdictsOf(graded)).toEqual(['met']);
    expect(graded).toMatchObject({ solved: true, played: 'test' });
    expect(graded.objectives[0]?.event).toMatch(/^n[1-3]\/1\/\d+$/);
    expect(graded.tookMs).toBeGreaterThan(100);
  });

  it('is not met by a different action, and says what to do next', async () => {
    const graded = await playSteps(killed, { kill: 'follower' }, { after: '2s', say: 'Nothing' });
    expect(verdictsOf(graded)).toEqual(['not-yet']);
    expect(reasonOf(graded)).toMatch(
      /^You killed n\d \(a follower\), but this step asks you to kill the leader\. Next: click “Undo the fault”\. Currently n\d is the leader in term 1; n\d is down\.$/,
    );
  });

  it('restarts if a condition that must hold stops holding, and says so', async () => {
    const lasting = buildExercise(
      objectiveYaml(
        'did: kill',
        'when: 1 node is down',
        'when: 200 operations acknowledged, while: 1 node is down',
      ),
    );
    const graded = await playSteps(
      lasting,
      { kill: 'n2' },
      { after: '1s', restart: 'n2' },
      { after: '5s', say: 'Well' },
    );
    expect(reasonOf(graded)).toMatch(
      /^It is no longer true that exactly 1 node is down\. Next: click a node, then choose “Kill”\./,
    );
  });

  it('can require a period in which an event does not happen', async () => {
    const calm = buildExercise(objectiveYaml('did: kill', 'none: leader elected, for: 2s, within: 2100ms'));
    expect(verdictsOf(await playSteps(calm, { kill: 'follower' }, { after: '3s', say: 'Calm' }))).toEqual([
      'met',
    ]);
    const unrest = await playSteps(calm, { kill: 'leader' }, { after: '2s', say: 'An election' });
    expect(verdictsOf(unrest)).toEqual(['not-yet']);
    const tooLate = await playSteps(calm, { kill: 'leader' }, { after: '6s', say: 'Calm, but late' });
    expect(reasonOf(tooLate)).toMatch(
      /^That took longer than 2\.1 s\. Next: click a node, then choose “Kill”\./,
    );
  });

  it('distinguishes an election by timeout from a leadership transfer', async () => {
    const byTimeout = buildExercise(objectiveYaml('did: kill', 'when: leader elected by timeout'));
    const elected = { wait: 'leader elected' };
    expect(verdictsOf(await playSteps(byTimeout, { kill: 'leader' }, elected))).toEqual(['met']);
    const handedOver = await playSteps(byTimeout, { kill: 'follower' }, { transfer: 'follower' }, elected);
    expect(reasonOf(handedOver)).toMatch(
      /^Waiting until a node times out and wins the election\. Currently n\d is the leader in term 2;/,
    );
  });

  it('does not count an action that was rejected', async () => {
    const released = buildExercise(objectiveYaml('did: campaign', 'when: a leader, for: 1s'));
    const graded = await playSteps(
      released,
      { kill: 'n3' },
      { campaign: 'n3', refused: 'expected' },
      { after: '3s', say: 'n3 is dead' },
    );
    expect(reasonOf(graded)).toMatch(
      /^That action was rejected: n3 is down.* Next: click a node, then choose “Time out” to start an election\./,
    );
  });

  it('fails permanently if a forbidden condition becomes true', async () => {
    const careful = buildExercise(
      `${objectiveYaml('did: kill', 'when: a leader, for: 1s')}\nnever: [2 nodes are down]`,
    );
    const graded = await playSteps(
      careful,
      { kill: 'n2' },
      { kill: 'n3' },
      { restart: 'killed' },
      { after: '3s', say: '.' },
    );
    expect(verdictsOf(graded)).toEqual(['failed']);
    expect(reasonOf(graded)).toBe(
      'This exercise fails if exactly 2 nodes are down. Click “Start again” to try again.',
    );
  });

  it('remembers the node that an earlier moment referred to', async () => {
    const named = buildExercise(
      objectiveYaml(
        'did: { kill: follower }, as: $gone',
        'when: $gone is down',
        'did: restart',
        'when: $gone is up',
      ),
    );
    const steps = [
      { let: { $one: 'follower' } },
      { kill: '$one' },
      { after: '1s', restart: '$one' },
      { after: '1s', say: '.' },
    ];
    expect(verdictsOf(await playSteps(named, ...steps))).toEqual(['met']);
    const waiting = await playSteps(named, ...steps.slice(0, 2), { after: '1s', say: '.' });
    expect(reasonOf(waiting)).toMatch(/^Next: click a node that is down, then choose “Restart”\. /);
  });
});

describe('a button', () => {
  const offers = `offers: { red: { label: Write red, do: { put: { key: colour, value: red, awaited: false } } } }`;
  const pressed = buildExercise(`${offers}\n${objectiveYaml('did: red', 'when: red is acknowledged')}`);

  it('counts as clicked if the user performs its command in any way', async () => {
    for (const step of [{ offer: 'red' }, { put: { key: 'colour', value: 'red' } }])
      expect(verdictsOf(await playSteps(pressed, step, { after: '1s', say: '.' }))).toEqual(['met']);
    const other = await playSteps(
      pressed,
      { put: { key: 'colour', value: 'blue' } },
      { after: '1s', say: '.' },
    );
    expect(reasonOf(other)).toMatch(/^Next: click “Write red”\./);
  });

  it('with several operations is acknowledged when all of them are', async () => {
    const twice = (from: string) =>
      buildExercise(`offers:
  both: { label: Twice, do: [{ put: { key: c, value: red } }, { cas: { key: c, from: ${from}, to: blue } }] }
${objectiveYaml('did: both', 'when: both is acknowledged')}`);
    const pressing = [{ offer: 'both' }, { after: '1s', say: '.' }];
    expect(verdictsOf(await playSteps(twice('red'), ...pressing))).toEqual(['met']);
    expect(verdictsOf(await playSteps(twice('green'), ...pressing))).toEqual(['not-yet']);
  });
});

describe('a membership change', () => {
  it('distinguishes adding, promoting and removing a node', async () => {
    const grown = buildExercise(
      objectiveYaml(
        'did: { add: n4 }',
        'did: { promote: n4 }',
        'when: n4 is caught up',
        'did: { remove: n4 }',
      ),
    );
    const steps = [
      { add: { node: 'n4', as: 'learner' } },
      { wait: 'n4 is caught up' },
      { promote: 'n4' },
      { after: '1s', say: 'Four voters' },
    ];
    expect(reasonOf(await playSteps(grown, ...steps))).toMatch(/^Next: click n4, then choose “Remove”\./);
    expect(verdictsOf(await playSteps(grown, ...steps, { remove: 'n4' }, { after: '1s', say: '.' }))).toEqual(
      ['met'],
    );
  });
});

describe('a question', () => {
  const asked = buildExercise(`questions:
  - id: when
    ask: When?
    choices:
      - { say: At once, when: a node campaigns }
      - { say: Later, when: no leader, for: 50ms }
      - { say: Never, when: no leader, for: 1m }
${objectiveYaml('did: kill', 'when: leader elected')}`);

  it('takes the choice that became true first as the correct answer', async () => {
    const graded = await playSteps(asked, { kill: 'leader' }, { wait: 'leader elected' });
    expect(graded.questions).toMatchObject([{ id: 'when', answer: null, truth: 2, right: null }]);
  });
});

describe('a student who does more than was asked', () => {
  it('has still solved the exercise, because forbidden conditions apply only until it is solved', async () => {
    const careful = buildExercise(
      `${objectiveYaml('did: kill', 'when: a leader')}\nnever: [2 nodes are down]`,
    );
    const graded = await playSteps(
      careful,
      { kill: 'n2' },
      { after: '1s', kill: 'n3' },
      { after: '1s', say: '.' },
    );
    expect(graded.solved).toBe(true);
  });

  it('can click twice: the second click is rejected, and the first one counts', async () => {
    const killed = buildExercise(objectiveYaml('did: { kill: leader }', 'when: leader elected'));
    const graded = await playSteps(
      killed,
      { let: { $old: 'leader' } },
      { kill: '$old' },
      { kill: '$old', refused: 'expected' },
      { wait: 'leader elected' },
    );
    expect(graded.solved).toBe(true);
  });

  it('can partition a link from either end', async () => {
    const cut = buildExercise(objectiveYaml('did: { partition: n1 }', 'when: 1 operation acknowledged'));
    for (const links of [
      ['n1>n2', 'n2>n1'],
      ['n2>n1', 'n1>n2'],
    ])
      expect((await playSteps(cut, { partition: { links } }, { after: '2s', say: '.' })).solved).toBe(true);
    expect((await playSteps(cut, { partition: { isolate: 'n3' } }, { after: '2s', say: '.' })).solved).toBe(
      false,
    );
  });
});
