/** Narrates the ballots of basic Paxos for the latest slot, until a value is chosen. */
import type { LogIndex, Term } from '../../consensus/replica.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { EventOf } from '../../trace/model/events.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import { formatWrite } from '../../trace/wording/format-write.ts';
import { findCompetingProposers } from '../wording/ballots.ts';
import {
  formatNodes,
  joinSentences,
  loadEvents,
  quoteReason,
  type Happening,
  type NarrationSource,
} from './happening.ts';
import { describeRefusals, loadRefusals, quoteRefusals } from './refusals.ts';

type SlotEvent = EventOf<'ballot' | 'vote' | 'accept'>;
type BallotEvent = EventOf<'ballot'>;

/** The events of a contest are searched this far before the proposers' current ballots. */
const LOOKBACK_NS = 2e9;

export async function loadBallotHappenings(source: NarrationSource): Promise<Happening[]> {
  const { state, writes, words } = source;
  const own = state.nodes.flatMap(({ ownBallot }) => ownBallot ?? []);
  const slot = Math.max(0, ...own.map((one) => one.slot));
  const isChosen =
    state.nodes.some(({ commit }) => commit >= slot) ||
    writes.some(({ entry, committedNs }) => entry?.index === slot && committedNs !== null);
  if (isChosen || state.clients > 0) return [];
  const begunNs = Math.min(...own.filter((one) => one.slot === slot).map((one) => one.begunNs));
  const fromNs = Math.max(source.fromNs, begunNs - LOOKBACK_NS);
  const events = (await loadEvents(source, { kinds: ['ballot', 'vote', 'accept'] }, fromNs)).filter(
    (event) => (event.kind === 'accept' ? event.first : event.slot) === slot,
  );
  const ballots = events.filter((event) => event.kind === 'ballot');
  const begun = ballots.filter(({ stage }) => stage === 'begun');
  const [highest] = begun.toSorted((a, b) => b.ballot - a.ballot);
  if (highest === undefined) return [];

  const refusals = (await loadRefusals(source, ['Prepare', 'Accept'], highest.atNs)).filter(({ term }) =>
    begun.some(({ ballot }) => ballot === term),
  );
  const refusal = refusals.at(-1);
  const preempted = ballots.findLast(({ stage }) => stage === 'outbid');
  const progress = describeProgress(source, highest, events);
  const progressNs = events.findLast((event) => getBallot(event) === highest.ballot)?.atNs ?? highest.atNs;
  const proposal = findProposal(events, highest.ballot);
  const reasons = proposal ? [quoteReason(proposal)] : [];
  let text = progress;
  if (refusal && refusal.atNs > Math.max(progressNs, preempted?.atNs ?? 0)) {
    const alike = refusals.filter(
      ({ term, what, reason }) => term === refusal.term && what === refusal.what && reason === refusal.reason,
    );
    const refused = quoteRefusals(alike);
    reasons.push(...refused);
    text = joinSentences(progress, describeRefusals(refused, `rejected ${refusal.peer}'s ${refusal.what}`));
  } else if (preempted && proposal === undefined)
    text = joinSentences(describePreemption(source, preempted, events), progress);
  return [
    {
      topic: 'ballot',
      subject: highest.ballot,
      atNs: Math.max(events.at(-1)?.atNs ?? 0, refusal?.atNs ?? 0),
      text,
      reasons,
      brief: `${highest.source} prepared ${words.named(highest.ballot)} for slot ${slot}.`,
      openSinceNs: begun[0]?.atNs ?? highest.atNs,
    },
  ];
}

function getBallot(event: SlotEvent): Term {
  return event.kind === 'vote' ? event.term : event.ballot;
}

function findProposal(events: readonly SlotEvent[], ballot: Term): BallotEvent | undefined {
  return events.find(
    (event): event is BallotEvent =>
      event.kind === 'ballot' && event.stage === 'proposed' && event.ballot === ballot,
  );
}

/** Says who has promised the ballot or, once it has a value, who has accepted that. */
function describeProgress(source: NarrationSource, begun: BallotEvent, events: readonly SlotEvent[]): string {
  const { source: proposer, ballot, slot } = begun;
  const listOthers = (kind: SlotEvent['kind']): string =>
    formatNodes(
      events.flatMap((event) =>
        event.kind === kind && getBallot(event) === ballot && event.source !== proposer ? event.source : [],
      ),
    );
  // With rivals, the sentence about the contest names the slot.
  const hasRivals = findCompetingProposers(source.state.nodes) !== null;
  const name = `${source.words.named(ballot)}${hasRivals ? '' : ` for slot ${slot}`}`;
  const proposal = findProposal(events, ballot);
  if (proposal === undefined) {
    const promised = listOthers('vote');
    return `${proposer} prepared ${name}${promised && `, and ${promised} promised`}.`;
  }
  const accepted = listOthers('accept');
  const why = proposal.reasonCode === 'own-value' ? '' : `, which is ${proposal.reason}`;
  return joinSentences(
    `In ${name}, ${proposer} ${describeProposal(source, proposal, events)}${why}.`,
    accepted && `${accepted} accepted the proposal.`,
  );
}

function describePreemption(
  source: NarrationSource,
  event: BallotEvent,
  events: readonly SlotEvent[],
): string {
  const { source: proposer, ballot, by, pauseMs = 0 } = event;
  const proposal = findProposal(events, ballot);
  const start = proposal ? `${proposer} ${describeProposal(source, proposal, events)}, but` : proposer;
  const rival = by === undefined ? 'a higher ballot' : source.words.named(by);
  return `${start} was preempted by ${rival}${pauseMs > 0 ? ` and backed off for ${formatMilliseconds(pauseMs)}` : ''}.`;
}

/** Returns a predicate such as `adopted n2's value colour=green`. */
function describeProposal(
  source: NarrationSource,
  proposal: BallotEvent,
  events: readonly SlotEvent[],
): string {
  const { ballot, slot, reasonCode } = proposal;
  const accept = events.find((event) => event.kind === 'accept' && event.ballot === ballot);
  const write = accept?.kind === 'accept' ? findWrite(source, slot, accept.term) : undefined;
  const label = write ? ` ${formatWrite(write, 'label')}` : '';
  if (reasonCode === 'own-value') return `proposed its own value${label}`;
  const creator = write?.entry?.createdBy;
  if (!creator) return `adopted an earlier value${label}`;
  return creator === proposal.source ? `kept its value${label}` : `adopted ${creator}'s value${label}`;
}

function findWrite({ writes }: NarrationSource, slot: LogIndex, term: Term): WriteFate | undefined {
  return writes.find(({ entry }) => entry?.index === slot && entry.term === term);
}
