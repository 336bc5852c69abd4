import { describe, expect, it } from 'vitest';
import type { MessageRow } from '../../../../src-main/api/index.ts';
import {
  formatDuration,
  formatMilliseconds,
  formatTimestamp,
} from '../../../../src-main/text/time-format.ts';
import { parseConsoleLine } from '../../../../src-main/trace/model/commands/console-line.ts';
import {
  formatMessageLabel,
  getMessagesInFlightAtTime,
  getAnimatedMessagesAtTime,
  planMessageAnimations,
} from '../../../../src-renderer/features/cluster/topology/message-animation.ts';
import { layoutTopology } from '../../../../src-renderer/features/cluster/topology/layout.ts';
import {
  parseLocationQuery,
  formatLocationQuery,
} from '../../../../src-renderer/features/places/location-store.ts';
import { parseSelection } from '../../../../src-renderer/stores/selection.ts';
import {
  createDefaultSettings,
  parseSettings,
  serializeSettings,
} from '../../../../src-renderer/stores/settings.ts';
import { listActiveFaultsAndOutages } from '../../../../src-main/explain/wording/faults.ts';
import { bytes } from '../../../../src-main/explain/wording/format.ts';
import { getNodeDetailLine, describeNodeStatus } from '../../../../src-main/explain/wording/nodes.ts';
import { node, RUN } from '../fake-lab.ts';
import { listFacts, reporting } from '../../../support/facts.ts';

function vote(changes: Partial<MessageRow> = {}): MessageRow {
  return {
    id: 'n1/1/7',
    from: 'n1',
    to: 'n2',
    type: 'RequestVote',
    term: 2,
    sentNs: 1_000_000,
    arrivedNs: 1_090_000,
    deliveredNs: 1_100_000,
    fate: 'delivered',
    reason: null,
    bytes: 71,
    entries: 0,
    granted: null,
    ...changes,
  };
}
const REPLY = vote({
  id: 'n2/1/9',
  from: 'n2',
  to: 'n1',
  type: 'RequestVoteReply',
  sentNs: 1_300_000,
  arrivedNs: 1_390_000,
  deliveredNs: 1_400_000,
  granted: true,
});

describe('messages in flight', () => {
  it('are, at a paused cursor, those sent and not yet delivered, with both bounds inclusive', () => {
    const at = (ns: number): number[] =>
      getMessagesInFlightAtTime([vote()], ns).map((flight) => flight.progress);
    expect(at(999_999)).toEqual([]);
    expect(at(1_000_000)).toEqual([0]);
    expect(at(1_050_000)).toEqual([0.5]);
    expect(at(1_100_000)).toEqual([1]);
    expect(at(1_100_001)).toEqual([]);
  });

  it('animate votes for at least 400 ms of wall-clock time, and start a reply after its request', () => {
    const plan = planMessageAnimations([REPLY, vote()], 1 / 200);
    const least = 400e6 / 200;
    expect(plan.map(({ row, startNs, endNs }) => [row.id, startNs, endNs])).toEqual([
      ['n1/1/7', 1_000_000, 1_000_000 + least],
      ['n2/1/9', 1_000_000 + least, 1_000_000 + 2 * least],
    ]);
    expect(getAnimatedMessagesAtTime(plan, 1_000_000 + least / 2).map((flight) => flight.progress)).toEqual([
      0.5,
    ]);
  });

  it('keep their real duration if it is long enough to see', () => {
    const slow = vote({ deliveredNs: 51_000_000 });
    expect(planMessageAnimations([slow], 1 / 200)[0]?.endNs).toBe(51_000_000);
  });

  it('stop partway if they were dropped', () => {
    const lost = vote({ fate: 'dropped', deliveredNs: null, arrivedNs: null });
    const [flight] = getAnimatedMessagesAtTime(planMessageAnimations([lost], 1 / 200), 1_000_000 + 2_000_000);
    expect(flight).toMatchObject({ lost: true, progress: 0.6 });
  });

  it('are labelled by their meaning', () => {
    expect(formatMessageLabel(REPLY)).toBe('vote');
    expect(formatMessageLabel({ ...REPLY, granted: false })).toBe('no vote');
    expect(formatMessageLabel(vote({ type: 'AppendEntries', entries: 12 }))).toBe(
      'AppendEntries, 12 entries',
    );
    expect(formatMessageLabel(vote({ type: 'AppendEntries', entries: 0 }))).toBe('heartbeat');
  });
});

it('the animation of a long exchange of messages does not fall behind the run', () => {
  const rows = Array.from({ length: 40 }, (_, at) => {
    const times = { id: `m${at}`, sentNs: at * 5e7, deliveredNs: at * 5e7 + 1e5 };
    return at % 2 === 0 ? vote(times) : { ...REPLY, ...times };
  });
  const lagsNs = planMessageAnimations(rows, 1).map(({ row, startNs }) => startNs - row.sentNs);
  expect(Math.max(...lagsNs)).toBe(4e8);
});

describe('the layout of nodes', () => {
  const rooms = [
    { width: 1_000, height: 650, rem: 16 },
    { width: 520, height: 380, rem: 16 },
    { width: 760, height: 520, rem: 24 },
  ];
  it.each(rooms)('keeps 1 to 9 boxes apart and inside $width × $height at $rem px', ({ rem, ...room }) => {
    for (let count = 1; count <= 9; count++) {
      const { box, centres } = layoutTopology(count, room, rem);
      centres.forEach((a, i) => {
        expect(a.x - box.width / 2).toBeGreaterThanOrEqual(0);
        expect(a.y - box.height / 2).toBeGreaterThanOrEqual(0);
        expect(a.x + box.width / 2).toBeLessThanOrEqual(room.width);
        expect(a.y + box.height / 2).toBeLessThanOrEqual(room.height);
        for (const b of centres.slice(i + 1)) {
          expect(Math.abs(a.x - b.x) >= box.width || Math.abs(a.y - b.y) >= box.height).toBe(true);
        }
      });
    }
  });
});

describe('the key-value console', () => {
  const nodes = ['n1', 'n2', 'n3'];
  it('parses commands', () => {
    expect(parseConsoleLine('put greeting hello world', nodes)).toEqual({
      kind: 'command',
      command: { kind: 'put', key: 'greeting', value: 'hello world' },
    });
    expect(parseConsoleLine('  get   lamp ', nodes)).toEqual({
      kind: 'command',
      command: { kind: 'get', key: 'lamp' },
    });
    expect(parseConsoleLine('get lamp --stale n2', nodes)).toEqual({
      kind: 'command',
      command: { kind: 'get', key: 'lamp', stale: true, node: 'n2' },
    });
    expect(parseConsoleLine('cas lamp "off now" ""', nodes)).toEqual({
      kind: 'command',
      command: { kind: 'cas', key: 'lamp', expected: 'off now', value: '' },
    });
    expect(parseConsoleLine('delete lamp', nodes)).toEqual({
      kind: 'command',
      command: { kind: 'delete', key: 'lamp' },
    });
  });

  it.each([
    ['put greeting hello  world --to n2', { kind: 'put', key: 'greeting', value: 'hello  world' }],
    ['get lamp --lease --to n2', { kind: 'get', key: 'lamp', read: 'lease' }],
    ['delete lamp --to n2', { kind: 'delete', key: 'lamp' }],
    ['cas lamp off on --to n2', { kind: 'cas', key: 'lamp', expected: 'off', value: 'on' }],
  ])('sends a command with --to to that node only: %s', (line, asked) => {
    const command = { ...asked, node: 'n2', only: true };
    expect(parseConsoleLine(line, nodes)).toEqual({ kind: 'command', command });
  });

  it('treats a quoted --to as text, and rejects invalid uses of --to', () => {
    expect(parseConsoleLine('put way "go --to n2"', nodes)).toMatchObject({
      command: { value: 'go --to n2' },
    });
    const said = [
      'put a b --to n9',
      'put a b --to',
      'get a --stale n1 --to n2',
      'put a --to n1',
      'help me --to n1',
    ];
    expect(said.map((line) => parseConsoleLine(line, nodes))).toMatchObject([
      { text: reporting(['n9', 'n1', 'n2', 'n3']) },
      { text: reporting(['“--to”', 'n1', 'n2', 'n3']) },
      { text: reporting([], /two nodes/i) },
      { text: 'Usage: put KEY VALUE' },
      { text: reporting(['“help”'], /--to/i) },
    ]);
  });

  it.each([
    ['put 007 1.0', '007', '1.0'],
    ['put 9007199254740993 1e3', '9007199254740993', '1e3'],
    ['put user {"name": "Ann",  "age": 0x10} ', 'user', '{"name": "Ann",  "age": 0x10}'],
    ['put "two words" "  "', 'two words', '  '],
    ['put é null', 'é', 'null'],
  ])('stores keys and values exactly as typed: %s', (line, key, value) => {
    expect(parseConsoleLine(line, nodes)).toEqual({ kind: 'command', command: { kind: 'put', key, value } });
  });

  it('explains the usage of a malformed command', () => {
    const errors = [
      'put lamp',
      'get',
      'get lamp --slow',
      'get lamp --stale n9',
      'cas a b',
      'fly',
      'put "a b',
    ].map((line) => parseConsoleLine(line, nodes));
    expect(errors.map((parsed) => (parsed.kind === 'error' ? parsed.text : parsed.kind))).toEqual([
      'Usage: put KEY VALUE',
      'Usage: get KEY [--log | --read-index | --lease | --stale [NODE]]',
      reporting(['“--slow”'], /--log, --read-index, --lease, --stale/i),
      reporting(['n9', 'n1', 'n2', 'n3']),
      'Usage: cas KEY EXPECTED VALUE',
      reporting(['“fly”'], /put.*get.*delete.*cas.*help.*clear/i),
      reporting([], /quot/i),
    ]);
  });
});

describe('the list of active problems', () => {
  const kill = { id: 'f1', type: 'kill', targets: ['n1'], parameters: {}, startedNs: 0 };
  it('shows each problem once, with the command that heals it', () => {
    expect(
      listActiveFaultsAndOutages(
        [node('n1', { status: 'killed' }), node('n2', { status: 'paused' })],
        [kill],
      ),
    ).toEqual([
      {
        key: 'n1',
        text: 'n1 down',
        untilNs: null,
        fault: null,
        remedy: { title: 'Restart', command: { kind: 'restart', node: 'n1' } },
      },
      {
        key: 'n2',
        text: 'n2 paused',
        untilNs: null,
        fault: null,
        remedy: { title: 'Resume', command: { kind: 'resume', node: 'n2' } },
      },
    ]);
  });
  it('omits a node that was shut down gracefully', () => {
    expect(listActiveFaultsAndOutages([node('n1', { status: 'stopped' })], [])).toEqual([]);
  });
  it('includes a fault of an unknown type', () => {
    expect(
      listActiveFaultsAndOutages(
        [],
        [{ id: 'f2', type: 'gremlin', targets: ['n1>n2'], parameters: {}, startedNs: 0 }],
      ),
    ).toEqual([
      {
        key: 'f2',
        text: 'gremlin n1 → n2',
        untilNs: null,
        fault: 'f2',
        remedy: { title: 'Heal', command: { kind: 'end-fault', fault: 'f2' } },
      },
    ]);
  });
});

describe('formatting', () => {
  it('gives numbers a unit and a suitable precision', () => {
    expect([0.16, 4.3, 493, 1_204].map((ms) => formatMilliseconds(ms))).toEqual([
      '160 µs',
      '4.30 ms',
      '493 ms',
      '1.20 s',
    ]);
    expect([412, 4_100, 400_000, 12.3e6, 2.5e9].map(bytes)).toEqual([
      '412 B',
      '4.1 kB',
      '0.4 MB',
      '12.3 MB',
      '2.50 GB',
    ]);
    expect([0.4e9, 200e9, 7_500e9].map((ns) => formatDuration(ns))).toEqual([
      '400 ms',
      '3 min 20 s',
      '2 h 5 min',
    ]);
    expect(formatTimestamp(2.460112e9, 6)).toBe('2.460112 s');
  });
  it('summarizes the state of a node', () => {
    expect(getNodeDetailLine(node('n1', { votedFor: 'n3', lastIndex: 10 }), 10, 0)).toBe('vote n3');
    expect(getNodeDetailLine(node('n1', { lastIndex: 1_152 }), 1_366, 0)).toBe('behind by 214');
    expect(getNodeDetailLine(node('n1', { status: 'killed', statusSinceNs: 1e9 }), 0, 1.9e9)).toBe(
      '900 ms ago',
    );
    expect(
      listFacts(describeNodeStatus(node('n1', { role: 'leader', term: 5, roleSinceNs: 1e9 }), 1.4e9)),
    ).toEqual(['5', '400 ms']);
  });
});

describe('the window’s URL', () => {
  it('round-trips the run, view, time and selection', () => {
    const place = { runId: RUN, view: 'timeline', atNs: 2_460_112_000, select: 'node:n3' };
    expect(parseLocationQuery(formatLocationQuery(place))).toEqual(place);
    expect(formatLocationQuery({ runId: null, view: 'home' })).toBe('');
    expect(formatLocationQuery({ runId: 'x', view: 'home' })).toBe('?run=x&view=home');
  });
  it('ignores an invalid time or selection', () => {
    expect(parseLocationQuery('?run=x&at=-5').atNs).toBeUndefined();
    expect(parseSelection('node:n3')).toEqual({ kind: 'node', id: 'n3' });
    expect(parseSelection('planet:mars')).toBeNull();
  });
});

describe('settings', () => {
  it('round-trip through storage', () => {
    const settings = {
      ...createDefaultSettings(),
      theme: 'light',
      traceGbMax: 5,
      keepsRunning: true,
      sizes: { inspector: 25 },
      keys: { a: ['Y'] },
    } as const;
    expect(parseSettings(serializeSettings({ ...settings, keys: { a: ['Y'] } }))).toEqual(settings);
  });
  it('keep the valid fields of a damaged file and use defaults for the rest', () => {
    expect(parseSettings('{')).toEqual(createDefaultSettings());
    expect(
      parseSettings(JSON.stringify({ format: 'quorum-lab-settings', version: 9, theme: 'light' })),
    ).toEqual(createDefaultSettings());
    const damaged = {
      format: 'quorum-lab-settings',
      version: 1,
      theme: 'pink',
      traceGbMax: -1,
      density: 'projector',
      sizes: { a: -1 },
      keys: { b: 'x' },
    };
    expect(parseSettings(JSON.stringify(damaged))).toEqual({
      ...createDefaultSettings(),
      density: 'projector',
    });
  });
});
