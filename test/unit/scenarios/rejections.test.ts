/** Tests what `refused` and `nodeDown.saying` match: codes, current texts, and the texts of earlier releases. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { containsText } from '../../../src-main/scenarios/performing/contains-text.ts';
import { EARLIER_WORDING } from '../../../src-main/scenarios/performing/earlier-wording.ts';
import { simulateSteps } from './simulate-steps.ts';

/** The steps, of which the last is rejected; the code; and the messages that releases printed for it. */
const CASES: readonly (readonly [steps: string[], code: string, ...released: string[]])[] = [
  [
    ['stepping: off'],
    'not-stepping',
    'The cluster is not in step mode.',
    'The cluster does not go step by step.',
  ],
  [
    ['stepping: on', 'stepping: on'],
    'already-stepping',
    'The cluster is already in step mode.',
    'The cluster goes step by step already.',
  ],
  [
    ['step: 1, within: 1ms'],
    'too-few-held-messages',
    'There are no held messages.',
    'No message is held anywhere.',
  ],
  [
    ['release: { on: n2, from: n1 }'],
    'too-few-held-messages',
    'Too few matching messages are held for n2: found 0, need at least 1.',
    'n2 holds 0 such messages, not any.',
  ],
  [
    ['release: { on: n2, count: 2, skip: 1 }'],
    'too-few-held-messages',
    'n2 holds 0 such messages behind the 1 to skip, not 2.',
  ],
  [['restart: killed'], 'no-matching-node', 'No node currently matches "killed".', 'There is no killed now.'],
  [
    ['kill: n3', 'campaign: n3'],
    'node-down',
    'n3 is down and cannot receive commands.',
    'n3 is down and cannot hear a command.',
  ],
  [
    ['pause: n3', 'release: { on: n3 }'],
    'node-paused',
    'n3 is paused and cannot release held messages.',
    'n3 is paused and cannot release anything.',
  ],
  [['resume: n2'], 'node-not-paused', 'n2 is not paused.'],
  [
    ['kill: n7'],
    'unknown-node',
    'There is no node n7 in this cluster. Its nodes are n1, n2, n3.',
    'There is no node n7 in this cluster; it has n1, n2, n3.',
  ],
  [
    ['remove: n3', 'kill: n3'],
    'node-removed',
    'n3 was removed from this cluster; it has n1, n2.',
    'There is no node n3 in this cluster. Its nodes are n1, n2.',
    'There is no node n3 in this cluster; it has n1, n2.',
  ],
  [
    ['clockFreeze: n2', 'clockDrift: { node: n2, rate: 1.01 }'],
    'fault-conflict',
    'Cannot inject clock-drift on n2: it conflicts with fault f1 (clock-freeze) on the same node. Heal that fault first.',
    'clock-drift on n2 contradicts the fault f1, clock-freeze on the same node: end that first.',
  ],
  [
    ['fullDisk: n2'],
    'not-supported',
    'The simulation does not support full-disk, which needs real disks.',
    'The simulation has no full-disk; it needs real disks.',
  ],
  [
    ['demote: follower', 'leave: joint'],
    'not-joint',
    'The cluster is not in a joint configuration.',
    'The configuration is not joint.',
  ],
  [
    ['campaign: n1'],
    'rejected-by-node',
    'n1 rejected the command: n1 is already the leader of term 1.',
    'n1 refused: n1 leads term 1 already.',
  ],
  [
    ['demote: follower', 'promote: n1'],
    'invalid-membership-change',
    'n1 is already a voter.',
    'n1 is a voter already.',
  ],
  [['options: { reads: lease }'], 'invalid-options'],
  [
    ['wipedDisk: n2', 'restart: n2'],
    'start-failed',
    'it has lost votes and entries',
    'it has forgotten votes and entries',
    'it was deleted or replaced',
  ],
];

function expectRejection(steps: readonly string[], refused: string) {
  return simulateSteps(...steps.slice(0, -1), `${steps.at(-1)}, refused: ${JSON.stringify(refused)}`);
}

describe('a rejected step', () => {
  it.each(CASES)('%j has the code %s, and matches its released texts', async (steps, code, ...texts) => {
    for (const refused of [code, ...texts]) {
      const { failure, met, events } = await expectRejection(steps, refused);
      expect({ refused, failure, met }).toMatchObject({ refused, failure: null, met: [{ met: true }] });
      expect(events.filter((event) => 'refused' in event)).toMatchObject([{ refusedCode: code }]);
    }
  });

  it.each(CASES)('%j matches no text of another rejection', async (steps, code) => {
    const message = (await expectRejection(steps, 'expected')).met[0]?.measured ?? '';
    const others = CASES.flatMap(([, other, ...texts]) => (other === code ? [] : texts));
    expect(others.filter((text) => containsText(message, text))).toEqual([]);
  });

  it.each(['already-stepping', 'The cluster goes step by step already', 'not-step'])(
    'does not meet "refused: %s", and shows its own code',
    async (refused) => {
      const { met } = await expectRejection(['stepping: off'], refused);
      expect(met).toMatchObject([
        { met: false, measured: 'The cluster is not in step mode. (code: not-stepping)' },
      ]);
    },
  );

  it('fails the scenario with its code if no rejection is expected', async () => {
    expect((await simulateSteps('resume: n2')).failure).toMatch(
      /n2 is not paused\. \(code: node-not-paused\)$/,
    );
  });

  it('leaves the options unchanged for a node that restarts', async () => {
    const { failure, cluster } = await simulateSteps(
      'options: { reads: lease }, refused: allowed',
      'restart: n2',
    );
    expect(failure).toBeNull();
    expect(cluster.options.reads).toBe('log');
  });
});

it('matches the error of a node that is down in the words of earlier releases', async () => {
  const sayings = ['it has lost votes', 'it has forgotten votes', 'with it went votes', 'is damaged'];
  const expectations = sayings.map((saying) => `{ nodeDown: { node: n2, saying: ${saying} } }`).join(', ');
  const { met } = await simulateSteps(
    'wipedDisk: n2',
    'restart: n2, refused: allowed',
    `expect: [${expectations}], within: 10ms`,
  );
  expect(met.map((expectation) => expectation.met)).toEqual([true, true, true, false]);
});

it('has a current phrase in the sources for every earlier wording', () => {
  const root = path.resolve(import.meta.dirname, '../../../src-main');
  const sources = ['cluster', 'consensus', 'control', 'node', 'scenarios', 'systems', 'trace/model']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        path.join(root, folder, name),
      ),
    )
    .filter((file) => file.endsWith('.ts') && !file.endsWith('earlier-wording.ts'))
    .map((file) => readFileSync(file, 'utf8').toLowerCase())
    .join('\n');
  const missing = EARLIER_WORDING.flatMap(([current]) => current.split(/\{\d\}/)).filter(
    (words) => !sources.includes(words.toLowerCase()),
  );
  // The sources compose these phrases from parts.
  expect(missing).toEqual(['a Basic Paxos node never reaches the crash point', ', need at least 1']);
});
