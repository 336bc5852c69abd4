/** Tests that the table of abilities limits scenarios and the nemesis. */
import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { assertPlatformSupportsScenario } from '../../../../src-main/scenarios/cluster-setup.ts';
import { NemesisActionGenerator } from '../../../../src-main/scenarios/performing/nemesis-action-generator.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { getAbilities, withoutAbilities } from '../../../../src-main/trace/model/coverage/abilities.ts';

const abilities = withoutAbilities(
  ['duplicate', 'partition', 'crash-points', 'random-disk-delays', 'stepping', 'transfer'],
  'it is a toy',
);

function check(step: string): void {
  const text = `format: quorum-lab/scenario
version: 1
title: Mine
cluster: { nodes: 3, profile: raft-paper }
steps:
  - ${step}
  - end: run
`;
  const file = 'mine.yaml';
  assertPlatformSupportsScenario(
    parseScenario(file, text),
    { file, text },
    { id: 'toy', name: 'toy', abilities },
  );
}

describe('the table of abilities', () => {
  it('combines the system and the protocol', () => {
    const missing = getAbilities({ systemAbilities: abilities, protocol: 'paxos' });
    expect(missing).toMatchObject({
      step: 'it is a toy',
      transfer: 'it is a toy',
      'change-membership': 'Paxos membership is fixed when the cluster starts',
    });
    expect(getAbilities({ protocol: 'raft' })).toEqual({});
  });

  it('limits the simulation to faults that need no real disk', () => {
    const missing = getAbilities({ engine: 'simulation' });
    expect(Object.keys(missing)).toEqual(['failing-sync', 'full-disk', 'bit-rot', 'stale-disk']);
  });

  it.each([
    'duplicate: { on: all, share: 0.5 }',
    'partition: { isolate: leader }',
    'kill: { node: n1, at: truncate-before-write }',
    'slowDisk: { node: n1, write: { exponential: { mean: 9ms } } }',
    'nemesis: { for: 5s, weights: { slow-disk: 1 } }',
    'repeat: { times: 2, steps: [{ transfer: n2 }] }',
    'nemesis: { for: 5s, weights: { bridge: 1 } }',
  ])('rejects a step that the system lacks, with its line and the reason: %s', (step) => {
    expect(() => check(step)).toThrow(
      /^mine\.yaml:6:\d+: "Mine" cannot run: toy does not support .*: it is a toy\.$/,
    );
  });

  it.each([
    'kill: n1',
    'slowDisk: { node: n1, write: 9ms }',
    'nemesis: { for: 5s }',
    '{ transfer: n2, refused: allowed }',
  ])('accepts %s', (step) => {
    expect(() => check(step)).not.toThrow();
  });

  it('keeps the nemesis from drawing what is missing', () => {
    const weights = {
      kill: 1,
      'kill-at-point': 1,
      'one-way': 1,
      duplicate: 1,
      transfer: 1,
      pause: 1,
      loss: 1,
    };
    const missing = getAbilities({ systemAbilities: { ...abilities, pause: 'it is a toy' } });
    const generator = new NemesisActionGenerator(createSeededRandom(1), weights, 'raft', missing);
    expect(new Set(Array.from({ length: 200 }, () => generator.kind()))).toEqual(new Set(['kill', 'loss']));
  });
});
