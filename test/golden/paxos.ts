/**
 * The Multi-Paxos adapter for golden transcripts. It prints ballots as encoded numbers, so 203 is round 2 of
 * n3.
 */
import { getBallotProposer } from '../../src-main/consensus/paxos/ballots.ts';
import type { AcceptedEntry, PaxosMessage, SlotRange } from '../../src-main/consensus/paxos/messages.ts';
import type { PaxosOptionsInput } from '../../src-main/consensus/paxos/options.ts';
import { PAXOS_BUGS } from '../../src-main/consensus/paxos/planted-bugs.ts';
import { createPaxos } from '../../src-main/consensus/paxos/replica.ts';
import type {
  Entry,
  Message,
  PersistRequest,
  StorageRow,
  ReplicaTransition,
} from '../../src-main/consensus/replica.ts';
import type { ReadonlyLog, ReplicaStatus } from '../../src-main/consensus/status.ts';
import type { GoldenProtocol } from './golden-protocol.ts';
import { entryText, rangeText, transitionText, type TransitionContext } from './raft-lines.ts';

export const GOLDEN_PAXOS: GoldenProtocol = {
  create(found, { options, bug }) {
    const planted = PAXOS_BUGS.find((known) => known === bug);
    return createPaxos({ ...found, options: options as PaxosOptionsInput, ...(planted && { bug: planted }) });
  },
  beginning: 'no ballot promised',
  switches: {
    checkquorum: { checkQuorum: true },
    lease: { checkQuorum: true, reads: 'lease' },
    'write-first': { overlapPersistence: false },
    'in-order': { acceptInOrder: true },
    everybody: { learning: 'everybody' },
  },
  numbers: {
    'entries-a-message': 'maxEntriesPerMessage',
    window: 'windowSlots',
    uncommitted: 'maxUncommittedBytes',
    'snapshot-every': 'snapshotEveryEntries',
    'snapshot-keep': 'snapshotKeepEntries',
    chunk: 'snapshotChunkBytes',
  },
  optionOf(name, value) {
    if (name !== 'quorums') return undefined;
    const [prepare = 0, accept = 0] = value.split('+').map(Number);
    return { quorums: { prepare, accept } };
  },
  rowsOf,
  messageText,
  persistText,
  transitionTexts({ transitions, send, sendAfterPersist, replies }, { status, log }) {
    const said = JSON.stringify([...send, ...sendAfterPersist, ...replies]);
    const telling: TransitionContext = {
      id: status.id,
      leads: status.role === 'leader',
      step: transitions,
      entries: ({ first, last }) =>
        Array.from({ length: last - first + 1 }, (_, at) => textAt(log, first + at)).join(', '),
    };
    return transitions.flatMap((each) => {
      // Omit a rejection whose reason already appears in an outgoing message or reply.
      if (each.kind === 'refuse' && said.includes(JSON.stringify(each.reason))) return [];
      return changeText(each, telling) ?? [];
    });
  },
  transitionText: changeText,
  isSaidBy: ({ type }, text) => type === 'Reject' && text.startsWith('rejects '),
  progressTexts: () => [],
  statusText,
  moreTexts: () => [],
};

/**
 * Parses the arguments of `history`. `x@101` is a value first proposed and accepted in ballot 101,
 * `x@101/203` is one that was accepted again in ballot 203, and `-` is an empty slot. `promise 303` and
 * `chosen 1` may follow.
 */
function rowsOf(words: readonly string[]): StorageRow[] {
  const at = words.indexOf('promise');
  const chosen = words.indexOf('chosen');
  const end = words.findIndex((word) => word === 'promise' || word === 'chosen');
  const rows: StorageRow[] = [];
  let promise = at === -1 ? 0 : Number(words[at + 1]);
  words.slice(0, end === -1 ? undefined : end).forEach((word, place) => {
    const [, data = '', first = '', last = first] = /^(\w+)@(\d+)(?:\/(\d+))?$/.exec(word) ?? [];
    if (data === '') return;
    const ballot = Number(last);
    promise = Math.max(promise, ballot);
    rows.push({
      space: 'log',
      key: place + 1,
      value: { ballot, term: Number(first), kind: 'command', data },
    });
  });
  if (chosen !== -1) rows.push({ space: 'chosen', key: 0, value: Number(words[chosen + 1]) });
  return [...rows, { space: 'meta', key: 0, value: { term: promise, votedFor: getBallotProposer(promise) } }];
}

/** Formats an entry as `3@101 "x"`, or as `3@101 "x" accepted in 203` if a later ballot accepted it again. */
function acceptedText({ ballot, ...entry }: AcceptedEntry): string {
  return ballot === entry.term ? entryText(entry) : `${entryText(entry)} accepted in ${ballot}`;
}

function messageText(unread: Message): string {
  const message = unread as PaxosMessage;
  const { type, term } = message;
  const about = `${type} for ballot ${term}`;
  switch (message.type) {
    case 'Prepare': {
      const { from, to } = message.body;
      return to === from ? `${about}, slot ${from}` : `${about}, slots from ${from}`;
    }
    case 'Promise': {
      const { entries, chosenTo, next } = message.body;
      const what = entries.length === 0 ? 'nothing accepted' : entries.map(acceptedText).join(', ');
      return `${about}: ${what}; chosen up to ${chosenTo}${next === undefined ? '' : `; continues at ${next}`}`;
    }
    case 'Accept': {
      const { entries, chosenTo, round } = message.body;
      return `${about}: ${entries.map(entryText).join(', ')}; chosen up to ${chosenTo}, round ${round}`;
    }
    case 'Accepted': {
      const { slots, chosenTo } = message.body;
      const what = slots.length === 0 ? 'nothing' : slotsText(slots);
      return `${about}: ${what}${chosenTo === undefined ? '' : `; compacted and chosen up to ${chosenTo}`}`;
    }
    case 'Reject':
      return `${about}: ${message.body.what} rejected, ${message.body.reason}`;
    case 'Heartbeat':
      return `${about}: chosen up to ${message.body.chosenTo}, round ${message.body.round}`;
    case 'HeartbeatReply':
      return `${about}: round ${message.body.round}`;
    case 'Learn':
      return `Learn: requests the chosen values from slot ${message.body.from}`;
    case 'Chosen':
      return `Chosen: ${message.body.entries.map(acceptedText).join(', ')}; chosen up to ${message.body.chosenTo}`;
    case 'InstallSnapshot': {
      const { lastIndex, lastTerm, offset, data, total } = message.body;
      return `InstallSnapshot: ${lastIndex}@${lastTerm}, bytes ${offset}–${offset + data.length} of ${total}`;
    }
    case 'InstallSnapshotReply': {
      const { lastIndex, next, installed, reason } = message.body;
      if (installed) return `InstallSnapshotReply: ${lastIndex} installed`;
      return `InstallSnapshotReply: ${lastIndex}, ${reason === undefined ? '' : `rejected, ${reason}; `}next byte ${next}`;
    }
    case 'ReadIndex':
      return `${about}: requests a read index`;
    case 'ReadIndexReply': {
      const { index, reason } = message.body;
      return index === null ? `${about}: rejected, ${reason ?? 'no reason'}` : `${about}: read at ${index}`;
    }
  }
}

function slotsText(slots: readonly SlotRange[]): string {
  const count = slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  return `${count === 1 ? 'slot' : 'slots'} ${slots.map(([first, last]) => rangeText(first, last)).join(', ')}`;
}

/** Formats a disk write, such as `slot 3; promise 203`. */
function persistText({ deletes, puts }: PersistRequest, _log: ReadonlyLog): string {
  const removed = deletes.filter(({ space }) => space === 'log');
  const parts = removed.map(({ from, to }) => `the removal of ${rangeText(from, to)}`);
  for (const { space, value } of puts)
    if (space === 'snapshot') parts.push(`snapshot ${(value as { index: number }).index}`);
  const slots = puts.filter(({ space }) => space === 'log').map(({ key }) => key);
  if (slots.length > 0) parts.push(`${slots.length === 1 ? 'slot' : 'slots'} ${slots.join(', ')}`);
  const single = puts.filter(({ space }) => space === 'promise');
  for (const { key, value } of single)
    parts.push(`promise ${(value as { ballot: number }).ballot} for slot ${key}`);
  for (const { space, value } of puts)
    if (space === 'meta' && single.length === 0) parts.push(`promise ${(value as { term: number }).term}`);
  return parts.join('; ');
}

/**
 * Formats a state transition with Paxos terminology. Transitions that Paxos shares with Raft use the Raft
 * wording.
 */
function changeText(each: ReplicaTransition, telling: TransitionContext): string | undefined {
  switch (each.kind) {
    case 'term':
      return `promise ${each.from} → ${each.to} (${each.reason})`;
    case 'role':
      return each.to === 'proposer' ? undefined : transitionText(each, telling);
    case 'vote':
      return each.slot === undefined
        ? undefined
        : `promises ballot ${each.term} in slot ${each.slot} (${each.reason})`;
    case 'ballot':
      return ballotText(each);
    case 'tally': {
      const whose = each.voter === telling.id ? 'its own promise' : `${each.voter}'s promise`;
      return `${each.granted ? 'counts' : 'does not get'} ${whose}: ${each.votes} of ${each.needed} needed`;
    }
    case 'commit':
      return `knows that all slots up to ${each.to} are chosen`;
    case 'snapshot':
      if (each.stage === 'installed')
        return `installs snapshot ${each.index}@${each.term}, and keeps the slots after it`;
      return transitionText(each, telling);
    default:
      return transitionText(each, telling);
  }
}

function ballotText({
  stage,
  slot,
  ballot,
  by,
  pauseMs = 0,
  reason,
}: Extract<ReplicaTransition, { kind: 'ballot' }>): string {
  const what = `ballot ${ballot} for slot ${slot}`;
  switch (stage) {
    case 'begun':
      return `starts ${what} (${reason})`;
    case 'proposed':
      return `proposes in ${what} (${reason})`;
    case 'chosen':
      return `${what}: its value is chosen (${reason})`;
    case 'ended':
      return `abandons ${what} (${reason})`;
    case 'outbid':
      return `${what} is preempted by ${by} (${reason}); ${pauseMs === 0 ? 'no backoff' : `backs off for ${pauseMs.toFixed(0)} ms`}`;
  }
}

function textAt(log: ReadonlyLog, index: number): string {
  const entry: Entry | undefined = index <= log.start.index ? undefined : log.entryAt(index);
  return entry === undefined ? String(index) : entryText(entry);
}

function statusText(status: ReplicaStatus): string {
  const { id, role, term, leader, runs, lastIndex, commitIndex, appliedIndex, snapshot } = status;
  const slots = runs.map(({ first, last, term: value, ballot = value }) => {
    const again = ballot === value ? '' : `/${ballot}`;
    return `${rangeText(first, last)}@${value}${again}`;
  });
  const parts = [
    role === 'leader' ? `leads ballot ${term}` : role === 'proposer' ? '' : `${role}, promised ${term}`,
    leader === null || leader === id ? '' : `follows ${leader}`,
    lastIndex === 0 ? 'nothing accepted' : `holds ${slots.length === 0 ? 'nothing' : slots.join(' ')}`,
    `chosen up to ${commitIndex}`,
    appliedIndex === commitIndex ? '' : `applied ${appliedIndex}`,
    snapshot === null ? '' : `snapshot ${snapshot.index}@${snapshot.term}`,
    status.leaseHeld ? 'holds the lease' : '',
  ];
  return parts.filter((part) => part !== '').join(', ');
}
