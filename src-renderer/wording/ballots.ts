/** Ballots where nobody leads, in words: who outbid whom, what was chosen, and why. Pure. */
import type { BallotRow, NodeBallot, NodeState, ProtocolWords } from '../../src-main/api/index.ts';
import { counted, milliseconds } from './figures.ts';
import { formatDuration } from './time.ts';

/** How it ended, or how far it has come: `outbid by 2.n1`, `put lamp on chosen`. */
export function ballotOutcome({ end, by, value }: BallotRow, { number }: ProtocolWords): string {
  switch (end) {
    case 'chosen':
      return `${value?.command ?? 'a value'} is chosen`;
    case 'outbid':
      return by === null ? 'outbid' : `outbid by ${number(by)}`;
    case 'given-up':
      return 'given up';
    case 'died':
      return 'cut short';
    case null:
      return value === null ? 'asks for promises' : `proposes ${value.command ?? 'a value'}`;
  }
}

/** The whole story of a ballot, for the table and for the inspector. */
export function ballotSentence(row: BallotRow, words: ProtocolWords): string {
  const { proposer, slot, end, by, pauseMs, value, begunNs, endedNs, reason } = row;
  const took = endedNs === null ? '' : ` after ${formatDuration(endedNs - begunNs)}`;
  const why = words.reason(reason);
  const proposed =
    value === null
      ? `${proposer} asked for promises for slot ${slot}`
      : `${proposer} proposed ${value.command ?? 'a value'} for slot ${slot} (${words.reason(value.reason)})`;
  switch (end) {
    case 'chosen':
      return `${proposed}; it was chosen${took}: ${why}.`;
    case 'outbid': {
      const then = pauseMs > 0 ? `waited ${milliseconds(pauseMs)}` : 'tried again at once';
      return `${proposed}; it was outbid by ${by === null ? 'a higher ballot' : words.number(by)}${took} (${why}) and ${then}.`;
    }
    case 'given-up':
      return `${proposed}, and gave up${took}: ${why}.`;
    case 'died':
      return `${proposed}; ${why}${took}.`;
    case null:
      return `${proposed}, and goes on.`;
  }
}

/** A slot as its ballots decided it. */
export interface SlotContest {
  readonly slot: number;
  readonly fromNs: number;
  /** Null while nothing is chosen. */
  readonly toNs: number | null;
  readonly chosen: BallotRow | null;
  readonly outbid: number;
}

/** By slot, in order: from its first ballot until a value was chosen. */
export function contestsOf(ballots: readonly BallotRow[]): SlotContest[] {
  const bySlot = new Map<number, BallotRow[]>();
  for (const row of ballots) {
    const known = bySlot.get(row.slot);
    if (known === undefined) bySlot.set(row.slot, [row]);
    else known.push(row);
  }
  return [...bySlot]
    .map(([slot, rows]) => {
      const chosen = rows.find(({ end }) => end === 'chosen') ?? null;
      return {
        slot,
        fromNs: Math.min(...rows.map(({ begunNs }) => begunNs)),
        toNs: chosen?.endedNs ?? null,
        chosen,
        outbid: rows.filter(({ end }) => end === 'outbid').length,
      };
    })
    .sort((a, b) => a.fromNs - b.fromNs);
}

/** The longest first: whoever has less room takes a shorter one. */
export function contestTitles(
  { slot, chosen, outbid }: SlotContest,
  { number }: ProtocolWords,
): readonly string[] {
  const name = `slot ${slot}`;
  if (chosen === null) {
    const so = outbid === 0 ? '' : `, ${counted(outbid, 'ballot')} outbid`;
    return [`${name}: nothing chosen yet${so}`, name];
  }
  const { value, proposer, ballot } = chosen;
  const what = `${name}: ${value?.command ?? 'a value'}`;
  const isOwn = value === null || value.from === null || value.from === proposer;
  const how = isOwn
    ? `${proposer}'s own, chosen in ${number(ballot)}`
    : `${value.from} had begun it, so ${proposer} had to finish it`;
  const fight = outbid === 0 ? '' : `, after ${counted(outbid, 'outbid ballot')}`;
  return [`${what}; ${how}${fight}`, `${what}; ${how}`, what, name];
}

/** What a node's newest ballot has come to: `outbid by 5.n1`. */
export function stageWords({ stage, by }: NodeBallot, { number }: ProtocolWords): string {
  switch (stage) {
    case 'begun':
      return 'asks for promises';
    case 'proposed':
      return 'proposes';
    case 'chosen':
      return 'chosen';
    case 'outbid':
      return `outbid by ${by === undefined ? 'another' : number(by)}`;
    case 'ended':
      return 'given up';
  }
}

/** The same for a node's box, which names the ballot and not its slot. */
export function ownBallotWords(own: NodeBallot, words: ProtocolWords): string {
  return own.stage === 'chosen' ? `slot ${own.slot} chosen` : stageWords(own, words);
}

/** Two or more whose newest ballots are for one slot, of which none has decided it; null while there are none. */
export function contendersIn(
  nodes: readonly Pick<NodeState, 'id' | 'status' | 'ownBallot' | 'commit'>[],
): { readonly slot: number; readonly nodes: readonly string[]; readonly highest: number } | null {
  const slot = Math.max(0, ...nodes.map(({ commit }) => commit)) + 1;
  const contenders = nodes.filter(
    ({ status, ownBallot }) =>
      status === 'running' &&
      ownBallot?.slot === slot &&
      ownBallot.stage !== 'chosen' &&
      ownBallot.stage !== 'ended',
  );
  if (contenders.length < 2) return null;
  const highest = Math.max(...contenders.map(({ ownBallot }) => ownBallot?.ballot ?? 0));
  return { slot, nodes: contenders.map(({ id }) => id), highest };
}
