/**
 * Checks that keys and values are stored as typed, even if YAML would read them as a number, a boolean or
 * null.
 */
import { describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import {
  parseScenario,
  readStoredScenario,
  readScenarioText,
} from '../../../../src-main/scenarios/scenario.ts';

const scenario = (steps: string) => `format: quorum-lab/scenario
version: 1
title: Typed
cluster: { nodes: 3, profile: raft-paper }
steps:
${steps}
  - end: run
`;

const TYPED = [
  '9007199254740993',
  '123456789012345678901234567890',
  '007',
  '0x10',
  '0o17',
  '+5',
  '-0',
  '1.0',
  '.5',
  '1.50',
  '1e3',
  '0.1e-2',
  '.inf',
  '.NaN',
  'true',
  'True',
  'FALSE',
  'yes',
  'no',
  'on',
  '2024-01-02',
  '12:30',
  '1_000',
  'a b',
];

describe('a client call in a scenario', () => {
  it.each(TYPED)('keeps %s as typed, both as a key and as a value', (typed) => {
    const { steps } = parseScenario(
      'typed.yaml',
      scenario(`  - put: { key: ${typed}, value: ${typed} }
  - repeat: { times: 2, steps: [{ cas: { key: ${typed}, from: ${typed}, to: ${typed} } }] }
  - get:
      key: ${typed}
      value: ${typed} # as it was put
  - delete: { key: ${typed} }`),
    );
    expect(steps[0]?.put).toEqual({ key: typed, value: typed });
    expect(steps[1]?.repeat?.steps[0]?.cas).toEqual({ key: typed, from: typed, to: typed });
    expect(steps[2]?.get).toEqual({ key: typed, value: typed });
    expect(steps[3]?.delete).toEqual({ key: typed });
  });

  it('keeps the typed text of a value that it refers to by alias', () => {
    const given = scenario('  - put: { key: &key 007, value: 1 }\n  - get: { key: *key }');
    const { text, scenario: written } = readScenarioText('typed.yaml', given);
    const { steps } = written;
    expect(steps.map(({ put, get }) => put?.key ?? get?.key)).toEqual(['007', '007', undefined]);
    expect(readStoredScenario('kept', text).steps).toEqual(steps);
  });

  it('leaves a number a number for another field that refers to it by alias', () => {
    const given = scenario('  - put: { key: a, value: &three 3.0 }')
      .replace(/cluster: .*\n/, '')
      .concat('cluster: { nodes: *three, profile: raft-paper }\n');
    const { text, scenario: written } = readScenarioText('typed.yaml', given);
    expect(written).toMatchObject({ cluster: { nodes: 3 }, steps: [{ put: { value: '3.0' } }, {}] });
    expect(readStoredScenario('kept', text)).toEqual(written);
  });

  it('distinguishes null from the string "null"', () => {
    const { steps } = parseScenario('typed.yaml', scenario('  - get: { key: null, value: null }'));
    expect(steps[0]?.get).toEqual({ key: 'null', value: null });
    const put = (value: string) => () =>
      parseScenario('typed.yaml', scenario(`  - put: { key: a, value: ${value} }`));
    for (const value of ['null', '~', ''])
      expect(put(value)).toThrow(/typed\.yaml:6:.*write "null" in quotes/);
    expect(put('"null"')).not.toThrow();
  });
});

describe('the scenario text stored with a run', () => {
  it('is the text of the file, with quotes added so that plain YAML reads the same values', () => {
    const plain = scenario('  - put: { key: 7, value: one } # a comment');
    expect(readScenarioText('typed.yaml', plain).text).toBe(plain);
    const steps = '  - put: { key: 007, value: 1.0 } # 007\n  - get: { value: 0x10, key: é }';
    const { text, scenario: written } = readScenarioText('typed.yaml', scenario(steps));
    expect(text).toContain('- put: { key: "007", value: "1.0" } # 007\n  - get: { value: "0x10", key: é }');
    expect(readStoredScenario('kept', text)).toEqual(written);
  });

  it('keeps its meaning if an earlier version stored it', () => {
    const { steps } = readStoredScenario('kept', scenario('  - put: { key: 007, value: 1.0 }'));
    expect(steps[0]?.put).toEqual({ key: '7', value: '1' });
  });
});

describe('a parameter of an experiment', () => {
  const experiment = (values: string, key: string) =>
    parseExperiment(
      'typed.yaml',
      `format: quorum-lab/experiment
version: 1
title: Typed
scenario:
  cluster: { nodes: 3, profile: raft-paper }
  steps:
    - { after: 1s, put: { key: ${key}, value: 1 } }
    - kill: leader
    - after: 1s
      end: run
  workload: { clients: 1, perSecond: <key> }
grid: { key: ${values} }
measures: [election]
`,
    );

  it('is a string in a string field, and a number in a numeric field', () => {
    const { points } = experiment('[0x10, 1e2, 25]', '<key>');
    expect(points.map(({ scenario: { steps } }) => steps[0]?.put?.key)).toEqual(['0x10', '1e2', '25']);
    expect(points.map(({ scenario: { workload } }) => workload.perSecond)).toEqual([16, 100, 25]);
    expect(points.map(({ labels }) => labels['key'])).toEqual([16, 100, 25]);
    expect(readStoredScenario('kept', points[0]?.text ?? '').steps[0]?.put?.key).toBe('0x10');
  });

  it('is inserted into a string as typed, so that equal numbers can be different configurations', () => {
    const { points } = experiment('[7, 007]', 'user-<key>');
    expect(points.map(({ scenario: { steps } }) => steps[0]?.put?.key)).toEqual(['user-7', 'user-007']);
    expect(points.map(({ labels }) => labels['key'])).toEqual([7, '007']);
  });
});

it.each([
  ['title: Typed\n', '', /typed\.yaml:1:1: the field title is missing\./],
  ['title: Typed', 'title:', /typed\.yaml:3:\d: the field title has no value\./],
  ['title: Typed', 'title: 2024', /typed\.yaml:3:8: title must be a string; put it in quotes\./],
  ['version: 1', 'version:\u00a01', /invalid YAML.*\nLine 2 has a special Unicode space/],
])('reports the error when %j is replaced with %j', (right, wrong, sentence) => {
  const text = scenario('  - kill: leader').replace(right, wrong);
  expect(() => parseScenario('typed.yaml', text)).toThrow(sentence);
});

it.each([
  [
    'version: 1',
    'version: "1"',
    /typed\.yaml:2:10: "1" is a string because it is quoted; write 1 without quotes/,
  ],
  [
    'nodes: 3',
    "nodes: '3'",
    /"3" is a string because it is quoted; write 3 without quotes \(in cluster\.nodes/,
  ],
])('explains that a quoted number is a string: %s', (right, wrong, sentence) => {
  const text = scenario('  - kill: leader').replace(right, wrong);
  expect(() => parseScenario('typed.yaml', text)).toThrow(sentence);
});
