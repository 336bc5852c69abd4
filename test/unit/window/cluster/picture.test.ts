/** Tests the picture of the cluster: its boxes, its links, what moves on them, and where the menu goes. */
import { describe, expect, it } from 'vitest';
import { FULL_COVERAGE, RAFT_VOCABULARY } from '../../../../src-main/api/index.ts';
import type { ActiveFault, MessageRow, NodeState, OperationRow } from '../../../../src-main/api/index.ts';
import { drawSvgImage } from '../../../../src-main/explain/drawing/svg-image.ts';
import { createDesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import { findChangedArea } from '../../../../src-renderer/features/cluster/topology/changed-area.ts';
import {
  formatOperationLabel,
  locateClient,
} from '../../../../src-renderer/features/cluster/topology/draw-client.ts';
import {
  drawTopology,
  selectVisibleFlights,
} from '../../../../src-renderer/features/cluster/topology/draw.ts';
import { getPointAlong, layoutTopology } from '../../../../src-renderer/features/cluster/topology/layout.ts';
import { findLinksAtPosition } from '../../../../src-renderer/features/cluster/topology/links.ts';
import { LiveAnimator } from '../../../../src-renderer/features/cluster/topology/live-animator.ts';
import { buildNodeModels } from '../../../../src-renderer/features/cluster/topology/node-model.ts';
import { placeMenu } from '../../../../src-renderer/features/cluster/topology/place-menu.ts';
import {
  getPreviewFlights,
  getPreviewState,
} from '../../../../src-renderer/features/cluster/topology/preview-script.ts';
import { buildScene } from '../../../../src-renderer/features/cluster/topology/scene.ts';
import {
  getAnimatedTraffic,
  getStillTraffic,
  planTraffic,
} from '../../../../src-renderer/features/cluster/topology/traffic.ts';
import { node } from '../fake-lab.ts';

const MS = 1e6;
const ROOM = { width: 1_284, height: 606 };
const FAULT_COLOUR = '#ff0000';
const TOKENS = createDesignTokens((name) => (name.endsWith('fault') ? FAULT_COLOUR : '#888888'), 16);

function message(
  id: string,
  link: string,
  type: string,
  sentMs: number,
  changes: Partial<MessageRow> = {},
): MessageRow {
  const [from = '', to = ''] = link.split('>');
  const [sentNs, deliveredNs] = [sentMs * MS, (sentMs + 0.1) * MS];
  return {
    id,
    from,
    to,
    type,
    term: 1,
    sentNs,
    arrivedNs: deliveredNs,
    deliveredNs,
    fate: 'delivered',
    reason: null,
    bytes: 9,
    entries: 0,
    granted: null,
    ...changes,
  };
}
const WRITE: OperationRow = {
  id: 'console/1',
  client: 'console',
  call: 'put',
  key: 'lamp',
  value: 'on',
  node: 'n1',
  index: 2,
  invokedNs: 0,
  completedNs: 3 * MS,
  outcome: 'ok',
  result: null,
  error: null,
};
function fault(type: string, targets: string[], parameters = {}): ActiveFault {
  return { id: type, type, targets, parameters, startedNs: 0 };
}
function sceneOf(nodes: NodeState[], faults: ActiveFault[] = []) {
  return buildScene({ nodes, faults }, layoutTopology(nodes.length, ROOM, 16), ROOM, 16);
}
function svgOf(nodes: NodeState[], faults: ActiveFault[] = []): string {
  const frame = { flights: [], isLabelled: false, client: null };
  return drawSvgImage(ROOM.width, ROOM.height, (context) =>
    drawTopology(context, sceneOf(nodes, faults), frame, TOKENS),
  );
}
const PAIR = [node('n1'), node('n2')];

describe('a link', () => {
  const lines = (faults: ActiveFault[]) => svgOf(PAIR, faults).match(/d="M[^"L]*L[^"L]*"/g)?.length;

  it('is one line unless its directions differ', () => {
    expect(lines([])).toBe(1);
    expect(lines([fault('loss', ['n1>n2', 'n2>n1'], { share: 0.5 })])).toBe(1);
    expect(lines([fault('loss', ['n1>n2'], { share: 0.5 })])).toBe(2);
  });

  it('is red if it loses messages, but not if it holds them', () => {
    const held = [{ id: 'm', from: 'n1', type: 'RequestVote', term: 1, sinceNs: 0 }];
    expect(svgOf(PAIR, [fault('loss', ['n1>n2'], { share: 0.5 })])).toContain(FAULT_COLOUR);
    expect(svgOf([node('n1'), node('n2', { held })], [fault('hold', ['n1>n2'])])).not.toContain(FAULT_COLOUR);
  });

  it('is picked in both directions in its middle, and in one direction near its end or on a line of its own', () => {
    const pick = (faults: ActiveFault[], share: number): string[] => {
      const { links } = sceneOf(PAIR, faults);
      return findLinksAtPosition(links, getPointAlong(links[0]!.line, share), 16).toSorted();
    };
    expect([0.1, 0.5, 0.9].map((share) => pick([], share))).toEqual([
      ['n2>n1'],
      ['n1>n2', 'n2>n1'],
      ['n1>n2'],
    ]);
    expect(pick([fault('partition', ['n2>n1'])], 0.5)).toEqual(['n1>n2']);
    expect(findLinksAtPosition(sceneOf(PAIR).links, { x: 5, y: 5 }, 16)).toEqual([]);
  });

  it('keeps the held messages of its two directions apart, and counts those that do not fit', () => {
    const held = (from: string) =>
      Array.from({ length: 7 }, (_, at) => ({
        id: `${from}/${at}`,
        from,
        type: 'RequestVote',
        term: 1,
        sinceNs: at,
      }));
    const markers = sceneOf([
      node('n1', { held: held('n2') }),
      node('n2', { held: held('n1'), heldBehind: { n1: 5 } }),
    ]).held;
    expect(markers.reduce((sum, { count }) => sum + count, 0)).toBe(19);
    const xs = markers.map(({ x }) => x).toSorted((a, b) => a - b);
    expect(Math.min(...xs.slice(1).map((x, at) => x - xs[at]!))).toBeGreaterThan(24);
    expect(markers.find(({ message: { to } }) => to === 'n2')?.message.id).toBe('n1/0');
  });

  it('shows nothing in a live run if it is dead or blocked', () => {
    const nodes = [node('n1'), node('n2'), node('n3', { status: 'killed' }), node('n4')];
    const scene = sceneOf(nodes, [fault('partition', ['n1>n4'])]);
    const messages = ['n2', 'n3', 'n4'].map((to) => message(to, `n1>${to}`, 'AppendEntries', 0));
    const { flights } = getAnimatedTraffic(planTraffic({ messages, operations: [] }, 1), 100 * MS);
    expect(flights).toHaveLength(3);
    expect(selectVisibleFlights(scene, flights, 'live').map(({ to }) => to)).toEqual(['n2']);
  });
});

describe('the traffic of a live run', () => {
  const heartbeat = message('beat', 'n1>n2', 'AppendEntries', 1);
  const reply = message('reply', 'n2>n1', 'AppendEntriesReply', 1.2, { granted: true });

  it('is animated once, from when it was first seen, and a reply from a later snapshot waits for its request', () => {
    const live = new LiveAnimator();
    live.take({ messages: [heartbeat], operations: [] }, 100 * MS, 5_000);
    live.take({ messages: [heartbeat, reply], operations: [] }, 200 * MS, 5_100);
    const at = (ms: number) => live.getFrame(ms).flights.map(({ id, progress }) => [id, progress]);
    expect([5_225, 5_675, 5_901].map(at)).toEqual([[['beat', 0.5]], [['reply', 0.5]], []]);
    expect([live.isBusy(5_899), live.isBusy(5_901)]).toEqual([true, false]);
  });

  it('is skipped if it is too old', () => {
    const live = new LiveAnimator();
    live.take({ messages: [heartbeat], operations: [WRITE] }, 60e9, 5_000);
    expect(live.isBusy(5_000)).toBe(false);
  });

  it('needs no frames while an operation only waits', () => {
    const live = new LiveAnimator();
    live.take({ messages: [], operations: [{ ...WRITE, completedNs: null, outcome: 'open' }] }, MS, 5_000);
    expect([live.getFrame(9_000).operation?.phase, live.isBusy(9_000)]).toEqual(['waiting', false]);
  });
});

describe('a write', () => {
  it('travels to the leader, is replicated, and is answered, in that order', () => {
    const messages = [
      message('entry', 'n1>n2', 'AppendEntries', 1, { entries: 1 }),
      message('ack', 'n2>n1', 'AppendEntriesReply', 2, { granted: true }),
    ];
    const plan = planTraffic({ messages, operations: [WRITE] }, 1);
    const seen = [200, 700, 1_100, 1_500, 1_900].map((ms) => {
      const { flights, operation } = getAnimatedTraffic(plan, ms * MS);
      return [operation?.phase, ...flights.map(({ id }) => id)];
    });
    expect(seen).toEqual([['request'], ['waiting', 'entry'], ['waiting', 'ack'], ['answer'], [undefined]]);
  });

  it('is not drawn at the node that answered it until that node leads', () => {
    const slow = { ...WRITE, node: 'n2', completedNs: 2_000 * MS };
    const { operation } = getStillTraffic({ messages: [], operations: [slow] }, 500 * MS);
    const locate = (role: NodeState['role']) => {
      const client = locateClient(
        [node('n1', { status: 'killed' }), node('n2', { role })],
        operation,
        'n1',
        true,
      );
      return [client?.node.id, client?.isConnected];
    };
    expect([locate('follower'), locate('leader')]).toEqual([
      ['n1', false],
      ['n2', true],
    ]);
  });

  it('waits at its node at a paused cursor, and is answered only once it has completed', () => {
    const at = (ns: number) => getStillTraffic({ messages: [], operations: [WRITE] }, ns).operation?.phase;
    expect([-1, 0, 3 * MS - 1, 3 * MS].map(at)).toEqual([undefined, 'waiting', 'waiting', 'answer']);
  });

  it('shows its answer at a paused cursor, although an older one from the console still waits', () => {
    const stuck = { ...WRITE, id: 'stuck', client: 'console', completedNs: null };
    const read = { ...WRITE, id: 'read', client: 'console', invokedNs: MS };
    const { operation } = getStillTraffic({ messages: [], operations: [stuck, read] }, 4 * MS);
    expect([operation?.row.id, operation?.phase]).toEqual(['read', 'answer']);
  });

  it('is labelled with its key and value, and then with its outcome', () => {
    expect(formatOperationLabel(WRITE, false)).toBe('lamp=on');
    expect(formatOperationLabel({ ...WRITE, value: 'c1/34........' }, false)).toBe('write lamp');
    expect(
      (['ok', 'fail', 'unknown'] as const).map((outcome) =>
        formatOperationLabel({ ...WRITE, outcome }, true),
      ),
    ).toEqual(['done', 'failed', 'outcome unknown']);
    expect(formatOperationLabel({ ...WRITE, call: 'get', result: null }, true)).toBe(
      `no value for ${WRITE.key}`,
    );
  });
});

describe('a node’s box', () => {
  const modelOf = (changes: Partial<NodeState>) =>
    buildNodeModels({ nodes: [node('n1', changes), node('n2'), node('n3')], faults: [] }, 1e9, {
      words: RAFT_VOCABULARY,
      coverage: FULL_COVERAGE,
      options: {},
    })[0];

  it('says “down”, however the node got there', () => {
    for (const status of ['killed', 'failed', 'stopped'] as const)
      expect(modelOf({ status, term: 2 })).toMatchObject({ role: 'down', term: '' });
  });

  it('shows a vote only until the follower knows the leader', () => {
    expect(modelOf({ term: 2, votedFor: 'n2', leader: null })).toMatchObject({
      term: 'term 2',
      note: 'voted for n2',
    });
    expect(modelOf({ term: 2, votedFor: 'n2', leader: 'n2' })?.note).toBe('');
  });

  it('is behind only in comparison with a leader, because a shorter log may be more up to date', () => {
    const noteBeside = (role: NodeState['role']) => {
      const nodes = [node('n1', { lastIndex: 3 }), node('n2', { role, lastIndex: 9 })];
      const run = { words: RAFT_VOCABULARY, coverage: FULL_COVERAGE, options: {} };
      return buildNodeModels({ nodes, faults: [] }, 0, run)[0]?.note;
    };
    expect([noteBeside('leader'), noteBeside('follower')]).toEqual(['behind by 6', '']);
  });

  it('has no running timer if the timeout is minutes long', () => {
    const isOff = (timeoutNs: number) =>
      modelOf({ electionTimer: { timeoutNs, leftNs: timeoutNs, sinceNs: 0 } })?.isTimerOff;
    expect([isOff(3e9), isOff(600e9)]).toEqual([false, true]);
  });
});

it.each([ROOM, { width: 942, height: 540 }, { width: 900, height: 600 }])(
  'The menu of a node is inside $width × $height and covers no node',
  (room) => {
    const menu = { width: 144, height: 156 };
    for (let count = 1; count <= 7; count++) {
      const layout = layoutTopology(count, room, 16);
      for (const centre of layout.centres) {
        const { x, y } = placeMenu(layout, { ...centre, ...layout.box }, menu, room, 16);
        expect(
          Math.min(x, y, room.width - x - menu.width, room.height - y - menu.height),
        ).toBeGreaterThanOrEqual(0);
        const covered = layout.centres.filter(
          (other) =>
            Math.abs(other.x - x - menu.width / 2) < (layout.box.width + menu.width) / 2 &&
            Math.abs(other.y - y - menu.height / 2) < (layout.box.height + menu.height) / 2,
        );
        expect(covered, `${count} nodes`).toEqual([]);
      }
    }
  },
);

it('Home’s picture loops through failovers, in which no timer of a follower runs out and no dead node gets a message', () => {
  const leaders: string[] = [];
  for (let ms = 0; ms < 24_000; ms += 150) {
    const [state, flights] = [getPreviewState(ms), getPreviewFlights(ms)];
    const now = state.nodes.flatMap(({ id, role }) => (role === 'leader' ? id : [])).join();
    if (leaders.at(-1) !== now) leaders.push(now);
    const down = state.nodes.filter(({ status }) => status !== 'running').map(({ id }) => id);
    expect(flights.filter(({ from, to }) => down.includes(from) || down.includes(to))).toEqual([]);
    for (const { electionTimer: timer } of state.nodes)
      if (timer) expect(state.atNs - timer.sinceNs).toBeLessThan(timer.timeoutNs);
  }
  expect(leaders).toEqual(['n1', '', 'n3', '', 'n5']);
});

describe('the repainted area', () => {
  const nodes = [node('n1', { role: 'leader' }), node('n2'), node('n3')];
  const still = {
    scene: sceneOf(nodes),
    tokens: TOKENS,
    focus: { chosen: [], hovered: [], threatened: [], rates: null },
  };
  const pictureOf = (traffic, isLabelled = false) => ({
    ...still,
    frame: {
      flights: traffic.flights,
      isLabelled,
      client: locateClient(nodes, traffic.operation, 'n1', true),
    },
  });
  const messages = [
    message('a', 'n1>n2', 'AppendEntries', 1, { entries: 1 }),
    message('b', 'n3>n1', 'RequestVote', 700),
  ];
  const plan = planTraffic({ messages, operations: [WRITE] }, 1);
  const WHOLE = { left: 0, top: 0, right: ROOM.width, bottom: ROOM.height };
  /** Returns the calls that draw a picture, as JSON. */
  function recordCalls({ scene, frame, tokens, focus }) {
    const calls = new Set();
    const record =
      (_, name) =>
      (...args) => {
        calls.add(JSON.stringify([name, ...args]));
        return { width: 50 };
      };
    drawTopology(new Proxy({}, { get: record }), scene, frame, tokens, focus);
    return calls;
  }

  it('contains everything that differs between two frames, and is usually small', () => {
    let smallAreas = 0;
    for (let step = 0; step < 60; step++) {
      const [before, after] = [step, step + 1].map((one) =>
        pictureOf(getAnimatedTraffic(plan, one * 34 * MS)),
      );
      const { left, top, right, bottom } = findChangedArea(before, after);
      if (right - left === ROOM.width) continue;
      smallAreas++;
      for (const call of recordCalls(before).symmetricDifference(recordCalls(after))) {
        const [name, x, y, radius] = JSON.parse(call);
        expect(name).toBe('arc');
        expect(Math.min(x - left, right - x, y - top, bottom - y)).toBeGreaterThan(radius + 1);
      }
    }
    expect(smallAreas).toBeGreaterThan(50);
  });

  it('is the whole picture if labels move, or the cluster, the theme or the selection changes', () => {
    const traffic = getAnimatedTraffic(plan, 500 * MS);
    const picture = pictureOf(traffic);
    expect(findChangedArea(pictureOf(traffic, true), picture)).toEqual(WHOLE);
    const findAfter = (change) => findChangedArea(picture, { ...picture, ...change });
    for (const change of [
      { tokens: { ...TOKENS } },
      { focus: { ...still.focus, hovered: ['n1>n2'] } },
      { scene: sceneOf(nodes.with(0, node('n1'))) },
      { scene: sceneOf(nodes, [fault('loss', ['n1>n2', 'n2>n1'], { share: 0.5 })]) },
    ])
      expect(findAfter(change)).toEqual(WHOLE);
    expect(findAfter({ scene: sceneOf(nodes.with(1, node('n2', { applied: 99 }))) })).not.toEqual(WHOLE);
  });
});
