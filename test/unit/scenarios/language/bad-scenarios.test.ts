/** Checks that errors in a scenario are reported with file, line and column. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';

const shipped = readFileSync(
  path.resolve(import.meta.dirname, '../../../../resources/scenarios/leader-crash.yaml'),
  'utf8',
);

const scenarios: [what: string, text: string, sentence: RegExp][] = [
  ['an unknown field', shipped.replace('title:', 'titel: x\ntitle:'), /bad\.yaml:4:1: unknown field "titel"/],
  [
    'an unknown field in a step',
    shipped.replace('kill: leader', 'slay: leader'),
    /bad\.yaml:\d+:\d+: unknown step "slay"/,
  ],
  ['0 nodes', shipped.replace('nodes: 5', 'nodes: 0'), /bad\.yaml:\d+:\d+: a cluster has 1 to 9 nodes/],
  ['10 nodes', shipped.replace('nodes: 5', 'nodes: 10'), /bad\.yaml:\d+:\d+: a cluster has 1 to 9 nodes/],
  [
    'a duration without a unit',
    shipped.replace('after: 2s', 'after: 2'),
    /bad\.yaml:\d+:\d+: "2" is not a valid duration/,
  ],
  [
    'a duration above the limit',
    shipped.replace('after: 2s', 'after: 600h'),
    /bad\.yaml:\d+:\d+: "600h" exceeds the limit of 500h/,
  ],
  [
    'a node that is not in the cluster',
    shipped.replace('kill: leader', 'kill: n7'),
    /no node n7 in a cluster of 5/,
  ],
  ['a later version', shipped.replace('version: 1', 'version: 2'), /supports only version 1 scenarios/],
  [
    'a profile that is not shipped',
    shipped.replace('profile: raft-paper', 'profile: lightning'),
    /bad\.yaml:\d+:\d+: unknown profile "lightning"/,
  ],
  [
    'heartbeats slower than the timeout',
    shipped.replace('profile: raft-paper', 'profile: raft-paper\n  options: { heartbeatMs: 400 }'),
    /bad\.yaml:\d+:\d+: .*is too slow for followers.*cluster\.options/,
  ],
  [
    'lease reads without CheckQuorum',
    shipped.replace('profile: raft-paper', 'profile: raft-paper\n  options: { reads: lease }'),
    /bad\.yaml:\d+:21: reads is set to lease, but checkQuorum is off.*Turn checkQuorum on.*cluster\.options\.reads/,
  ],
  [
    '"only" without a node',
    shipped.replace('kill: leader', 'put: { key: a, value: 1, only: true }'),
    /bad\.yaml:\d+:\d+: "only" requires a node; add one, such as node: n2 \(in steps\.0\.put\.only/,
  ],
  [
    'the removal of every voter',
    shipped.replace('kill: leader', 'remove: [n1, n2, n3, n4, n5]'),
    /bad\.yaml:\d+:\d+: the change would leave the cluster without any voters \(in steps\.0\.remove/,
  ],
  [
    'a node added as both a voter and a learner',
    shipped.replace('kill: leader', 'add: [{ node: n6, as: voter }, { node: n6, as: learner }]'),
    /bad\.yaml:\d+:\d+: n6 appears in more than one change \(in steps\.0\.add/,
  ],
  [
    'a rate without clients',
    shipped.replace(/clients: 8\n.*/, 'perSecond: 800\n  clients: 0'),
    /bad\.yaml:\d+:14: perSecond requires at least one client, .* \(in workload\.perSecond/,
  ],
  ['invalid YAML', 'a: [1\n', /bad\.yaml:1:4: this \[ is not closed/],
  ['an empty file', '', /bad\.yaml:1:1: the file is empty/],
  [
    'an alias without an anchor',
    shipped.replace('nodes: 5', 'nodes: *five'),
    /bad\.yaml:\d+:\d+: the alias \*five has no anchor/,
  ],
  [
    'an alias inside its own value',
    'a: 1\nb: &loop { c: [*loop] }',
    /bad\.yaml:2:16: the alias \*loop is inside/,
  ],
  ['a Markdown fence', `\n\`\`\`yaml\n${shipped}\`\`\`\n`, /bad\.yaml:2:1: this line of backticks/],
  ['a closing fence alone', 'a: 1\n```\n', /bad\.yaml:2:1: this line of backticks/],
  [
    'invalid YAML after a fence inside a string',
    'a: |\n  ```\nb: [1\n',
    /bad\.yaml:3:4: this \[ is not closed/,
  ],
  [
    'too many repetitions',
    shipped.replace('kill: leader', 'repeat: { times: 10001, steps: [{ say: x }] }'),
    /expected a number of times \(at most 10,000\) \(in steps\.0\.repeat\.times/,
  ],
  [
    'more repetitions than a safe integer',
    shipped.replace('kill: leader', 'repeat: { times: 1e20, steps: [{ say: x }] }'),
    /expected a number of times \(at most 10,000\)/,
  ],
  [
    'too many clients',
    shipped.replace('clients: 8', 'clients: 257'),
    /clients must be at most 256 \(in workload\.clients/,
  ],
  [
    'a promotion under Paxos',
    'format: quorum-lab/scenario\nversion: 1\ntitle: T\ncluster: { nodes: 3, profile: raft-paper, protocol: paxos }\nsteps: [{ replace: n2 }, { promote: n2 }, { end: run }]',
    /disk was replaced has lost its promises and can never vote again\. Use Raft, or remove the step/,
  ],
];

it.each(scenarios)('rejects a scenario with %s', (_what, text, sentence) => {
  expect(() => parseScenario('bad.yaml', text)).toThrow(sentence);
});

it('accepts a rate without clients if a later step adds them, even inside a block', () => {
  const idle = shipped.replace(/clients: 8\n.*/, 'perSecond: 800');
  const step = 'repeat: { times: 1, steps: [{ workload: { clients: 8 } }] }';
  expect(parseScenario('good.yaml', idle.replace('steps:\n', `steps:\n  - ${step}\n`)).steps).toHaveLength(
    parseScenario('shipped.yaml', shipped).steps.length + 1,
  );
});
