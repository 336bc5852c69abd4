import { EMPTY_BALLOT_LAYOUT } from '../../../../src-main/explain/timeline/ballots.ts';
import { describe, expect, it } from 'vitest';
import { getImportFormatCoverage } from '../../../../src-main/trace/model/coverage/format-coverage.ts';
import { createTimeAxis } from '../../../../src-main/explain/drawing/axis.ts';
import { assignSpansToRows } from '../../../../src-main/explain/drawing/spans.ts';
import {
  getPageStartForLogTail,
  getPageStartAfterPaging,
} from '../../../../src-renderer/features/timeline/log-paging.ts';
import {
  findArrowAtPosition,
  layOutMessageArrows,
  getMessageStyle,
} from '../../../../src-main/explain/timeline/arrows.ts';
import { arrangeFaultBars } from '../../../../src-main/explain/timeline/faults/fault-rows.ts';
import { hitTest } from '../../../../src-main/explain/timeline/hit-test.ts';
import type { HitTestInput } from '../../../../src-main/explain/timeline/hit-test.ts';
import { layoutLaneMarkers } from '../../../../src-main/explain/timeline/lane-marks.ts';
import { layoutTimeline } from '../../../../src-main/explain/timeline/layout.ts';
import { buildLogActivity, toPixelRanges } from '../../../../src-main/explain/timeline/log-activity.ts';
import {
  getLaneSegmentStyle,
  formatSegmentLabel,
  layoutLaneSegments,
} from '../../../../src-main/explain/timeline/segments.ts';
import {
  formatElectionBreakdown,
  roundPreservingSum,
} from '../../../../src-main/explain/wording/election-times.ts';
import { election, fault, laneMark, message, segment } from './timeline-rows.ts';
import { listFacts } from '../../../support/facts.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const layout = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes: NODES, faultRows: 1 });
const view = { fromNs: 0, toNs: 1e9 };
const axis = createTimeAxis(view, layout.plotPx);

describe('the layout', () => {
  it('has no rows for the clients and the logs if the trace does not record them', () => {
    const coverage = getImportFormatCoverage('server-logs', true);
    const imported = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes: NODES, faultRows: 1, coverage });
    expect([imported.clients.heightPx, imported.hasLogActivity]).toEqual([0, false]);
    expect([layout.clients.heightPx > 0, layout.hasLogActivity]).toEqual([true, true]);
  });

  it('gives every node a lane, in order and without overlap', () => {
    expect(layout.lanes.map(({ node }) => node)).toEqual(NODES);
    for (const lane of layout.lanes) {
      expect(lane.centerPx - lane.leaderPx / 2).toBeGreaterThanOrEqual(lane.topPx);
      expect(lane.stripPx).toBeGreaterThan(lane.centerPx + lane.leaderPx / 2);
      expect(lane.stripPx).toBeLessThan(lane.topPx + lane.pitchPx);
    }
  });

  it('scrolls rather than squeezing nine lanes into too little height', () => {
    const nodes = Array.from({ length: 9 }, (_, at) => `n${at + 1}`);
    const small = layoutTimeline({ widthPx: 900, heightPx: 320, nodes, faultRows: 3 });
    expect(small.heightPx).toBeGreaterThan(320);
    for (const lane of small.lanes) {
      expect(lane.followerPx).toBeGreaterThanOrEqual(12);
      expect(lane.stripPx).toBeLessThan(lane.topPx + lane.pitchPx);
    }
  });
});

describe('lanes', () => {
  it('show role and status by their shape', () => {
    expect(getLaneSegmentStyle(segment({ role: 'leader' }))).toBe('leader');
    expect(getLaneSegmentStyle(segment({ role: 'leader', status: 'paused' }))).toBe('paused');
    expect(getLaneSegmentStyle(segment({ role: 'leader', status: 'killed' }))).toBe('dead');
    expect(getLaneSegmentStyle(segment({ status: 'starting' }))).toBe('absent');
  });

  it('are labelled with the term and any unusual role or status', () => {
    expect(formatSegmentLabel(segment({ term: 4 }))).toBe('term 4');
    expect(formatSegmentLabel(segment({ term: 4, role: 'candidate' }))).toBe('candidate · term 4');
    expect(formatSegmentLabel(segment({ status: 'killed' }))).toBe('down');
  });

  it('are clipped to the view, and a leader is twice as high as a follower', () => {
    const rects = layoutLaneSegments(
      [
        segment({ fromNs: -5e8, toNs: 5e8, role: 'leader' }),
        segment({ node: 'n2', fromNs: 5e8, toNs: null }),
        segment({ node: 'n3', fromNs: 2e9, toNs: 3e9 }),
      ],
      layout,
      axis,
      2e9,
    );
    expect(rects.map(({ x, width }) => [x, width])).toEqual([
      [0, 500],
      [500, 500],
    ]);
    expect(rects[0]?.startsHere).toBe(false);
    expect(rects[0]?.height).toBe(2 * (rects[1]?.height ?? 0));
  });

  it('stay visible when they last less than a pixel', () => {
    expect(layoutLaneSegments([segment({ fromNs: 5e8, toNs: 5e8 + 10 })], layout, axis, 1e9)[0]?.width).toBe(
      1,
    );
  });
});

describe('messages', () => {
  it('run from the send time to the delivery time', () => {
    const [arrow] = layOutMessageArrows(
      [message({ sentNs: 1e8, arrivedNs: 1.5e8, deliveredNs: 2e8 })],
      layout,
      axis,
    );
    expect(arrow).toMatchObject({ x1: 100, x2: 200, end: 'arrow', style: 'vote' });
    expect(arrow?.y2).toBeGreaterThan(arrow?.y1 ?? Infinity);
  });

  it('end in a cross if undelivered: partway if lost, at the receiver if they arrived', () => {
    const [lost, arrived] = layOutMessageArrows(
      [
        message({ fate: 'lost', arrivedNs: null, deliveredNs: null }),
        message({ id: 'n1/1/2', fate: 'arrived', deliveredNs: null }),
      ],
      layout,
      axis,
    );
    expect(lost?.end).toBe('cross');
    expect(arrived?.end).toBe('cross');
    expect(lost?.y2).toBeLessThan(arrived?.y2 ?? 0);
  });

  it('are styled by type', () => {
    expect(getMessageStyle(message({ type: 'AppendEntries', entries: 3 }))).toBe('entries');
    expect(getMessageStyle(message({ type: 'AppendEntries' }))).toBe('heartbeat');
    expect(getMessageStyle(message({ type: 'RequestVoteReply' }))).toBe('vote-reply');
  });

  it('are picked by their distance from the pointer, up to a limit', () => {
    const arrows = layOutMessageArrows(
      [
        message({ id: 'near', sentNs: 1e8, deliveredNs: 1e8 }),
        message({ id: 'far', sentNs: 1.2e8, deliveredNs: 1.2e8 }),
      ],
      layout,
      axis,
    );
    const y = ((arrows[0]?.y1 ?? 0) + (arrows[0]?.y2 ?? 0)) / 2;
    expect(findArrowAtPosition(arrows, 102, y)?.row.id).toBe('near');
    expect(findArrowAtPosition(arrows, 60, y)).toBeUndefined();
  });
});

describe('hit testing', () => {
  const scene: HitTestInput = {
    layout,
    axis,
    arrows: layOutMessageArrows([message({ sentNs: 1e8, deliveredNs: 1e8 })], layout, axis),
    marks: layoutLaneMarkers([laneMark({ node: 'n4', atNs: 25e7 })], layout, axis),
    faults: arrangeFaultBars([fault({ fromNs: 5e8 })], []),
    edgeNs: 1e9,
    syncs: [],
    ballots: EMPTY_BALLOT_LAYOUT,
    data: {
      segments: [segment({ node: 'n4', fromNs: 0, toNs: 5e8, term: 7 })],
      elections: [election({ startedNs: 2e8, electedNs: 3e8, firstCommitNs: 4e8 })],
      contests: [],
      interruptions: [{ leader: 'n4', fromNs: 6e8, toNs: 7e8, endedBy: 'commit', election: null }],
      findings: [
        { rule: 'log matching', atNs: 9e8, event: 'n1/1/9', text: 'n1 and n2 differ at 7', events: [] },
      ],
      refused: [
        {
          id: 'lab/1/7',
          event: {
            source: 'lab',
            incarnation: 1,
            seq: 7,
            step: 0,
            atNs: 3e8,
            kind: 'operator',
            command: { kind: 'kill', node: 'n9' },
            origin: 'window',
            refused: 'Unknown node n9.',
          },
          text: 'You asked to kill n9 (rejected: Unknown node n9.)',
        },
      ],
      operations: null,
    },
  };

  it('finds the ruler, elections, faults, bars and clients where they are drawn', () => {
    expect(hitTest(scene, 500, 10)?.kind).toBe('ruler');
    expect(hitTest(scene, 300, layout.electionsPx + 5)?.kind).toBe('election');
    expect(hitTest(scene, 500, layout.electionsPx + 5)).toBeUndefined();
    expect(hitTest(scene, 650, layout.electionsPx + 5)).toMatchObject({
      kind: 'interruption',
      period: { leader: 'n4' },
    });
    expect(hitTest(scene, 900, layout.faultsPx + 5)?.kind).toBe('fault');
    expect(hitTest(scene, 302, layout.faultsPx + 5)).toMatchObject({
      kind: 'refused',
      detail: { id: 'lab/1/7' },
    });
    const lane = layout.lanes[3];
    expect(hitTest(scene, 400, lane?.centerPx ?? 0)).toMatchObject({ kind: 'segment', segment: { term: 7 } });
    expect(hitTest(scene, 400, layout.clients.topPx + 10)?.kind).toBe('clients');
    expect(hitTest(scene, 250, lane?.stripPx ?? 0)).toMatchObject({
      kind: 'mark',
      placed: { mark: { kind: 'configuration-adopted' } },
    });
    expect(hitTest(scene, 900, layout.lanesPx)?.kind).toBe('finding');
    expect(hitTest(scene, -5, 100)).toBeUndefined();
  });
});

describe('spans', () => {
  it('round their parts so that they add up to the rounded total', () => {
    expect(roundPreservingSum([231.4, 254.4, 7.4], 0)).toEqual([232, 254, 7]);
    expect(roundPreservingSum([0.26, 0.26, 0.26], 1).reduce((sum, part) => sum + part, 0)).toBeCloseTo(0.8);
  });

  it('break an election down into its phases', () => {
    expect(listFacts(formatElectionBreakdown(election({})))).toEqual(['493 ms', '231', '255', '7']);
    expect(listFacts(formatElectionBreakdown(election({ splitVotes: 1 })))).toEqual([
      '493 ms',
      '231',
      '255',
      '1',
      '7',
    ]);
    expect(formatElectionBreakdown(election({ firstCommitMs: null, firstCommitNs: null }))).toBe(
      '486 ms = 231 detection + 255 campaign, no commit',
    );
    // The leader had nothing to commit until a client sent a request much later, so there is no first-commit
    // time.
    expect(formatElectionBreakdown(election({ firstCommitMs: null }))).toBe(
      '486 ms = 231 detection + 255 campaign, nothing to commit',
    );
  });

  it('take the first free row', () => {
    const spans = [
      [0, 10],
      [5, 8],
      [9, 12],
      [10, 11],
    ] as const;
    const rows = assignSpansToRows(
      spans,
      ([from]) => from,
      ([, to]) => to,
    ).map(({ row }) => row);
    expect(rows).toEqual([0, 1, 1, 0]);
  });
});

describe('the strip of a log', () => {
  it('joins neighbouring buckets and clips them to the view', () => {
    const answer = {
      nodes: [{ node: 'n1', indexes: [null, 4, 9, null, 11] }],
      appended: [{ node: 'n1', buckets: [0, 2, 4, 1] }],
    };
    const { appended, committed } = buildLogActivity(answer, { fromNs: 0, toNs: 500, buckets: 5 });
    expect(appended.get('n1')).toEqual([
      { fromNs: 0, toNs: 200 },
      { fromNs: 400, toNs: 500 },
    ]);
    expect(committed.get('n1')).toEqual([
      { fromNs: 100, toNs: 300 },
      { fromNs: 400, toNs: 500 },
    ]);
    expect(
      toPixelRanges(committed.get('n1') ?? [], 'n1', createTimeAxis({ fromNs: 200, toNs: 450 }, 250)),
    ).toEqual([
      { x: 0, width: 100 },
      { x: 200, width: 50 },
    ]);
  });
});

describe('the visible range of the logs', () => {
  it('shows the tail with space after it, and stays in place while a few entries are appended', () => {
    expect(getPageStartForLogTail(3, 20)).toBe(1);
    expect(getPageStartForLogTail(12, 13)).toBe(1);
    const first = getPageStartForLogTail(1_353, 20);
    expect(1_353).toBeLessThan(first + 20);
    expect(1_353 - first).toBeGreaterThan(8);
    const steps = new Set(Array.from({ length: 5 }, (_, more) => getPageStartForLogTail(1_353 + more, 20)));
    expect(steps.size).toBeLessThanOrEqual(2);
  });

  it('pages within the bounds of the log', () => {
    expect(getPageStartAfterPaging(100, 20, -1, 500)).toBe(82);
    expect(getPageStartAfterPaging(5, 20, -1, 500)).toBe(1);
    expect(getPageStartAfterPaging(495, 20, 1, 500)).toBe(500);
  });
});
