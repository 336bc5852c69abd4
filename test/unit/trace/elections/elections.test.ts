import { describe, expect, it } from 'vitest';
import { FailoverMetricsCollector } from '../../../../src-main/experiments/measures/elections.ts';
import { AvailabilityTracker } from '../../../../src-main/trace/model/elections/availability-tracker.ts';
import type { EventPayload, TraceEvent } from '../../../../src-main/trace/model/events.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../../../../src-main/trace/model/queries/rows.ts';
import { measureCalls } from '../../../support/create-client-log.ts';

type Happening = [ms: number, source: string, payload: EventPayload];

function detect(...happenings: Happening[]): ElectionRow[] {
  return fed(new AvailabilityTracker(), ...happenings).elections();
}

function fed<T extends Pick<AvailabilityTracker, 'feed'>>(detector: T, ...happenings: Happening[]): T {
  for (const [at, [ms, source, payload]] of happenings.entries()) {
    const head = { source, incarnation: 1, seq: at + 1, atNs: ms * 1_000_000, step: 0 };
    detector.feed({ ...head, ...payload } as TraceEvent);
  }
  return detector;
}

const campaigns = (ms: number, node: string, term: number): Happening => [
  ms,
  node,
  { kind: 'role', from: 'follower', to: 'candidate', term, reason: '' },
];
const wins = (ms: number, node: string, term: number): Happening => [
  ms,
  node,
  { kind: 'role', from: 'candidate', to: 'leader', term, reason: '' },
];
const steps = (ms: number, node: string, term: number): Happening => [
  ms,
  node,
  { kind: 'role', from: 'leader', to: 'follower', term, reason: '' },
];
const counts = (ms: number, node: string, term: number, voter: string, granted = true): Happening => [
  ms,
  node,
  { kind: 'tally', term, voter, granted, votes: 1, needed: 2 },
];
const commits = (ms: number, node: string, to: number): Happening => [
  ms,
  node,
  { kind: 'commit', from: to - 1, to, hash: 1 },
];
const dies = (ms: number, node: string): Happening => [
  ms,
  'lab',
  { kind: 'process-exited', node, of: 1, reason: 'killed', code: null, signal: 'SIGKILL' },
];
const acknowledged = (ms: number): Happening => [
  ms,
  'load',
  { kind: 'complete', operation: `c1/${ms}`, outcome: 'ok', attempts: 1 },
];

const invoked = (ms: number, acknowledgedMs: number): Happening => [
  ms,
  'load',
  { kind: 'invoke', operation: `c1/${acknowledgedMs}`, client: 'c1', call: 'get', key: 'k' },
];

const runs = (ms: number, ...nodes: string[]): Happening => [ms, 'lab', { kind: 'run-started', nodes }];
const starts = (ms: number, node: string): Happening => [
  ms,
  node,
  { kind: 'node-started', pid: 1, term: 0, votedFor: null, lastIndex: 0, applied: 0, log: [] },
];
const kills = (ms: number, node: string): Happening => [
  ms,
  'lab',
  { kind: 'fault-started', fault: 'f1', type: 'kill', targets: [node], parameters: {} },
];

/** n1 is the leader of term 1 from 110 ms. */
const first: Happening[] = [
  campaigns(100, 'n1', 1),
  counts(105, 'n1', 1, 'n2'),
  wins(110, 'n1', 1),
  commits(120, 'n1', 1),
];

describe('an election', () => {
  it('that is the first of the run starts when a majority is up, and has no downtime without earlier operations', () => {
    const up = [runs(1, 'n1', 'n2', 'n3'), starts(20, 'n3'), starts(40, 'n1'), starts(90, 'n2')];
    expect(detect(...up, ...first, acknowledged(130), acknowledged(140))).toEqual([
      {
        number: 1,
        term: 1,
        leader: 'n1',
        previousLeader: null,
        lostNs: null,
        startedNs: 40e6,
        firstCandidacyNs: 100e6,
        electedNs: 110e6,
        firstCommitNs: 120e6,
        detectionMs: 60,
        campaignMs: 10,
        firstCommitMs: 10,
        downtimeMs: null,
        splitVotes: 0,
        candidates: ['n1'],
        voters: ['n1', 'n2'],
        event: 'n1/1/7',
      },
    ]);
  });

  it('starts at the first candidacy if that came before a majority was up', () => {
    const [only] = detect(runs(1, 'n1', 'n2', 'n3'), starts(20, 'n1'), ...first, starts(300, 'n2'));
    expect(only).toMatchObject({ startedNs: 100e6, detectionMs: 0 });
  });

  it('after a kill by the lab is measured from the signal, not from when the exit was noticed', () => {
    const [, second] = detect(
      ...first,
      kills(190, 'n1'),
      dies(200, 'n1'),
      campaigns(300, 'n2', 2),
      wins(310, 'n2', 2),
    );
    expect(second).toMatchObject({ lostNs: 190e6, detectionMs: 110 });
  });

  it('does not start when nodes are lost but an accept quorum remains', () => {
    const nodes = ['n1', 'n2', 'n3', 'n4'];
    const lost = [
      runs(1, ...nodes),
      ...nodes.map((node) => starts(2, node)),
      ...first,
      kills(200, 'n3'),
      kills(210, 'n4'),
    ];
    const periods = (accept: number): number[] =>
      fed(new AvailabilityTracker({ quorums: { prepare: 3, accept } }), ...lost)
        .leaderless()
        .map(({ fromNs }) => fromNs / 1e6);
    expect([periods(2), periods(3), periods(0)]).toEqual([[], [210], [210]]);
  });

  it('does not count nodes that became candidates in its term after it ended', () => {
    const [only] = detect(...first, campaigns(200, 'n3', 1));
    expect(only?.candidates).toEqual(['n1']);
  });

  it('after an external kill is measured from the exit of the leader’s process, including split votes', () => {
    const [, second] = detect(
      ...first,
      acknowledged(190),
      invoked(190, 470),
      dies(200, 'n1'),
      campaigns(300, 'n2', 2),
      campaigns(301, 'n3', 2),
      campaigns(420, 'n3', 3),
      counts(425, 'n3', 3, 'n2'),
      counts(425, 'n3', 3, 'n4', false),
      wins(430, 'n3', 3),
      commits(450, 'n3', 2),
      acknowledged(470),
      acknowledged(471),
    );
    expect(second).toMatchObject({
      number: 2,
      term: 3,
      leader: 'n3',
      previousLeader: 'n1',
      lostNs: 200e6,
      startedNs: 200e6,
      detectionMs: 100,
      campaignMs: 130,
      firstCommitMs: 20,
      splitVotes: 1,
      candidates: ['n2', 'n3'],
      voters: ['n2', 'n3'],
    });
  });

  it('counts no split vote for an isolated node that reaches a term after the election', () => {
    const [, second] = detect(
      ...first,
      dies(200, 'n1'),
      campaigns(300, 'n2', 2),
      campaigns(420, 'n3', 3),
      wins(430, 'n3', 3),
      campaigns(900, 'n4', 2),
    );
    expect(second?.splitVotes).toBe(0);
  });

  it('counts a term without a leader only if it began before the election was won', () => {
    const collector = fed(
      new FailoverMetricsCollector({}),
      ...first,
      [200, 'lab', { kind: 'fault-started', fault: 'f1', type: 'kill', targets: ['n1'], parameters: {} }],
      dies(200, 'n1'),
      campaigns(300, 'n2', 3),
      campaigns(420, 'n3', 4),
      wins(430, 'n3', 4),
      campaigns(900, 'n4', 2),
    );
    expect(collector.read(measureCalls([], 1_000).window).termsWithoutLeader).toBe(1);
  });

  it('counts a split vote for a term with two candidates and no winner, but not for a lone candidate', () => {
    const [, second] = detect(
      ...first,
      dies(200, 'n1'),
      campaigns(300, 'n2', 2),
      campaigns(301, 'n3', 2),
      campaigns(400, 'n2', 3),
      campaigns(500, 'n3', 4),
      wins(510, 'n3', 4),
    );
    expect(second).toMatchObject({ term: 4, campaignMs: 210, splitVotes: 1 });
  });

  it('that deposed the leader has no detection time, and is measured from when the leader stepped down', () => {
    const [, second] = detect(...first, campaigns(300, 'n2', 2), steps(305, 'n1', 2), wins(310, 'n2', 2));
    expect(second).toMatchObject({
      previousLeader: 'n1',
      lostNs: 305e6,
      firstCandidacyNs: 300e6,
      detectionMs: 0,
      campaignMs: 5,
    });
  });

  it('is measured from a pause of the leader, unless the pause ended before the first candidacy', () => {
    const paused: Happening = [200, 'lab', { kind: 'process-paused', node: 'n1' }];
    const resumed: Happening = [220, 'lab', { kind: 'process-resumed', node: 'n1' }];
    const again: Happening = [250, 'lab', { kind: 'process-paused', node: 'n1' }];
    expect(detect(...first, paused, campaigns(300, 'n2', 2), wins(310, 'n2', 2))[1]?.lostNs).toBe(200e6);
    expect(
      detect(...first, paused, resumed, campaigns(300, 'n2', 2), wins(310, 'n2', 2))[1]?.lostNs,
    ).toBeNull();
    expect(
      detect(...first, paused, resumed, again, campaigns(300, 'n2', 2), wins(310, 'n2', 2))[1]?.lostNs,
    ).toBe(250e6);
  });

  it('is measured from a loss that follows the first candidacy, because the leader could commit until then', () => {
    const [, second] = detect(...first, campaigns(190, 'n2', 2), dies(200, 'n1'), wins(210, 'n2', 2));
    expect(second).toMatchObject({ lostNs: 200e6, detectionMs: 0, campaignMs: 10 });
  });

  it('has no first commit if its leader was replaced before committing', () => {
    const [, second, third] = detect(
      ...first,
      campaigns(300, 'n2', 2),
      wins(310, 'n2', 2),
      dies(320, 'n2'),
      campaigns(400, 'n3', 3),
      wins(410, 'n3', 3),
      commits(420, 'n2', 2),
    );
    expect(second).toMatchObject({ firstCommitNs: null, firstCommitMs: null });
    expect(third).toMatchObject({ previousLeader: 'n2', lostNs: 320e6, firstCommitNs: null });
  });

  it('is ordered by term, regardless of which leader learned of its win first', () => {
    const rows = detect(campaigns(10, 'n1', 1), campaigns(12, 'n2', 2), wins(15, 'n2', 2), wins(16, 'n1', 1));
    expect(
      rows.map(({ number, term, leader, previousLeader }) => ({ number, term, leader, previousLeader })),
    ).toEqual([
      { number: 1, term: 1, leader: 'n1', previousLeader: null },
      { number: 2, term: 2, leader: 'n2', previousLeader: 'n1' },
    ]);
  });
});

describe('a leaderless period in a run whose old events are discarded', () => {
  const paused = (ms: number): Happening => [ms, 'lab', { kind: 'process-paused', node: 'n1' }];
  const resumed = (ms: number): Happening => [ms, 'lab', { kind: 'process-resumed', node: 'n1' }];
  const up: Happening[] = [
    runs(1, 'n1', 'n2', 'n3'),
    ...['n1', 'n2', 'n3'].map((node) => starts(2, node)),
    ...first,
  ];
  const forgotten = (fromMs: number, toMs: number): Happening => [
    fromMs,
    'recorder',
    { kind: 'forgotten', fromNs: fromMs * 1e6, toNs: toMs * 1e6 },
  ];
  const pause = (fromMs: number, toMs: number | null): LeaderlessPeriodRow => ({
    leader: 'n1',
    fromNs: fromMs * 1e6,
    toNs: toMs === null ? null : toMs * 1e6,
    endedBy: toMs === null ? null : 'quorum',
    election: null,
  });

  it('does not wait for a write whose completion was discarded', () => {
    const write: Happening = [
      130,
      'load',
      { kind: 'invoke', operation: 'c1/1', client: 'c1', call: 'put', key: 'k', value: 'v' },
    ];
    const detector = new AvailabilityTracker({}, { elections: [], leaderless: [], beforeNs: 5_000e6 });
    fed(detector, ...up, write, forgotten(140, 5_000), paused(6_000), resumed(6_060));
    expect(detector.leaderless()).toEqual([pause(6_000, 6_060)]);
  });

  it('ends even if it started in the discarded range', () => {
    const known = [pause(200, 260), pause(4_000, null)];
    const detector = new AvailabilityTracker({}, { elections: [], leaderless: known, beforeNs: 5_000e6 });
    const before = [paused(200), resumed(260), paused(4_000)];
    fed(detector, ...up, forgotten(140, 5_000), ...before);
    expect(detector.leaderless()).toEqual(known);
    fed(detector, resumed(6_000));
    expect(detector.leaderless()).toEqual([pause(200, 260), pause(4_000, 6_000)]);
  });
});

describe('a leader that regains its quorum while a write waits, and commits nothing more', () => {
  const reply = (ms: number): Happening => [
    ms,
    'n1',
    { kind: 'deliver', message: 'n2/1/1', from: 'n2', type: 'AppendEntriesReply', term: 1 },
  ];
  const entry: Happening = [
    400,
    'n1',
    { kind: 'append', first: 2, last: 2, term: 1, hash: 1, entries: [{ data: 'x' }] },
  ];

  it.each<[string, Happening[], number | null]>([
    ['has recovered if a quorum replies', [reply(300)], 260e6],
    ['has not recovered without a reply', [], null],
    ['has not recovered with an uncommitted entry', [reply(300), entry], null],
  ])('%s', (_, happenings, toNs) => {
    const detector = fed(
      new AvailabilityTracker(),
      runs(1, 'n1', 'n2', 'n3'),
      ...['n1', 'n2', 'n3'].map((node) => starts(2, node)),
      ...first,
      reply(125),
      [130, 'load', { kind: 'invoke', operation: 'c1/1', client: 'c1', call: 'put', key: 'k' }],
      [200, 'lab', { kind: 'process-paused', node: 'n1' }],
      [260, 'lab', { kind: 'process-resumed', node: 'n1' }],
      ...happenings,
      [3_000, 'lab', { kind: 'run-stopped', reason: '' }],
    );
    expect(detector.leaderless()).toMatchObject([{ fromNs: 200e6, toNs }]);
  });
});

describe('a leader with an entry that it never commits', () => {
  const up = [runs(1, 'n1', 'n2', 'n3'), starts(2, 'n1'), starts(3, 'n2'), starts(4, 'n3'), ...first];
  const creates = (ms: number, last: number): Happening => [
    ms,
    'n1',
    { kind: 'append', first: last, last, term: 1, hash: 1, entries: [{ data: 'x' }] },
  ];
  const slowed = (ms: number, delayMs = 5_000, node = 'n1'): Happening => [
    ms,
    'lab',
    {
      kind: 'fault-started',
      fault: 'f2',
      type: 'slow-disk',
      targets: [node],
      parameters: { write: { kind: 'fixed', ms: delayMs } },
    },
  ];
  const writes = (ms: number): Happening => [
    ms,
    'load',
    { kind: 'invoke', operation: 'c1/1', client: 'c1', call: 'put', key: 'k' },
  ];
  const stepsDown = steps(2_000, 'n1', 1);

  it.each<[string, number, Happening[]]>([
    ['when it created the oldest such entry', 1_000, [creates(1_000, 2), creates(1_500, 3), stepsDown]],
    [
      'at its last commit, if that is later',
      1_200,
      [creates(1_000, 2), creates(1_001, 3), commits(1_200, 'n1', 2), stepsDown],
    ],
    [
      'with the fault that began while the entry was in flight',
      1_001,
      [creates(1_000, 2), slowed(1_001), stepsDown],
    ],
    ['before a fault that began long into the stall', 1_000, [creates(1_000, 2), slowed(1_500), stepsDown]],
    ['when it steps down, if the entry was only in flight', 2_000, [creates(1_950, 2), stepsDown]],
    [
      'when it steps down, if it has transferred its leadership',
      2_000,
      [
        creates(1_000, 2),
        [1_990, 'n1', { kind: 'transfer', stage: 'timeout-now', to: 'n2', reason: '' }],
        stepsDown,
      ],
    ],
    ['when a write began to wait for its stalled disk', 1_000, [slowed(900), writes(1_000), stepsDown]],
    [
      'at its last commit on a stalled disk',
      1_100,
      [slowed(900), writes(1_000), commits(1_100, 'n1', 2), stepsDown],
    ],
    ['when its disk stalled, if a write was waiting', 1_200, [writes(1_000), slowed(1_200), stepsDown]],
    [
      'when it steps down, if it records its entries and the write never reached it',
      2_000,
      [creates(800, 2), commits(810, 'n1', 2), slowed(900), writes(1_000), stepsDown],
    ],
    ['when it steps down, if no write waited for its disk', 2_000, [slowed(900), stepsDown]],
    [
      'when it steps down, if its disk is only a little slow',
      2_000,
      [slowed(900, 20), writes(1_000), stepsDown],
    ],
    [
      'when it steps down, if another disk stalled',
      2_000,
      [slowed(900, 5_000, 'n2'), writes(1_000), stepsDown],
    ],
    ['when it is killed', 2_000, [creates(1_000, 2), kills(2_000, 'n1')]],
  ])('is lost %s', (_, lostMs, happenings) => {
    const detector = new AvailabilityTracker({ heartbeatMs: 100 });
    fed(detector, ...up, ...happenings, campaigns(2_300, 'n2', 2), wins(2_310, 'n2', 2));
    expect(detector.elections()[1]).toMatchObject({ lostNs: lostMs * 1e6, detectionMs: 2_300 - lostMs });
    expect(detector.leaderless()).toMatchObject([{ leader: 'n1', fromNs: lostMs * 1e6, election: 2 }]);
  });

  it('is lost from the start of its stall if the followers depose it', () => {
    const detector = new AvailabilityTracker({ heartbeatMs: 100 });
    const votes: Happening = [2_301, 'n3', { kind: 'term', from: 1, to: 2, reason: '' }];
    fed(detector, ...up, creates(1_000, 2), campaigns(2_300, 'n2', 2), votes, wins(2_310, 'n2', 2));
    expect(detector.elections()[1]).toMatchObject({ lostNs: 1_000e6, detectionMs: 1_300 });
  });
});

it('keeps one leaderless period open if a new leader is paused before its first commit', () => {
  const up = [runs(1, 'n1', 'n2', 'n3'), starts(2, 'n1'), starts(3, 'n2'), starts(4, 'n3'), ...first];
  const detector = fed(new AvailabilityTracker(), ...up, kills(1_000, 'n1'), campaigns(1_200, 'n2', 2));
  fed(
    detector,
    wins(1_210, 'n2', 2),
    [1_210, 'n2', { kind: 'append', first: 2, last: 2, term: 2, hash: 1, entries: [{ data: '' }] }],
    [1_211, 'lab', { kind: 'process-paused', node: 'n2' }],
  );
  expect(detector.leaderless()).toMatchObject([{ fromNs: 1_000e6, toNs: null, election: 2 }]);
});
