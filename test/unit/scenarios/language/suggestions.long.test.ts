import { expect, it } from 'vitest';
import { listFaultsInStep } from '../../../../src-main/scenarios/language/step.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { FAULT_CATALOGUE } from '../../../../src-main/trace/wording/faults/catalogue.ts';
import { PARTITION_PRESET_TEXTS } from '../../../../src-renderer/features/faults/partitions.ts';
import { findProblem } from './misspellings.ts';

const withStep = (step: string): string =>
  `format: quorum-lab/scenario\nversion: 1\ntitle: x\ncluster: { nodes: 5 }\nsteps:\n  - ${step} # mine\n  - heal: all\n`;

/** Returns the text after one click on the suggestion, if there is one. */
function accept(text: string, kind: 'scenario' | 'experiment' = 'scenario'): string {
  const { from, to, suggestion } = findProblem(kind, text) ?? {};
  return suggestion === undefined ? text : text.slice(0, from) + suggestion + text.slice(to);
}

it.each([
  ...FAULT_CATALOGUE.map((one) => ({
    type: one.type,
    names: [one.type, one.title, one.fullTitle, one.listTitle ?? one.title],
  })),
  ...Object.entries(PARTITION_PRESET_TEXTS).map(([id, { title }]) => ({
    type: 'partition',
    names: [id, title],
  })),
])('turns $names into a valid step', ({ type, names }) => {
  for (const name of new Set(names.flatMap((one) => [one, one.toLowerCase()])))
    for (const step of [name, `${name}:`, `${name}: leader`, `{ after: 1s, ${name}: n2 }`]) {
      const [first] = parseScenario(step, accept(withStep(step))).steps;
      expect(listFaultsInStep(first!), step).toMatchObject([{ type }]);
    }
});

it.each([
  ['crash: n2', 'kill: n2'],
  ['drop: 20%', 'loss: { on: all, share: 20% }'],
  ['packet loss: n2', 'loss: { on: of n2, share: 10% }'],
  ['drop:\n      share: 5%', 'loss: { on: all, share: 5% }'],
  ['loss: 10', 'loss: { on: all, share: 10% }'],
  ['loss: { on: to n2, share: 10 }', 'loss: { on: to n2, share: 10% }'],
  ['latency: 100ms', 'delay: { on: all, by: 100ms }'],
  ['delay n2 by 1s', 'delay: { on: of n2, by: 1s }'],
  ['skew: -1s', 'clockStep: { node: leader, by: -1s }'],
  ['partition: [n1, n2]', 'partition: { groups: [[n1, n2], [rest]] }'],
  ['{ pause: n1, duration: 2s }', '{ pause: n1, for: 2s }'],
  ['put lamp on', 'put: { key: lamp, value: on }'],
  ['expect: { leader: n1 }', 'expect: [{ leader: n1 }]'],
  ['wait: new leader', 'wait: leader elected'],
  ['wait: one leader', 'wait: a leader'],
  ['wait: 3 seconds', 'wait: 3s'],
  ['after: 3s', 'wait: 3s'],
  ['kill the leader', 'kill: leader'],
  ['kill n1\n    for: 2s', 'kill: n1\n    for: 2s'],
  ['kill:n2', 'kill: n2'],
  ['heal', 'heal: all'],
  ['{ after:2s, kill: n1 }', '{ after: 2s, kill: n1 }'],
  ['{ after: 2s kill: n1 }', '{ after: 2s, kill: n1 }'],
  ['after: 2s, kill: n1', '{ after: 2s, kill: n1 }'],
  ['remove: [n1 n2]', 'remove: [n1, n2]'],
  ['kill: n1\n  -kill: n2', 'kill: n1\n  - kill: n2'],
  ['kill: n1\n  kill: n2', 'kill: n1\n  - kill: n2'],
])('repairs %j', (step, repaired) => {
  for (const newline of ['\n', '\r\n'])
    expect(accept(withStep(step).replaceAll('\n', newline))).toBe(
      withStep(repaired).replaceAll('\n', newline),
    );
  expect(findProblem('scenario', withStep(repaired))).toBeUndefined();
});

it.each([
  ['kill: n1\n\t- kill: n2', '7:2: this line is indented with a tab'],
  ['kill: n1\n    - { kill: n2 }', '7:5: this line is indented by 4 spaces, but needs 2'],
  ['kill: n1\n  for: 2s', '7:3: this line is indented by 2 spaces, but needs 4'],
  ['loss:\n    on: all', '6:5: the fields of loss must be indented further'],
  ['kill: n1\n    kill: n2', '7:5: the field kill appears twice'],
  ['{ loss: { on: all, share: 1% }', '6:5: this { is not closed'],
  ['partition: { groups: [[n1], [n2] }', '6:26: this [ is not closed'],
  ['{ say: "Hello }', '6:12: this quote is not closed'],
  ['kill: [n1, n2]', 'write one step for each item'],
  ['wait: n2 is not leader', 'unknown condition'],
  ['wait: 2', 'include a unit'],
  ['end: run', '6:5: the steps after "end: run" would never run'],
])('explains %j without a guess', (step, message) => {
  expect(() => parseScenario('a.yaml', withStep(step))).toThrow(message);
  expect(accept(withStep(step))).toBe(withStep(step));
});

it('prints the suggestion for the command line', () => {
  expect(() => parseScenario('a.yaml', withStep('drop: 20%'))).toThrow(
    'a.yaml:6:5: unknown step "drop". Did you mean "loss: { on: all, share: 20% }"?',
  );
});

it('repairs a step of an experiment', () => {
  const text =
    'format: quorum-lab/experiment\nversion: 1\ntitle: x\ntrials: 100\nmeasures: [outage]\nscenario:\n  cluster: { nodes: 3 }\n  workload: { perSecond: 5 }\n  steps:\n    - crash leader';
  expect(findProblem('experiment', accept(text, 'experiment'))).toBeUndefined();
});
