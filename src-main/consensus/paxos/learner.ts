/**
 * Learning chosen values (Paxos Made Simple §2.3) and catch-up. Any node can serve chosen values to a lagging
 * node.
 */
import { estimateEntrySize } from '../entry-size.ts';
import { invariant } from '../invariant.ts';
import type { LogIndex, NodeId } from '../replica.ts';
import { formatBallot } from './ballots.ts';
import { listOtherMembers, recordRejection, type LearnerState } from './learner-state.ts';
import {
  MAX_SLOTS_PAST_CHOSEN_PREFIX,
  type AcceptedEntry,
  type ChosenMessage,
  type LearnRequest,
} from './messages.ts';
import { forEachConsecutiveSlotGroup, writeSlot } from './persistence.ts';
import { toAcceptedEntry, type Slot } from './slots.ts';
import { sendSnapshot } from './snapshot-sending.ts';

export function markSlotChosen({ freshlyChosen }: LearnerState, slot: Slot): void {
  slot.chosen = true;
  freshlyChosen.push(slot);
}

/**
 * Extends the chosen prefix (the unbroken run of chosen slots at the start of the log) as far as possible.
 * Call this after marking all slots that a message reports as chosen.
 */
export function extendChosenPrefix(learner: LearnerState): void {
  const { log, out, freshlyChosen } = learner;
  const from = log.chosenTo;
  const to = log.extendPrefix();
  if (freshlyChosen.length > 0) {
    learner.freshlyChosen = [];
    const behindHole = freshlyChosen.filter(({ entry }) => entry.index > to);
    recordChosen(
      learner,
      behindHole.map(toAcceptedEntry).sort((left, right) => left.index - right.index),
    );
  }
  if (to === from) return;
  out.transitions.push({ kind: 'commit', from, to, hash: log.hashAt(to) });
  learner.proposer.learned(from);
}

function recordChosen({ out }: LearnerState, entries: readonly AcceptedEntry[], peer?: NodeId): void {
  forEachConsecutiveSlotGroup(entries, (run, first, last, term) => {
    const transition = { kind: 'choose', first, last, term, ballot: run[0]!.ballot } as const;
    out.transitions.push(peer === undefined ? transition : { ...transition, peer });
  });
}

/**
 * True if the node may store a value in the slot. The slot must not be too far past the last contiguously
 * chosen slot and, with `acceptInOrder`, the previous slot must be present.
 */
export function mayStoreSlot({ log, options }: LearnerState, index: LogIndex): boolean {
  if (index > log.chosenTo + MAX_SLOTS_PAST_CHOSEN_PREFIX) return false;
  return options.acceptInOrder !== true || index === log.start.index + 1 || log.at(index - 1) !== undefined;
}

/**
 * Requests missing chosen values from one node at a time. It starts with the given node (`first`), which is
 * known to have them. If no reply arrives, it tries the other nodes one by one. Only progress or a timeout ends a
 * request, so duplicated replies cause no further requests.
 */
export function requestCatchUp(learner: LearnerState, first: NodeId): void {
  const { asked, incoming, now, options, id, log, promise } = learner;
  const from = log.chosenTo + 1;
  const isPending = asked?.from === from;
  // Allow more time while a snapshot is arriving, because each chunk can be slow.
  const timeoutMs = incoming.length === 0 ? options.heartbeatMs : options.electionTimeoutMs.min;
  if (isPending && now - asked.at < timeoutMs) return;
  const of = isPending ? nextOf(listOtherMembers(learner), asked.of) : first;
  learner.asked = { of, at: now, from };
  learner.out.send.push({ type: 'Learn', from: id, to: of, term: promise, body: { from } });
}

function nextOf(others: readonly NodeId[], node: NodeId): NodeId {
  return others[(others.indexOf(node) + 1) % others.length] ?? node;
}

/** Answers a catch-up request, regardless of this node's role. Compacted slots are sent as a snapshot. */
export function handleLearnRequest(
  learner: LearnerState,
  { type, from: to, body: { from } }: LearnRequest,
): void {
  const { chosenTo } = learner.log;
  if (from > chosenTo)
    recordRejection(
      learner,
      type,
      to,
      `slot ${from} is not known to be chosen on this node, whose chosen prefix ends at ${chosenTo}`,
    );
  else sendChosenValues(learner, to, from);
}

/**
 * Sends the chosen values from slot `from` onwards, up to the message size limit, or a snapshot if they are
 * compacted.
 */
export function sendChosenValues(learner: LearnerState, to: NodeId, from: LogIndex): void {
  const { log, id, promise: term } = learner;
  if (from <= log.start.index) {
    sendSnapshot(learner, to);
    return;
  }
  const body = { entries: chosenFrom(learner, from), chosenTo: log.chosenTo };
  learner.out.send.push({ type: 'Chosen', from: id, to, term, body });
}

function chosenFrom({ log, options }: LearnerState, from: LogIndex): AcceptedEntry[] {
  const entries: AcceptedEntry[] = [];
  let weight = 0;
  for (let index = from; index <= log.chosenTo && entries.length < options.maxEntriesPerMessage; index++) {
    const slot = log.at(index);
    invariant(slot !== undefined, 'the chosen prefix has no gaps');
    weight += estimateEntrySize(slot.entry);
    if (entries.length > 0 && weight > options.maxBytesPerMessage) break;
    entries.push(toAcceptedEntry(slot));
  }
  return entries;
}

export function handleChosenMessage(learner: LearnerState, { from: sender, body }: ChosenMessage): void {
  storeChosenValues(learner, body.entries, sender);
  if (learner.log.chosenTo < body.chosenTo) requestCatchUp(learner, sender);
}

/** Stores values that another node reports as chosen. */
export function storeChosenValues(
  learner: LearnerState,
  entries: readonly AcceptedEntry[],
  sender: NodeId,
): void {
  const { log } = learner;
  const fresh: AcceptedEntry[] = [];
  for (const received of entries) {
    const { ballot, ...entry } = received;
    const { index, term } = entry;
    const known = index <= log.chosenTo ? undefined : log.at(index);
    if (index <= log.chosenTo || known?.chosen === true || !mayStoreSlot(learner, index)) continue;
    learner.proposer.taught(ballot, `${sender} sent a chosen value from ballot ${formatBallot(ballot)}`);
    if (known?.entry.term === term && known.ballot >= ballot) {
      known.chosen = true;
      fresh.push({ ...entry, ballot: known.ballot });
    } else {
      invariant(
        known === undefined || known.ballot <= ballot,
        'a later ballot never proposes a value that differs from the chosen one',
      );
      writeSlot(learner, entry, ballot, true);
      fresh.push(received);
    }
  }
  recordChosen(learner, fresh, sender);
  extendChosenPrefix(learner);
}
