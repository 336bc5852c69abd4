/** Tests how the window shows membership, snapshots, leases, leadership transfers and reads. */
import type { Configuration } from '../../../../src-main/consensus/replica.ts';
import { createTimeAxis } from '../../../../src-main/explain/drawing/axis.ts';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createSSRApp } from 'vue';
import type { Component } from 'vue';
import { renderToString } from 'vue/server-renderer';
import { parseCall } from '../../../../src-main/api/schemas.ts';
import type { MessageDetail } from '../../../../src-main/trace/model/queries/rows.ts';
import { formsQuorum, MAJORITY } from '../../../../src-main/trace/model/quorums.ts';
import { getClusterConfiguration } from '../../../../src-main/trace/model/state/members.ts';
import type { ActiveConfiguration } from '../../../../src-main/trace/model/state/state.ts';
import {
  getCommandAvailability,
  defineCommands,
  runCommand,
} from '../../../../src-renderer/commands/registry.ts';
import RoleGlyph from '../../../../src-renderer/components/RoleGlyph.vue';
import { createClusterCommands } from '../../../../src-renderer/features/cluster/cluster-commands.ts';
import { parseConsoleLine } from '../../../../src-main/trace/model/commands/console-line.ts';
import { useConsoleStore } from '../../../../src-renderer/features/cluster/console/console-store.ts';
import { createPalette } from '../../../../src-main/explain/drawing/palette.ts';
import { createDesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import { buildNodeModels } from '../../../../src-renderer/features/cluster/topology/node-model.ts';
import NodeBox from '../../../../src-renderer/features/cluster/picture/NodeBox.vue';
import {
  formatMessageLabel,
  isElectionMessage,
} from '../../../../src-renderer/features/cluster/topology/message-animation.ts';
import FollowerTable from '../../../../src-renderer/features/inspector/FollowerTable.vue';
import MemberList from '../../../../src-renderer/features/inspector/MemberList.vue';
import { getSnapshotBlock } from '../../../../src-renderer/features/timeline/log-paging.ts';
import { getMessageStyle } from '../../../../src-main/explain/timeline/arrows.ts';
import { findMarkerAtPosition, layoutLaneMarkers } from '../../../../src-main/explain/timeline/lane-marks.ts';
import { layoutTimeline } from '../../../../src-main/explain/timeline/layout.ts';
import { getLaneSegmentStyle, formatSegmentLabel } from '../../../../src-main/explain/timeline/segments.ts';
import { buildTooltipText } from '../../../../src-renderer/features/timeline/tooltip.ts';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../../src-renderer/stores/selection.ts';
import {
  describeConfigurationOrigin,
  getMembershipLabel,
} from '../../../../src-main/explain/wording/membership.ts';
import { listMessageFields, explainMessage } from '../../../../src-main/explain/wording/messages.ts';
import { listNodeDetails } from '../../../../src-main/explain/wording/node-facts.ts';
import { getNodeDetailLine } from '../../../../src-main/explain/wording/nodes.ts';
import { formatFaultTargets } from '../../../../src-main/trace/wording/fault-targets.ts';
import { clusterState, node, openWindow, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import type { FakeLab } from '../fake-lab.ts';
import { laneMark, message, segment } from '../timeline/timeline-rows.ts';
import { listFacts, reporting } from '../../../support/facts.ts';

const EMPTY: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
  storage: {},
};
const JOINT: Configuration = {
  ...EMPTY,
  voters: ['n2', 'n3', 'n4'],
  outgoing: ['n1', 'n2', 'n3'],
  learners: ['n5'],
  autoLeave: true,
};

function inForce(configuration: Configuration, index = 9, committed = true): ActiveConfiguration {
  return { configuration, index, committed };
}

let lab: FakeLab;
beforeEach(() => {
  ({ lab } = openWindow());
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function sent(): unknown {
  return lab.calls.findLast(({ method }) => method === 'execute')?.params;
}

function render(component: Component, props: Record<string, unknown>): Promise<string> {
  return renderToString(createSSRApp(component, props));
}

/** Returns the visible text of an HTML string. */
function textOf(html: string): string {
  return html
    .replace(/<!--.*?-->/g, '')
    .replace(/<[^>]+>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

describe('the cluster configuration', () => {
  it('is that of the leader with the highest term, or else the newest one known to be committed', () => {
    const old = node('n1', { role: 'leader', term: 3, configuration: inForce(EMPTY) });
    const first = inForce({ ...EMPTY, voters: ['n1', 'n2'] }, 0);
    const next = inForce({ ...EMPTY, voters: ['n1', 'n2', 'n3'] }, 7, false);
    const leader = node('n2', { role: 'leader', term: 4, configuration: next });
    expect(getClusterConfiguration([old, leader, node('n3', { configuration: first })])).toBe(next);
    const [a, b] = [node('n1', { configuration: first }), node('n2', { configuration: next })];
    expect(getClusterConfiguration([a, b])).toBe(first);
    expect(getClusterConfiguration([node('n1')])).toBeNull();
  });

  it('adds a label to each node whose membership is not clear from its role', () => {
    const joint = inForce(JOINT);
    const words = ['n1', 'n2', 'n4', 'n5', 'n6'].map((id) => getMembershipLabel(node(id), joint));
    expect(words).toEqual(['leaving', null, 'joining', null, 'not a member']);
    expect(getMembershipLabel(node('n6', { lastIndex: 3 }), joint)).toBe('left');
  });

  it('requires majorities of both the old and the new voters while joint', () => {
    const with_ = (...there: string[]): boolean => formsQuorum(JOINT, MAJORITY, (id) => there.includes(id));
    expect(with_('n2', 'n3')).toBe(true);
    expect(with_('n1', 'n2', 'n5')).toBe(false);
    expect(with_('n1', 'n2', 'n4')).toBe(true);
  });

  it('is shown with its old and new voters, its learners and its origin', async () => {
    const shown = textOf(await render(MemberList, { inForce: inForce(JOINT, 14, false) }));
    expect(shown).toContain('old voters n1 n2 n3 new voters n2 n3 n4 learners n5');
    expect(shown).toContain('entry 14, not committed yet');
    expect(shown).toContain('a majority of both the old and the new voters');
    expect(describeConfigurationOrigin(inForce(JOINT, 0))).toBe('the start of the cluster');
  });
});

describe('a node', () => {
  it('has a distinct glyph for each role', async () => {
    const forms = await Promise.all(
      ['learner', 'pre-candidate', 'candidate', 'follower', 'leader'].map((role) =>
        render(RoleGlyph, { node: { role, status: 'running' } }),
      ),
    );
    expect(new Set(forms).size).toBe(5);
  });

  it('shows in its box that it is leaving, holds a lease, transfers leadership or receives a snapshot', async () => {
    const box = async (changes: Parameters<typeof node>[1]): Promise<string> => {
      const nodes = [node('n1', { configuration: inForce(JOINT), ...changes })];
      const palette = createPalette(createDesignTokens(() => '#888888', 16));
      const [model] = buildNodeModels(
        { nodes: [...nodes, ...['n2', 'n3', 'n4', 'n5'].map((id) => node(id, {}))], faults: [] },
        1e9,
        { ...palette, options: {} },
      );
      const layout = { form: 'full', units: { width: 164, height: 76 } };
      return textOf(await render(NodeBox, { model, layout, palette, selected: false }));
    };
    expect(await box({ lastIndex: 10, votedFor: 'n2' })).toContain('follower · leaving');
    expect(
      await box({
        role: 'leader',
        configuration: null,
        lastIndex: 10,
        commit: 9,
        lease: { sinceNs: 0, forMs: 90 },
      }),
    ).toContain('lease');
    const transfer = { to: 'n2', sinceNs: 0, asked: false };
    expect(await box({ role: 'leader', lastIndex: 10, transfer })).toContain('transfer to n2');
    const incoming = { from: 'n2', index: 9, bytes: 64, total: 100 };
    expect(await box({ role: 'learner', incoming })).toContain('snapshot 64%');
    expect(getNodeDetailLine(node('n5', { role: 'learner', leader: 'n2' }), 0, 0)).toBe('follows n2');
    expect(getNodeDetailLine(node('n5', { role: 'pre-candidate', votes: ['n5'] }), 0, 0)).toBe('1 pre-vote');
  });

  it('shows the ends of both logs if it denied a vote', () => {
    const refusedLogs = { candidate: { index: 11, term: 3 }, voter: { index: 9, term: 6 } };
    const facts = new Map(listNodeDetails(node('n2', { error: 'any text', refusedLogs }), 0, false));
    expect(listFacts(facts.get('denied a vote'))).toEqual(['11', '3', '9', '6']);
  });

  it('shows its log, snapshot and lease in the inspector', () => {
    const facts = new Map(
      listNodeDetails(
        node('n1', {
          role: 'leader',
          lastIndex: 1_366,
          compacted: 840,
          snapshot: { index: 860, term: 4 },
          lease: { sinceNs: 1e9, forMs: 812 },
        }),
        3e9,
        false,
      ),
    );
    expect(facts.get('log')).toBe('841 – 1,366, after a snapshot');
    expect(facts.get('snapshot')).toBe('at entry 860 @ term 4');
    expect(listFacts(facts.get('lease'))).toEqual(['2.00 s', '812 ms']);
  });

  it('shows the replication progress of each follower if it is the leader', async () => {
    const leader = node('n1', {
      role: 'leader',
      lastIndex: 900,
      configuration: inForce({ ...EMPTY, voters: ['n1', 'n2'], learners: ['n4'] }),
      progress: {
        n2: { match: 900, next: 901, state: 'replicate', inFlight: 2, sending: null },
        n3: { match: 0, next: 899, state: 'probe', inFlight: 0, sending: null },
        n4: { match: 0, next: 1, state: 'snapshot', inFlight: 0, sending: { index: 840, sinceNs: 0 } },
      },
    });
    const shown = textOf(await render(FollowerTable, { leader }));
    expect(shown).toContain('n2 replicate 900 901 2 0');
    expect(shown).toContain('n3 probe 0 899 – 900');
    expect(shown).toContain('n4 L snapshot 0 – up to 840 900');
  });
});

describe('the timeline', () => {
  it('draws a pre-candidate differently from a candidate', () => {
    const asks = segment({ role: 'pre-candidate', term: 4 });
    expect([getLaneSegmentStyle(asks), formatSegmentLabel(asks)]).toEqual([
      'pre-candidate',
      'pre-candidate · term 4',
    ]);
    expect(formatSegmentLabel(segment({ role: 'learner', term: 4 }))).toBe('learner · term 4');
  });

  it('marks membership changes on the node’s lane, and counts those that overlap', () => {
    const layout = layoutTimeline({ widthPx: 1_124, heightPx: 400, nodes: ['n1', 'n2'], faultRows: 1 });
    const view = { fromNs: 0, toNs: 1e9 };
    const marks = [
      laneMark({ node: 'n2', atNs: 5e8, count: 3 }),
      laneMark({ node: 'n2', atNs: 2e9 }),
      laneMark({ node: 'n7', atNs: 5e8 }),
    ];
    const placed = layoutLaneMarkers(marks, layout, createTimeAxis(view, layout.plotPx));
    expect(placed.map(({ x }) => x)).toEqual([500]);
    const hit = findMarkerAtPosition(placed, 503, layout.lanes[1]?.stripPx ?? 0);
    expect(hit).toBe(placed[0]);
    if (!hit) throw new Error('nothing was hit');
    expect(buildTooltipText({ kind: 'mark', placed: hit }, [])).toEqual({
      title: 'n2: configuration appended',
      lines: ['at 0.500 s', 'n1 adopts the configuration of entry 13: n1 n2 n3', reporting(['2'], /zoom/i)],
    });
    expect(findMarkerAtPosition(placed, 520, layout.lanes[1]?.stripPx ?? 0)).toBeUndefined();
  });

  it('shows compacted entries as one block in the log matrix', () => {
    const indexes = [836, 837, 838, 839, 840, 841, 842];
    const row = { node: 'n4', compacted: 841, snapshot: 860 };
    expect(getSnapshotBlock(row, indexes)).toEqual({
      columns: 6,
      text: '1–841 in a snapshot',
      title: reporting(['n4', '1', '841', '860'], /snapshot/i),
    });
    expect(getSnapshotBlock({ ...row, compacted: 0, snapshot: null }, indexes)).toBeUndefined();
  });
});

describe('messages beyond Figure 2 of the Raft paper', () => {
  function detail(type: string, body: object, given: Partial<MessageDetail> = {}): MessageDetail {
    return { ...message({ from: 'n1', to: 'n4', type, term: 5 }), body, ...given };
  }

  it('are each drawn in their own style', () => {
    const types = ['PreVote', 'TimeoutNow', 'InstallSnapshot', 'ReadIndex', 'AppendEntries'];
    expect(types.map((type) => getMessageStyle(message({ type })))).toEqual([
      'pre-vote',
      'hand-over',
      'snapshot',
      'read',
      'heartbeat',
    ]);
    expect(isElectionMessage(message({ type: 'TimeoutNow' }))).toBe(true);
  });

  it('are labelled by their meaning while in flight', () => {
    const label = (type: string, granted: boolean | null): string =>
      formatMessageLabel(message({ type, granted }));
    expect(label('PreVoteReply', true)).toBe('pre-vote');
    expect(label('PreVoteReply', false)).toBe('no pre-vote');
    expect(label('InstallSnapshotReply', null)).toBe('chunk');
    expect(label('InstallSnapshotReply', true)).toBe('installed');
    expect(label('ReadIndexReply', true)).toBe('read index');
  });

  it('are explained, with a citation of the relevant section', () => {
    const chunk = detail('InstallSnapshot', {
      lastIndex: 840,
      lastTerm: 4,
      hash: 1,
      configuration: { ...EMPTY, voters: ['n1', 'n2'] },
      offset: 262_144,
      data: 100_000,
      total: 400_000,
      round: 7,
    });
    expect(listMessageFields(chunk)).toEqual([
      { name: 'snapshot at', value: '840 @ term 4' },
      { name: 'bytes', value: '262,144 – 362,144 of 400,000' },
      { name: 'members', value: 'n1 n2' },
      { name: 'round', value: '7' },
    ]);
    expect(explainMessage(chunk, [])).toMatchObject({ sections: ['7'], dissertation: ['5.1'] });
    expect(explainMessage(detail('TimeoutNow', {}), [])).toMatchObject({ dissertation: ['3.10'] });
    const promise = explainMessage(detail('PreVoteReply', { granted: true }), []);
    expect(promise.text).toContain('A pre-vote is not binding');
    const refused = explainMessage(
      detail('ReadIndexReply', { context: 3, index: null, reason: 'n1 is not the leader' }),
      [],
    );
    expect(refused).toMatchObject({ title: 'Why it was rejected', dissertation: ['6.4'] });
    expect(
      listMessageFields(detail('RequestVote', { lastLogIndex: 9, lastLogTerm: 2, transfer: true })),
    ).toContainEqual({ name: 'transfer', value: 'the leader asked for this election' });
  });
});

describe('commands', () => {
  const disposers: (() => void)[] = [];
  afterEach(() => {
    for (const dispose of disposers.splice(0)) dispose();
  });

  async function openLive(): Promise<void> {
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    useCursorStore();
    useClusterState();
    await useRunStore().open(RUN);
    const voters = inForce({ ...EMPTY, voters: ['n1', 'n2'], learners: ['n3'] });
    lab.push(
      snapshotAt(1e9, {
        state: clusterState(1e9, [
          node('n1', { role: 'leader', configuration: voters, applied: 9 }),
          node('n2', { configuration: voters, applied: 9, snapshot: { index: 9, term: 1 } }),
          node('n3', { role: 'learner', configuration: voters }),
        ]),
      }),
    );
    await settle();
    lab.on('execute', () => ({ text: 'done' }));
    disposers.push(defineCommands(createClusterCommands()));
  }

  it('transfer leadership to a voter, and explain why other nodes are not eligible', async () => {
    await openLive();
    const selection = useSelectionStore();
    selection.select('node', 'n2');
    expect(runCommand('cluster.transfer')).toBe(true);
    await settle();
    expect(sent()).toMatchObject({ command: { kind: 'transfer', node: 'n2' } });
    selection.select('node', 'n3');
    expect(listFacts(getCommandAvailability('cluster.transfer'))).toEqual(['n3']);
    expect(listFacts(getCommandAvailability('cluster.campaign'))).toEqual(['n3']);
    selection.select('node', 'n1');
    expect(getCommandAvailability('cluster.transfer')).toEqual(reporting(['n1'], /already/i));
  });

  it('take a snapshot only if the node has applied entries since its last one', async () => {
    await openLive();
    const selection = useSelectionStore();
    selection.select('node', 'n1');
    expect(runCommand('cluster.snapshot')).toBe(true);
    await settle();
    expect(sent()).toMatchObject({ command: { kind: 'snapshot', node: 'n1' } });
    selection.select('node', 'n2');
    expect(listFacts(getCommandAvailability('cluster.snapshot'))).toEqual(['n2', '9']);
  });

  it('pass the lab’s API validation', () => {
    const execute = (command: object): unknown => parseCall('execute', { runId: RUN, command }).params;
    const changes = [{ kind: 'add-learner', node: 'n4' }];
    for (const command of [
      { kind: 'transfer', node: 'n2' },
      { kind: 'snapshot', node: 'n2' },
      { kind: 'change-membership', changes, transition: 'joint-explicit' },
      { kind: 'leave-joint' },
      { kind: 'get', key: 'lamp', read: 'read-index' },
    ])
      expect(execute(command)).toEqual({ runId: RUN, command });
    expect(() => execute({ kind: 'change-membership', changes: [] })).toThrow('changes');
  });
});

describe('a fault on links', () => {
  it('summarizes its links, however many there are', () => {
    expect(formatFaultTargets(['n1', 'n2'])).toBe('n1, n2');
    expect(formatFaultTargets(['n1>n2'])).toBe('n1 → n2');
    expect(formatFaultTargets(['n2>n1', 'n1>n2'])).toBe('n1 ⇄ n2');
    const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const links = nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b) => `${a}>${b}`));
    expect(formatFaultTargets(links)).toBe('all links');
    expect(formatFaultTargets(links.slice(1))).toBe('n1 ⇄ n3, n1 ⇄ n4 and 8 more links');
  });
});

describe('a read in the console', () => {
  it('accepts a flag for the read mode', () => {
    const read = (line: string): unknown => parseConsoleLine(line, ['n1', 'n2']);
    expect(read('get lamp --read-index')).toEqual({
      kind: 'command',
      command: { kind: 'get', key: 'lamp', read: 'read-index' },
    });
    expect(read('get lamp --lease n1')).toMatchObject({ kind: 'error' });
    expect(read('get lamp --fast')).toMatchObject({ kind: 'error' });
  });

  it('uses the selected read mode', async () => {
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    useCursorStore();
    useClusterState();
    await useRunStore().open(RUN);
    lab.push(snapshotAt(1e9));
    await settle();
    const operation = {
      id: 'k/1',
      outcome: 'ok',
      value: 'on',
      index: 9,
      node: 'n2',
      tookMs: 1.5,
      error: null,
    };
    lab.on('execute', () => ({ text: 'ok', operation }));
    const console_ = useConsoleStore();
    console_.reads = 'lease';
    await console_.enter('get lamp');
    expect(sent()).toMatchObject({ command: { kind: 'get', key: 'lamp', read: 'lease' } });
    console_.reads = 'stale';
    useSelectionStore().select('node', 'n3');
    await console_.enter('get lamp');
    expect(sent()).toMatchObject({ command: { kind: 'get', stale: true, node: 'n3' } });
    await console_.enter('get lamp --log');
    expect(sent()).toMatchObject({ command: { kind: 'get', read: 'log' } });
  });
});
