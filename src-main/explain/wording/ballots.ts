/** Describes basic Paxos ballots: which ballot preempted which, what was chosen, and why. */
import { formatDuration, formatMilliseconds } from '../../text/time-format.ts';
import type { BallotRow } from '../../trace/model/protocols/ballots.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { NodeBallot, NodeState } from '../../trace/model/state/state.ts';
import { pluralize } from './format.ts';

/** Returns a short label for a ballot's outcome or progress: `preempted by 2.n1`, `put lamp on is chosen`. */
export function describeBallotOutcome({ end, by, value }: BallotRow, { number }: ProtocolVocabulary): string {
  switch (end) {
    case 'chosen':
      return `${value?.command ?? 'a value'} is chosen`;
    case 'outbid':
      return by === null ? 'preempted' : `preempted by ${number(by)}`;
    case 'given-up':
      return 'abandoned';
    case 'died':
      return 'interrupted';
    case null:
      return value === null ? 'requests promises' : `proposes ${value.command ?? 'a value'}`;
  }
}

/** Describes a ballot from start to finish, for the ballot table and the inspector. */
export function describeBallotHistory(row: BallotRow, words: ProtocolVocabulary): string {
  const { proposer, slot, end, by, pauseMs, value, begunNs, endedNs, reason } = row;
  const took = endedNs === null ? '' : ` after ${formatDuration(endedNs - begunNs)}`;
  const proposed =
    value === null
      ? `${proposer} requested promises for slot ${slot}`
      : `${proposer} proposed ${value.command ?? 'a value'} for slot ${slot} (${value.reason})`;
  switch (end) {
    case 'chosen':
      return `${proposed}; it was chosen${took}: ${reason}.`;
    case 'outbid': {
      const then = pauseMs > 0 ? `backed off for ${formatMilliseconds(pauseMs)}` : 'retried immediately';
      return `${proposed}; it was preempted by ${by === null ? 'a higher ballot' : words.number(by)}${took} (${reason}) and ${then}.`;
    }
    case 'given-up':
      return `${proposed}, and abandoned the ballot${took}: ${reason}.`;
    case 'died':
      return `${proposed}; ${reason}${took}.`;
    case null:
      return `${proposed}; the ballot is still in progress.`;
  }
}

/** A summary of the ballots that competed for one slot. */
export interface SlotBallotSummary {
  readonly slot: number;
  readonly fromNs: number;
  /** Null until a value is chosen. */
  readonly toNs: number | null;
  readonly chosen: BallotRow | null;
  readonly outbid: number;
}

/**
 * Groups ballots by log slot, in time order. Each group lasts from the slot's first ballot until a value is
 * chosen.
 */
export function groupBallotsBySlot(ballots: readonly BallotRow[]): SlotBallotSummary[] {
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

/**
 * Returns several versions of the title for one log slot's group of ballots, longest first. Callers use the
 * longest one that fits.
 */
export function listSlotTitlesLongestFirst(
  { slot, chosen, outbid }: SlotBallotSummary,
  { number }: ProtocolVocabulary,
): readonly string[] {
  const name = `slot ${slot}`;
  if (chosen === null) {
    const so = outbid === 0 ? '' : `, ${pluralize(outbid, 'ballot')} preempted`;
    return [`${name}: nothing chosen yet${so}`, name];
  }
  const { value, proposer, ballot } = chosen;
  const what = `${name}: ${value?.command ?? 'a value'}`;
  const isOwn = value === null || value.from === null || value.from === proposer;
  const how = isOwn
    ? `${proposer}'s own value, chosen in ${number(ballot)}`
    : `${value.from} proposed it first, so ${proposer} had to adopt it`;
  const fight = outbid === 0 ? '' : `, after ${pluralize(outbid, 'preempted ballot')}`;
  return [`${what}; ${how}${fight}`, `${what}; ${how}`, what, name];
}

/** Describes the stage of a node's latest ballot: `preempted by 5.n1`. */
export function describeBallotStage({ stage, by }: NodeBallot, { number }: ProtocolVocabulary): string {
  switch (stage) {
    case 'begun':
      return 'requests promises';
    case 'proposed':
      return 'proposes';
    case 'chosen':
      return 'chosen';
    case 'outbid':
      return `preempted by ${by === undefined ? 'a higher ballot' : number(by)}`;
    case 'ended':
      return 'abandoned';
  }
}

/**
 * Like {@link describeBallotStage}, but includes the slot number once a value is chosen, because the node's
 * box in the Cluster view does not show the slot otherwise.
 */
export function describeNodeBallot(own: NodeBallot, words: ProtocolVocabulary): string {
  return own.stage === 'chosen' ? `slot ${own.slot} chosen` : describeBallotStage(own, words);
}

/** Returns the nodes that are competing for the next undecided slot, or null if there are fewer than two. */
export function findCompetingProposers(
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
