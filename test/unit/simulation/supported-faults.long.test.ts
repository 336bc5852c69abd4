/** Neither generator of random faults may draw a fault that its engine always rejects. */
import { describe, expect, it } from 'vitest';
import { getProtocol } from '../../../src-main/consensus/protocols.ts';
import { validateCrashPoint } from '../../../src-main/node/faults/validate-crash-point.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { NemesisActionGenerator } from '../../../src-main/scenarios/performing/nemesis-action-generator.ts';
import { generateMixedSchedule, generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import {
  explainMissingFault,
  getAbilities,
  type Abilities,
} from '../../../src-main/trace/model/coverage/abilities.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';

describe.each(['raft', 'paxos', 'basic-paxos'] as const)('with %s', (protocol) => {
  function expectSupported(faults: readonly Fault[], missing: Abilities): void {
    expect(new Set(faults.map(({ type }) => type)).size).toBeGreaterThan(10);
    const reasons = faults.flatMap(
      (fault) => explainMissingFault(missing, fault) ?? validateCrashPoint(protocol, fault) ?? [],
    );
    expect(reasons).toEqual([]);
  }

  it('random schedules contain only faults of the simulation', () => {
    const actions = Array.from({ length: 100 }, (_, seed) => [
      ...generateMixedSchedule(seed, { protocol }).actions,
      ...generateSchedule(seed, { protocol }).actions,
    ]).flat();
    const faults = actions.flatMap((action) => (action.kind === 'fault' ? action.fault : []));
    expectSupported(faults, getAbilities({ protocol, engine: 'simulation' }));
  });

  it.each([{ engine: 'simulation' }, { engine: 'process' }] as const)(
    'the nemesis draws only faults that work with %o',
    (limits) => {
      const missing = getAbilities({ protocol, ...limits });
      const generator = new NemesisActionGenerator(createSeededRandom(1), undefined, protocol, missing);
      const nodes = ['n1', 'n2', 'n3'];
      const { defaults: options } = getProtocol(protocol).options;
      const view = { nodes, leader: 'n1', expendable: nodes, exchangeable: nodes, free: ['n4'], options };
      const actions = Array.from({ length: 1_000 }, () => generator.draw(generator.kind(), view));
      expectSupported(
        actions.flatMap((action) => (action !== undefined && 'fault' in action ? action.fault : [])),
        missing,
      );
    },
  );
});
