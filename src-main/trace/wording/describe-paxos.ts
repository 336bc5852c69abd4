/** Describes the Paxos events for which Raft's terminology would be misleading. This module does no I/O. */
import type { TraceEvent, EventOf } from '../model/events.ts';
import type { ProtocolVocabulary } from '../model/protocols/protocol-vocabulary.ts';
import { formatMilliseconds } from '../../text/time-format.ts';

/** Describes an event in Paxos terms. Returns undefined if the description is the same as in Raft. */
export function describePaxosEvent(event: TraceEvent, words: ProtocolVocabulary): string | undefined {
  const { source } = event;
  const { number } = words;
  switch (event.kind) {
    case 'role':
      return describeRole(event, words);
    case 'term':
      return `${source} moves from ballot ${number(event.from)} to ${number(event.to)}: ${event.reason}`;
    case 'vote':
      if (event.reasonCode === 'no-prepare')
        return `${source} raises its promise${inSlot(event.slot)} to ballot ${number(event.term)}: ${event.reason}`;
      return event.candidate === source
        ? `${source} promises its own ballot ${number(event.term)}`
        : `${source} promises ballot ${number(event.term)}${inSlot(event.slot)} to ${event.candidate}: ${event.reason}`;
    case 'ballot':
      return describeBallot(event, words);
    case 'leader':
      if (event.leader === null) return `${source} has no known leader in ballot ${number(event.term)}`;
      return event.leader === source
        ? `${source} leads ballot ${number(event.term)}`
        : `${source} follows ${event.leader} in ballot ${number(event.term)}`;
    case 'tally': {
      const whose = event.voter === source ? 'its own promise' : `${event.voter}'s promise`;
      const verb = event.granted ? 'counts' : 'is denied';
      return `${source} ${verb} ${whose} for ballot ${number(event.term)}: ${event.votes} of ${event.needed} needed`;
    }
    case 'accept': {
      const { first, last, term, ballot } = event;
      const from = term === ballot ? '' : ` (first proposed in ballot ${number(term)})`;
      return `${source} accepts ${slots(first, last)} in ballot ${number(ballot)}${from}`;
    }
    case 'choose': {
      if (event.entries !== undefined)
        return `${source} writes a no-op into ${slots(event.first, event.last)}, for which it has no value, and marks it as chosen`;
      const how = event.peer === undefined ? 'knows' : `learns from ${event.peer}`;
      return `${source} ${how} that ${slots(event.first, event.last)} (ballot ${number(event.term)}) ${areChosen(event)}`;
    }
    case 'truncate':
      return `${source} removes ${slots(event.first, event.last)} from its log: ${event.reason}`;
    case 'commit': {
      const last = event.to;
      const first = event.from + 1;
      return `${source} knows that ${slots(first, last)} ${areChosen({ first, last })}, as are all earlier slots`;
    }
    case 'refuse': {
      const whose = event.peer === source ? '' : ` from ${event.peer}`;
      return `${source} rejects ${event.what}${whose}: ${event.reason}`;
    }
    default:
      return undefined;
  }
}

function describeRole(
  { source, to, from, term, reason }: EventOf<'role'>,
  words: ProtocolVocabulary,
): string {
  const ballot = `ballot ${words.number(term)}`;
  if (to === 'leader') return `${source} becomes leader of ${ballot}: ${reason}`;
  if (to === 'candidate')
    return from === 'candidate'
      ? `${source} retries with ${ballot}: ${reason}`
      : `${source} prepares ${ballot}: ${reason}`;
  // In basic Paxos, a node has no ballot when it takes its role at startup, so the sentence does not mention
  // one.
  return `${source} becomes ${words.roles[to]}${words.isLed ? ` in ${ballot}` : ''}: ${reason}`;
}

function inSlot(slot: number | undefined): string {
  return slot === undefined ? '' : ` in slot ${slot}`;
}

function describeBallot(event: EventOf<'ballot'>, { number }: ProtocolVocabulary): string {
  const { source, stage, slot, by, pauseMs, reason } = event;
  const ballot = `ballot ${number(event.ballot)}`;
  switch (stage) {
    case 'begun':
      return `${source} starts ${ballot} for slot ${slot}: ${reason}`;
    case 'proposed':
      return `${source} proposes a value for slot ${slot} in ${ballot}: ${reason}`;
    case 'chosen':
      return `The value that ${source} proposed for slot ${slot} in ${ballot} is chosen: ${reason}`;
    case 'ended':
      return `${source} abandons ${ballot} for slot ${slot}: ${reason}`;
    case 'outbid': {
      const next =
        pauseMs === undefined || pauseMs === 0
          ? 'retries immediately'
          : `backs off for ${formatMilliseconds(pauseMs)}`;
      return `${source}'s ${ballot} for slot ${slot} is preempted by ${by === undefined ? 'a higher ballot' : number(by)}: ${reason}. ${source} ${next}`;
    }
  }
}

function slots(first: number, last: number): string {
  return first === last ? `slot ${first}` : `slots ${first}–${last}`;
}

function areChosen({ first, last }: { readonly first: number; readonly last: number }): string {
  return first === last ? 'is chosen' : 'are chosen';
}
