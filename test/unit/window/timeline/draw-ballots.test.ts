/** Tests how the Timeline draws and describes ballots in basic Paxos. */
import { describe, expect, it } from 'vitest';
import { getVocabulary } from '../../../../src-main/api/index.ts';
import type { BallotRow, NodeBallot } from '../../../../src-main/api/index.ts';
import { createTimeAxis } from '../../../../src-main/explain/drawing/axis.ts';
import { createPalette } from '../../../../src-main/explain/drawing/palette.ts';
import { findBallotAtPosition, layoutBallots } from '../../../../src-main/explain/timeline/ballots.ts';
import {
  drawBallotLabels,
  drawBallots,
  drawPreemptions,
} from '../../../../src-main/explain/timeline/draw-ballots.ts';
import { layoutTimeline } from '../../../../src-main/explain/timeline/layout.ts';
import {
  describeBallotHistory,
  findCompetingProposers,
  groupBallotsBySlot,
  listSlotTitlesLongestFirst,
} from '../../../../src-main/explain/wording/ballots.ts';
import { colour } from '../plain-colours.ts';
import { recordedCanvas } from './recorded-canvas.ts';
import { reporting } from '../../../support/facts.ts';

const WORDS = getVocabulary('basic-paxos');
const hueOf = (hue: number): string => (hue === 1 ? '#0000a0' : '#a0a000');
const palette = createPalette({ colour, term: hueOf, curve: hueOf, rem: 16 }, WORDS);
const layout = layoutTimeline({ widthPx: 1_124, heightPx: 600, nodes: ['n1', 'n2', 'n3'], faultRows: 1 });
/** One pixel is one millisecond. */
const axis = createTimeAxis({ fromNs: 0, toNs: 1e9 }, layout.plotPx);

function ballot(given: Partial<BallotRow>): BallotRow {
  const { ballot: number = 101 } = given;
  return {
    ballot: number,
    proposer: `n${number % 100}`,
    slot: 1,
    begunNs: 0,
    endedNs: 2e8,
    end: 'chosen',
    by: null,
    pauseMs: 0,
    value: null,
    reason: 'accepted by n1, n2',
    event: 'n1/1/9',
    ...given,
  };
}
const value = (from: string, reason: string) => ({
  proposedNs: 5e8,
  from,
  command: 'put lamp on',
  reason,
  isOwn: from === 'n1',
});
const lost = ballot({
  ballot: 102,
  end: 'outbid',
  by: 201,
  endedNs: 3e8,
  pauseMs: 400,
  reason: 'n1 sent a Prepare with a higher ballot',
});
const won = ballot({
  ballot: 201,
  begunNs: 2.9e8,
  endedNs: 6e8,
  value: value('n2', 'the value that n2 accepted in ballot 1.n2'),
});

function drawn(ballots: readonly BallotRow[]) {
  const placed = layoutBallots({ ballots, crowds: [] }, layout, axis, 1e9);
  const { context, drawn: calls } = recordedCanvas();
  drawBallots(context, placed, palette);
  drawPreemptions(context, placed, palette);
  drawBallotLabels(context, placed, layout.plotPx, palette);
  const texts = calls.filter(({ call }) => call === 'fillText').map(({ args }) => args[0]);
  return { placed, calls, texts };
}

describe('a ballot on its lane', () => {
  it('names the ballot that preempted it, with a line from the start of that ballot', () => {
    const { texts, calls } = drawn([lost, won]);
    expect(texts).toEqual(expect.arrayContaining(['1.n2 · slot 1', 'preempted by 2.n1', 'waits 400 ms']));
    const [n1, n2] = layout.lanes;
    const from = calls.findIndex(({ call, args }) => call === 'moveTo' && args[0] === 290);
    expect(calls[from]).toMatchObject({ args: [290, (n1?.centerPx ?? 0) + (n1?.leaderPx ?? 0) / 2] });
    expect(calls[from + 1]).toMatchObject({
      call: 'lineTo',
      args: [300, n2?.centerPx],
      strokeStyle: '#c00000',
    });
  });

  it('shows the chosen value and which node proposed it first', () => {
    expect(drawn([won]).texts).toEqual(['2.n1 · slot 1', 'put lamp on', 'chosen, value from n2']);
    const own = { ...won, value: value('n1', 'its own value, because no node has accepted a value') };
    expect(drawn([own]).texts).toContain('chosen, own value');
  });

  it('is found under the pointer', () => {
    const { placed } = drawn([lost, won]);
    expect(findBallotAtPosition(placed, 'n1', 400)).toMatchObject({ row: { ballot: 201 } });
    expect(findBallotAtPosition(placed, 'n2', 400)).toBeUndefined();
  });
});

describe('thousands of ballots', () => {
  const quick = Array.from({ length: 5_000 }, (_, at) =>
    ballot({
      ballot: (at + 1) * 100 + 1,
      slot: at + 1,
      begunNs: at * 2e5,
      endedNs: at * 2e5 + 1.5e5,
      ...(at % 10 === 0 ? { end: 'outbid', by: 902 } : {}),
    }),
  );

  it('are merged into one bar, with a number of draw calls bounded by its width', () => {
    const { placed, calls, texts } = drawn(quick);
    expect(placed.single).toEqual([]);
    expect(placed.runs).toMatchObject([{ chosen: 4_500, outbid: 500 }]);
    expect(calls.filter(({ call }) => call === 'fillRect').length).toBeLessThan(2.2 * layout.plotPx);
    expect(texts).toEqual(['4,500 chosen, 500 preempted']);
  });

  it('are drawn from counts if the query returns only counts', () => {
    const crowds = [0, 1, 2].map((at) => ({
      node: 'n3',
      fromNs: at * 1e8,
      toNs: (at + 1) * 1e8,
      chosen: 70,
      outbid: at,
    }));
    const { runs } = layoutBallots({ ballots: [], crowds }, layout, axis, 1e9);
    expect(runs).toMatchObject([{ chosen: 210, outbid: 3, x: 0, endX: 300, lane: { node: 'n3' } }]);
  });
});

describe('the description of a ballot', () => {
  it('says which ballot preempted it, or which value was chosen and why', () => {
    expect(describeBallotHistory(lost, WORDS)).toEqual(
      reporting(['n2', '1', '2', 'n1', '300 ms', 'n1', '400 ms'], /preempted.*higher ballot/i),
    );
    expect(describeBallotHistory(won, WORDS)).toEqual(
      reporting(['n1', '1', 'n2', '1', 'n2', '310 ms', 'n1', 'n2'], /put lamp on.*chosen/i),
    );
  });

  it('says which node first proposed the value of a slot and which node had to adopt it', () => {
    const [contest] = groupBallotsBySlot([lost, won]);
    expect(contest && listSlotTitlesLongestFirst(contest, WORDS)[0]).toEqual(
      reporting(['1', 'n2', 'n1', '1'], /put lamp on.*adopt/i),
    );
  });

  it('lists the proposers that currently compete for a slot', () => {
    const node = (id: string, own: Partial<NodeBallot>) => ({
      id,
      status: 'running' as const,
      commit: 4,
      ownBallot: { ballot: 101, slot: 5, stage: 'begun' as const, begunNs: 0, atNs: 0, ...own },
    });
    const nodes = [node('n1', {}), node('n2', { ballot: 102, stage: 'outbid' }), node('n3', { slot: 4 })];
    expect(findCompetingProposers(nodes)).toEqual({ slot: 5, nodes: ['n1', 'n2'], highest: 102 });
    expect(findCompetingProposers(nodes.slice(1))).toBeNull();
  });
});
