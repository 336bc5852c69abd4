/** Tests that the nodes in the picture of a step are labelled as its note describes them. */
import { rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FULL_COVERAGE, getVocabulary, RAFT_VOCABULARY } from '../../../../src-main/api/index.ts';
import type { ActiveConfiguration, ActiveFault, NodeState } from '../../../../src-main/api/index.ts';
import { loadEndState } from '../../../../src-main/explain/end-state/load-end-state.ts';
import { listShownNodes } from '../../../../src-main/explain/wording/shown-nodes.ts';
import { createIncidentTour } from '../../../../src-main/lab/teaching/incident-tour.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { buildNodeModels } from '../../../../src-renderer/features/cluster/topology/node-model.ts';
import { findPartitionSides } from '../../../../src-renderer/features/faults/sides-store.ts';
import { simulateBuiltInScenario } from '../../trace/duel-trace.ts';
import { node } from '../fake-lab.ts';

const RAFT = { words: RAFT_VOCABULARY, coverage: FULL_COVERAGE, options: {} };

/** Returns the nodes at each note of a scenario, and its final table. */
async function play(scenario: string) {
  const { folder, file } = await simulateBuiltInScenario(scenario);
  const trace = openTrace(file);
  onTestFinished(() => {
    trace.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const ask = (query, params) => Promise.resolve(trace.query(query, params));
  const { protocol, coverage, options } = trace.query('info', {});
  const run = { words: getVocabulary(protocol, coverage), coverage, options };
  const pictures = (await createIncidentTour(scenario, ask)).steps.map(({ atNs }) => {
    const { nodes, faults } = trace.query('stateAt', { atNs });
    return buildNodeModels({ nodes: listShownNodes(nodes, coverage), faults }, atNs, run);
  });
  return { pictures, end: await loadEndState(ask) };
}

function members(voters: string[], index: number, learners: string[] = []): ActiveConfiguration {
  const configuration = { voters, outgoing: [], learners, learnersNext: [], autoLeave: false, storage: {} };
  return { configuration, index, committed: true };
}

function fault(type: string, ...targets: string[]): ActiveFault {
  return { id: type, type, targets, parameters: {}, startedNs: 0 };
}

describe('a node with an empty disk', () => {
  it('is a follower if it votes under its old identity', async () => {
    const { pictures, end } = await play('why/lost-disk');
    expect(pictures.slice(1).map((nodes) => nodes[1]?.role)).toEqual(['follower', 'follower']);
    expect(end.nodes[1]?.state).toMatch(/^follower/);
  });

  it.each([
    ['learner', members(['n1'], 2, ['n2'])],
    ['follower', members(['n1', 'n2'], 2)],
  ])('is a %s if it was added as one, before it has received the configuration', (role, configuration) => {
    const leader = node('n1', { role: 'leader', configuration });
    const added = node('n2', { role: 'learner', configuration: members([], 0) });
    expect(listShownNodes([leader, added], FULL_COVERAGE)[1]?.role).toBe(role);
  });
});

it('does not say that a leader cannot commit while it commits through held messages', async () => {
  const { pictures } = await play('why/keep-matching-entries');
  expect(pictures[0]?.[0]).toMatchObject({ role: 'leader', isCutOff: false, note: '', node: { commit: 3 } });
});

it('shows the lease of a leader that is cut off, until the lease ends', async () => {
  const listNotes = async (scenario: string) =>
    (await play(scenario)).pictures.map((nodes) => nodes[0]?.note);
  expect((await listNotes('why/lease-clocks')).slice(0, 2)).toEqual([
    'lease, cannot commit',
    'lease, cannot commit',
  ]);
  expect((await listNotes('why/lease-clocks-fixed'))[1]).toBe('cannot commit');
});

describe('a member that has never started', () => {
  const THREE = members(['n1', 'n2', 'n3'], 4);

  it.each([
    ['incidents/add-before-remove', [false, true, true]],
    ['incidents/add-before-remove-fixed', [false, true, false]],
  ])('is drawn for as long as it is a member in %s', async (scenario, drawn) => {
    const { pictures } = await play(scenario);
    const unstarted = { role: 'not started', note: 'voter', isOutside: false, node: { id: 'n4' } };
    expect(pictures.map((nodes) => nodes.slice(3))).toMatchObject(drawn.map((is) => (is ? [unstarted] : [])));
  });

  it('is not drawn because a lagging follower still lists it', () => {
    const leader = node('n1', { role: 'leader', configuration: members(['n1', 'n2'], 5) });
    expect(listShownNodes([leader, node('n2', { configuration: THREE })], FULL_COVERAGE)).toHaveLength(2);
  });

  it('is not inferred from an external trace, which may only lack its log', () => {
    const nodes = [node('n1', { configuration: THREE })];
    expect(listShownNodes(nodes, { ...FULL_COVERAGE, faults: 'none' })).toEqual(nodes);
  });

  it('does not connect the sides of a partition', () => {
    const started = ['n1', 'n2'].map((id) => node(id, { configuration: THREE }));
    const nodes = listShownNodes(started, FULL_COVERAGE);
    expect(nodes).toHaveLength(3);
    expect(findPartitionSides(nodes, [fault('partition', 'n1>n2', 'n2>n1')])).toEqual([['n1'], ['n2']]);
  });
});

it('does not say that a node has left while its removal can still be discarded', async () => {
  const { pictures } = await play('incidents/membership-change-2015-fixed');
  expect(pictures[0]?.[1]).toMatchObject({ note: 'leaving', isOutside: false });
  // The second note says that two of the four nodes have the first entry of the new term.
  expect(pictures[1]?.map(({ node: { log } }) => log.at(-1)?.term)).toEqual([1, 2, 1, 2]);
});

it('calls a node of basic Paxos an acceptor until it starts a ballot', async () => {
  const { pictures } = await play('why/two-phases');
  expect(pictures.map((nodes) => nodes.map(({ role }) => role))).toEqual([
    ['proposer', 'acceptor', 'acceptor'],
    ['proposer', 'acceptor', 'proposer'],
  ]);
  expect(pictures[0]?.[1]?.summary).toMatch(/^acceptor for /);
});

describe('the log of a node that lost power', () => {
  const loss = (kept: number): ActiveFault => ({ ...fault('power-loss', 'n1'), parameters: { kept } });
  const lying = fault('lying-disk', 'n1');

  it.each<[string, NodeState['status'], number, ActiveFault[], number | null]>([
    ['is unknown on a disk that skips fsyncs', 'killed', 2, [lying, loss(0)], null],
    ['is unknown if a part of the unsynced data survives', 'killed', 1, [loss(0.5)], null],
    ['lacks the unsynced entries', 'killed', 1, [loss(0)], 1],
    ['is whole if it was synced', 'killed', 2, [loss(0.5)], 2],
    ['is whole until the power fails', 'running', 1, [lying, loss(0)], 2],
    ['is whole after a mere kill', 'killed', 2, [lying, fault('kill', 'n1')], 2],
  ])('%s', (_, status, durableIndex, faults, length) => {
    const nodes = [node('n1', { status, durableIndex, lastIndex: 2, log: [{ first: 1, last: 2, term: 1 }] })];
    const [model] = buildNodeModels({ nodes, faults }, 0, RAFT);
    expect(model?.log?.cells.length ?? null).toBe(length);
    expect(model?.note).toBe(length === null ? 'log unknown' : '');
  });

  it('lacks the entry that the node acknowledged too early', async () => {
    const { pictures } = await play('why/persist-entries');
    expect(pictures[0]?.map(({ log }) => log?.lastIndex)).toEqual([1, 0, 0]);
  });
});

it('shows a leader that removes itself as leaving, until the change is committed', async () => {
  const { pictures } = await play('why/removed-leader');
  expect(pictures.map((nodes) => nodes[0]?.membership)).toEqual(['leaving', 'left', 'left']);
});

it('ends the fix of the snapshot loop with a follower that is no longer behind', async () => {
  const { pictures } = await play('incidents/consul-snapshot-loop-fixed');
  const behind = pictures.map((nodes) => nodes.filter(({ note }) => note.startsWith('behind')).length);
  expect(behind).toEqual([1, 1, 1, 0]);
});
