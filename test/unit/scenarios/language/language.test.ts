import { describe, expect, it } from 'vitest';
import { CONDITION_EXAMPLES, parseCondition } from '../../../../src-main/scenarios/language/condition.ts';
import { parseScenario, listBuiltInScenarios } from '../../../../src-main/scenarios/scenario.ts';
import { schemaInFile, schemaText } from '../../../golden/schemas.ts';

const head = `format: quorum-lab/scenario
version: 1
title: A test
cluster: { nodes: 5, profile: raft-paper }
`;

/** Returns a five-node scenario with the given steps, one per line. */
function withSteps(...steps: string[]): string {
  return `${head}steps:\n${[...steps, 'end: run'].map((step) => `  - { ${step} }\n`).join('')}`;
}

const parse = (text: string) => parseScenario('a.yaml', text);
const firstStep = (step: string) => parse(withSteps(step)).steps[0];

describe('a fault in a step', () => {
  it.each([
    [
      'partition: { groups: [[n1, n2], [rest]] }',
      { kind: 'partition', shape: { groups: [['n1', 'n2'], ['rest']] } },
    ],
    ['partition: { isolate: leader }', { kind: 'partition', shape: { isolate: 'leader' } }],
    ['partition: { bridge: n3 }', { kind: 'partition', shape: { bridge: 'n3' } }],
    [
      'partition: { oneWay: { from: n1, to: n2 } }',
      { kind: 'partition', shape: { oneWay: { from: 'n1', to: 'n2' } } },
    ],
    [
      'delay: { on: from leader, by: { normal: { mean: 20ms, deviation: 5ms } } }',
      {
        kind: 'links',
        on: [{ from: 'leader', both: false }],
        fault: { type: 'delay', delay: { kind: 'normal', meanMs: 20, deviationMs: 5 } },
      },
    ],
    [
      'delay: { wan: { n1: virginia, n2: ireland } }',
      { kind: 'regions', regions: { n1: 'virginia', n2: 'ireland' } },
    ],
    [
      'loss: { on: [n1>n2, of n3], share: 10%, messages: RequestVote }',
      {
        kind: 'links',
        on: [
          { from: 'n1', to: 'n2', both: false },
          { from: 'n3', both: true },
        ],
        fault: { type: 'loss', share: 0.1, messages: ['RequestVote'] },
      },
    ],
    [
      'hold: { on: between n1 and n2 }',
      { kind: 'links', on: [{ from: 'n1', to: 'n2', both: true }], fault: { type: 'hold' } },
    ],
    [
      'kill: { node: leader, at: vote-before-write }',
      { kind: 'node', node: 'leader', fault: { type: 'kill', point: 'vote-before-write' } },
    ],
    [
      'clockStep: { node: n1, by: -2s }',
      { kind: 'node', node: 'n1', fault: { type: 'clock-step', byMs: -2_000 } },
    ],
    [
      'slowDisk: { node: n1, write: 20ms }',
      { kind: 'node', node: 'n1', fault: { type: 'slow-disk', write: { kind: 'fixed', ms: 20 } } },
    ],
    ['fault: { type: bit-rot, node: n2 }', { kind: 'whole', fault: { type: 'bit-rot', node: 'n2' } }],
  ])('%s is parsed into a fault', (step, draft) => {
    const [field = ''] = step.split(':');
    expect((firstStep(step) as unknown as Record<string, unknown>)[field]).toEqual(draft);
  });

  it('can have a duration, and a name by which it is healed', () => {
    expect(parse(withSteps('pause: n2, for: 5s, as: nap', 'heal: nap')).steps).toMatchObject([
      { for: 5_000, as: 'nap' },
      { heal: 'nap' },
      { end: 'run' },
    ]);
  });

  it.each([
    ['partition: { groups: [[n1], [n9]] }', 'there is no node n9 in a cluster of 5 (in steps.0.partition)'],
    ['delay: { on: all, by: -5ms }', '"-5ms" is negative; a duration must be zero or more'],
    ['reset: { on: all, every: 0ms }', 'resets must be at least 1ms apart'],
    ['cpuStall: { node: n1, busy: 2s, every: 1s }', '"busy" must be shorter than "every"'],
    ['clockStrobe: { node: n1, by: 10ms, every: 0ms }', 'must be greater than 0'],
    ['loss: { on: all, share: 10 }', 'for a percentage, write 10%'],
    ['loss: { on: all, share: 120% }', 'at least 0 and at most 100%'],
    [
      'loss: { on: nobody, share: 10% }',
      '"nobody" is not a valid link selector (in steps.0.loss.on).\nExamples: all, from leader',
    ],
    ['loss: { on: n1>n1, share: 10% }', 'a link must connect two different nodes'],
    ['hold: { on: all, messages: Vote }', 'Expected a list of message types such as [RequestVote'],
    ['kill: { node: n1, at: lunch }', 'The crash point must be one of receive'],
    ['heal: cut', 'no earlier step names a fault "cut"'],
    ['wait: all is well', 'unknown condition "all is well".\nExamples:'],
    ['campaign: $old', '$old is not defined; add an earlier step such as let: { $old: leader }'],
    ['campaign: n1, for: 5s', '"for" applies only to faults'],
    ['at: 1s, after: 2s, kill: n1', '"at" and "after" cannot be combined'],
    ['repeat: { steps: [{ kill: n1 }] }', 'specify a count (times: 3), a duration (for: 10s)'],
    ['repeat: { times: 2, steps: [{ kill: n8 }] }', 'there is no node n8'],
    ['nemesis: { for: 5s, weights: { kill: 0 } }', 'at least one weight must be greater than 0'],
    ['expect: [{ writesGoOn: { during: cut } }]', 'no earlier step names a fault "cut"'],
    ['expect: [{ noLeaderChange: { for: 1s, during: cut } }]', 'specify exactly one of "for" and "during"'],
  ])('%s is rejected with its line and column', (step, sentence) => {
    expect(() => parse(withSteps(step))).toThrow(sentence);
    expect(() => parse(withSteps(step))).toThrow(/^a\.yaml:6:\d+: /);
  });
});

describe('a condition', () => {
  it.each(CONDITION_EXAMPLES)('"%s" is parsed', (sentence) => {
    expect(parseCondition(sentence)).toBeDefined();
  });

  it('can refer to nodes, roles and numbers', () => {
    expect(parseCondition('n2 is leader')).toEqual({ kind: 'role', node: 'n2', role: 'leader' });
    expect(parseCondition('entry 100 committed everywhere')).toEqual({
      kind: 'entry',
      index: 100,
      stage: 'committed',
      where: 'everywhere',
    });
    expect(parseCondition('slot 7 chosen on n2')).toEqual(parseCondition('entry 7 committed on n2'));
    expect(parseCondition('slot 7 not chosen')).toEqual(parseCondition('entry 7 not committed'));
    expect(parseCondition('slot 7 accepted')).toEqual(parseCondition('entry 7 appended'));
    expect(parseCondition('ballot 201 reached on n1')).toEqual(parseCondition('term 201 reached on n1'));
    expect(parseCondition('a node truncates')).toEqual({ kind: 'truncates' });
    expect(parseCondition('$old truncates')).toEqual({ kind: 'truncates', node: '$old' });
  });
});

describe('several conditions', () => {
  it('can be joined with "or" if each is valid', () => {
    const either = {
      kind: 'either',
      of: [
        { kind: 'role', node: 'n3', role: 'leader' },
        { kind: 'refuses', node: 'n2' },
      ],
    };
    expect(parseCondition('n3 is leader or n2 refuses')).toEqual(either);
    expect(parseCondition('n3 is leader or the sun shines')).toBeUndefined();
  });

  it('cannot refer to an unknown node or fault', () => {
    expect(() => parse(withSteps('wait: n3 is leader or n9 is connected'))).toThrow('there is no node n9');
    expect(() => parse(withSteps('when: no leader or cut is over, kill: n1'))).toThrow(
      'no earlier step names a fault "cut"',
    );
  });
});

describe('a membership change that is not awaited', () => {
  it('leaves the membership undetermined, so later steps can name the same node', () => {
    const steps = ['remove: n2, awaited: false', 'remove: n2, awaited: false', 'campaign: n2'];
    expect(() => parse(withSteps(...steps))).not.toThrow();
  });

  it.each(['transfer: n2, awaited: false', 'kill: n1, awaited: false'])('%s is rejected', (step) => {
    expect(() => parse(withSteps(step))).toThrow('"awaited" applies here only to a membership change');
  });
});

describe('a stable phase', () => {
  it('lists the healthy nodes and the expected progress', () => {
    const step = 'stable: { healthy: [n1, leader, n3], commitWithin: 2s, noLeaderChange: 3s }';
    const stable = { healthy: ['n1', 'leader', 'n3'], commitWithin: 2_000, noLeaderChange: 3_000 };
    expect(firstStep(step)).toEqual({ stable });
    expect(() => parse(withSteps('stable: { healthy: [n7], commitWithin: 2s }'))).toThrow(
      'there is no node n7',
    );
  });
});

describe('an expectation about the whole run', () => {
  it('is rejected inside a step', () => {
    expect(() => parse(withSteps('expect: [{ acknowledgedWritesLost: 0 }]'))).toThrow(
      'acknowledgedWritesLost applies to the whole run; move it to the top-level "expect" list',
    );
  });
});

describe('the JSON Schema of scenarios', () => {
  it('matches the parser’s schema (regenerate it with "npm run rewrite -- schemas")', async () => {
    expect(schemaInFile('scenario')).toBe(await schemaText('scenario'));
  });
});

describe('shipped scenarios', () => {
  it('name the schema in their first line, and have a description and a group', () => {
    for (const { text, scenario } of listBuiltInScenarios()) {
      expect(text.split('\n')[0]).toBe('# yaml-language-server: $schema=../schemas/scenario.schema.json');
      expect(scenario.description.length).toBeGreaterThan(40);
      expect(scenario.group).not.toBe('Scenarios');
    }
  });
});
