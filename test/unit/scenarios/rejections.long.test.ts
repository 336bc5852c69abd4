/** Tests what `refused` and `nodeDown.saying` match, and what the lab reports if they match nothing. */
import { describe, expect, it } from 'vitest';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../src-main/scenarios/options.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import { simulateSteps } from './simulate-steps.ts';

/** The steps, of which the last is rejected; the code; and words of the message. */
const CASES: readonly (readonly [steps: string[], code: string, words: string])[] = [
  [['stepping: off'], 'not-stepping', 'not in step mode'],
  [['stepping: on', 'stepping: on'], 'already-stepping', 'already in step mode'],
  [['step: 1, within: 1ms'], 'too-few-held-messages', 'no held messages'],
  [['release: { on: n2, from: n1 }'], 'too-few-held-messages', 'found 0, need at least 1'],
  [['release: { on: n2, count: 2, skip: 1 }'], 'too-few-held-messages', 'after skipping 1, need 2'],
  [['restart: killed'], 'no-matching-node', 'matches "killed"'],
  [['kill: n3', 'campaign: n3'], 'node-down', 'N3 IS DOWN'],
  [['pause: n3', 'release: { on: n3 }'], 'node-paused', 'n3 is paused'],
  [['resume: n2'], 'node-not-paused', 'n2 is not paused'],
  [['kill: n7'], 'unknown-node', 'no node n7'],
  [['remove: n3', 'kill: n3'], 'node-removed', 'n3 was removed'],
  [['clockFreeze: n2', 'clockDrift: { node: n2, rate: 1.01 }'], 'fault-conflict', 'conflicts with fault f1'],
  [['fullDisk: n2'], 'not-supported', 'needs real disks'],
  [['demote: follower', 'leave: joint'], 'not-joint', 'not in a joint configuration'],
  [['forgetLeader: n1'], 'rejected-by-node', 'is the leader of term 1'],
  [['demote: follower', 'promote: n1'], 'invalid-membership-change', 'already a voter'],
  [['options: { reads: lease }'], 'invalid-options', 'cannot be changed'],
  [['wipedDisk: n2', 'restart: n2'], 'start-failed', 'it has lost votes and entries'],
];

function expectRejection(steps: readonly string[], refused: string) {
  return simulateSteps(...steps.slice(0, -1), `${steps.at(-1)}, refused: ${JSON.stringify(refused)}`);
}

describe('a rejected step', () => {
  it.each(CASES)('%j has the code %s, and matches "%s"', async (steps, code, words) => {
    for (const refused of [code, words]) {
      const { failure, met, events } = await expectRejection(steps, refused);
      expect({ refused, failure, met }).toMatchObject({ refused, failure: null, met: [{ met: true }] });
      expect(events.filter((event) => 'refused' in event)).toMatchObject([{ refusedCode: code }]);
    }
  });

  it.each(['already-stepping', 'does not go step by step', 'not-step'])(
    'does not meet "refused: %s", and says which code to write',
    async (refused) => {
      const { met } = await expectRejection(['stepping: off'], refused);
      expect(met).toMatchObject([
        {
          met: false,
          measured:
            'The cluster is not in step mode. (code: not-stepping); to expect this rejection, write "refused: not-stepping"',
        },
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

it('names the line of each quote that does not match', async () => {
  const source = `format: quorum-lab/scenario
version: 1
title: Quotes
cluster: { nodes: 3 }
steps:
  - { resume: n2, refused: not paused }
  - repeat:
      times: 1
      steps:
        - stepping: off
          refused: not paused
  - wipedDisk: n2
  - { restart: n2, refused: allowed }
  - within: 10ms
    expect:
      - nodeDown: { node: n2, saying: it has LOST votes }
      - nodeDown: { node: n2, saying: it has forgotten votes }
  - end: run
expect:
  - nodeDown: { node: n2, saying: is damaged }
`;
  const scenario = parseScenario('quotes.yaml', source);
  const options = resolveProfileOptions(readProfile('raft-paper'), {});
  const plan = { scenario, source, nodes: createInitialNodeIds(3), options, seed: 1 };
  const { performed } = await new VirtualTimeScenarioRun(plan, () => undefined).perform();
  expect(performed.met.map(({ met, measured }) => met || measured.split('; ').at(-1))).toEqual([
    true,
    'to expect this rejection, write "refused: not-stepping" in line 11',
    true,
    '"saying" in line 17 must quote words of the node\'s error',
    '"saying" in line 20 must quote words of the node\'s error',
  ]);
});
