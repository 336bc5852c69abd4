import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import type { DocumentKind } from '../../../../src-main/api/index.ts';
import { createCompletionSource } from '../../../../src-renderer/features/editor/completion/completion-source.ts';
import { listShippedWords } from '../../scenarios/language/misspellings.ts';

const SOURCES = {
  scenario: createCompletionSource('scenario'),
  exercise: createCompletionSource('exercise'),
  experiment: createCompletionSource('experiment'),
};

/** `‸` marks the caret. */
async function complete(kind: DocumentKind, marked: string, isExplicit = false) {
  const doc = marked.replace('‸', '');
  const result = await SOURCES[kind](
    new CompletionContext(EditorState.create({ doc }), marked.indexOf('‸'), isExplicit),
  );
  const first = result?.options[0];
  return {
    labels: result?.options.map(({ label }) => label) ?? [],
    accepted: first && doc.slice(0, result.from) + String(first.apply ?? first.label) + doc.slice(result.to),
  };
}

it.each<[DocumentKind, string, string[]]>([
  ['scenario', 'tit‸', ['title']],
  ['scenario', 'title: x\nclu‸\nsteps: []', ['cluster']],
  ['scenario', 'cluster:\n  pro‸\n  profile: etcd', ['protocol']],
  ['scenario', 'cluster: { nodes: 3, profile: wo‸', ['workshop']],
  ['scenario', 'cluster: { system: et‸ }', ['etcd']],
  ['scenario', 'cluster: { awaitLeader: ‸ }', ['true', 'false']],
  ['scenario', 'cluster: { nodes: 2 }\nsteps:\n  - kill: n‸', ['n1', 'n2']],
  ['scenario', 'steps:\n  - let: { $old: leader }\n  - restart: $‸', ['$old']],
  ['scenario', 'steps:\n  - { pause: n1, as: nap }\n  - heal: ‸', ['all', 'nap']],
  ['scenario', 'steps:\n  - wait: n4 is d‸', ['n4 is down']],
  ['scenario', 'steps:\n  - wait: every‸', ['everybody is caught up', 'everybody is connected']],
  ['scenario', 'steps:\n  - partition: { groups: [[n1], [re‸', ['rest']],
  ['scenario', 'steps:\n  - partition: iso‸', ['isolate']],
  ['scenario', 'steps:\n  - fault: { type: clock-drift, r‸ }', ['rate']],
  ['scenario', 'steps:\n  - parallel:\n      - - after: 1s\n          resta‸', ['restart']],
  ['exercise', 'tools: [kill, pa‸]', ['pause', 'partition']],
  ['exercise', 'never:\n  - votes a‸', ['votes are split']],
  ['exercise', 'offers: { kick: {} }\nobjectives:\n  - moments:\n      - did: ki‸', ['kill', 'kick']],
  ['experiment', 'scenario: leader-c‸', ['leader-crash']],
  ['experiment', 'scenario:\n  cluster: { nodes: <‸ }\ngrid: { size: [3] }', ['<size>']],
])('completes the %s %j', async (kind, text, labels) => {
  expect((await complete(kind, text)).labels).toEqual(labels);
});

it.each([
  ['steps:\n  - { after: 1s, resta‸ }', 'steps:\n  - { after: 1s, restart:  }'],
  ['steps:\n  - rest‸rat: all', 'steps:\n  - restart: all'],
  ['steps:\n  - wait: "leader el‸"', 'steps:\n  - wait: "leader elected"'],
])('replaces only the word in %j', async (text, accepted) => {
  expect((await complete('scenario', text)).accepted).toBe(accepted);
});

it.each([
  '# tit‸',
  'title: clu‸',
  'description: |\n  tit‸',
  'title: x\n‸',
  'constructor: { a‸',
  'cluster: ‸',
  'steps:\n  - after: 1s‸',
  'steps:\n  - kill: follower‸',
])('stays closed in %j', async (text) => {
  expect((await complete('scenario', text)).labels).toEqual([]);
});

it('lists the keys for an empty line on request', async () => {
  expect((await complete('scenario', 'cluster:\n  nodes: 3\n  ‸', true)).labels).toContain('profile');
});

it('offers each key of the shipped files at its place', { timeout: 0 }, async () => {
  const keys = listShippedWords().filter(
    ({ field }) => field.endsWith('KEY') && !/^grid|^names|onlySimulated|roundTrips|where/.test(field),
  );
  const distinct = new Map(keys.toReversed().map((one) => [one.word, one]));
  expect(distinct.size).toBeGreaterThan(100);
  for (const { kind, text, from, word, file } of distinct.values()) {
    const { labels } = await complete(kind, `${text.slice(0, from + 1)}‸${text.slice(from + word.length)}`);
    expect.soft(labels, file).toContain(word);
  }
});
