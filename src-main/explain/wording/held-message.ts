/**
 * Says what a held message carries. Only the receiver can decide what to do with it, so no text predicts that. The
 * sender may have changed since it sent the message, so a text about the sender is in the past tense.
 */
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { MessageDetail } from '../../trace/model/queries/rows.ts';
import { formatCount } from './format.ts';
import { describeForwardedMessage } from './forwarded-messages.ts';
import { readBooleanField, readNumberField, readStringField } from './message-fields.ts';
import { getMessageEntryRanges, isBareHeartbeatReply } from './messages.ts';
import { formatAcceptedSlots } from './paxos-messages.ts';

/** Returns a phrase without a full stop, such as `A request to append entry 5, after entry 4 of term 2`. */
export function describeHeldMessage(message: MessageDetail, protocol = 'raft'): string {
  const words = getVocabulary(protocol);
  const { from, type, body } = message;
  const count = (field: string): string => formatCount(readNumberField(body, field) ?? 0);
  const vote = type.startsWith('PreVote') ? 'pre-vote' : 'vote';
  const entries = formatEntries(message, words);
  switch (type) {
    case 'RequestVote':
    case 'PreVote':
      return `A request for a ${vote}${describeLastEntry(message)}`;
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return readBooleanField(body, 'granted')
        ? `${from}’s ${vote}`
        : `${from} denied its ${vote}${quoteReason(body)}`;
    case 'AppendEntries':
      return describeAppend(body, entries);
    case 'AppendEntriesReply':
      if (isBareHeartbeatReply(body)) return 'A reply to a heartbeat';
      return readBooleanField(body, 'success')
        ? `${from} acknowledged the log up to entry ${count('matchIndex')}`
        : `${from} rejected an AppendEntries${quoteReason(body)}`;
    case 'TimeoutNow':
      return 'A request to start an election immediately';
    case 'Prepare':
      return `A request for a promise ${words.isLed ? 'from' : 'for'} slot ${count('from')}`;
    case 'Promise':
      return `${from}’s promise, with ${entries === '' ? 'no accepted value' : `what it had accepted in ${entries}`}`;
    case 'Reject':
      return `A rejection: ${from} had promised ${words.named(readNumberField(body, 'promised') ?? 0)}`;
    case 'Accept':
      return entries === '' ? 'A proposal without values' : `A proposal for ${entries}`;
    case 'Accepted':
      return `${from} accepted ${formatAcceptedSlots(body)}`;
    case 'Heartbeat':
      return readNumberField(body, 'chosenTo')
        ? `A heartbeat: slots up to ${count('chosenTo')} are chosen`
        : 'A heartbeat';
    case 'HeartbeatReply':
      return 'A reply to a heartbeat';
    case 'Learn':
      return `A request for the chosen values from slot ${count('from')}`;
    case 'Chosen':
      return entries === '' ? 'No chosen values' : `What was chosen for ${entries}`;
    case 'InstallSnapshot':
      return `A chunk of ${from}’s snapshot`;
    case 'InstallSnapshotReply':
      return `How much of the snapshot ${from} had received`;
    case 'ReadIndex':
      return 'A request for a read index';
    case 'ReadIndexReply':
      return readNumberField(body, 'index') === undefined
        ? `${from} gave no read index${quoteReason(body)}`
        : `The read index ${count('index')}`;
    default:
      return describeForwardedMessage(message)?.contents ?? type;
  }
}

function quoteReason(body: object): string {
  const reason = readStringField(body, 'reason');
  return reason === undefined ? '' : `: ${reason}`;
}

function describeLastEntry({ from, body }: MessageDetail): string {
  const index = readNumberField(body, 'lastLogIndex');
  if (index === undefined) return '';
  if (index === 0) return `: ${from}’s log was empty`;
  return `: ${from}’s log ended at ${formatEntry(index, readNumberField(body, 'lastLogTerm'))}`;
}

function describeAppend(body: object, entries: string): string {
  const commit = readNumberField(body, 'leaderCommit');
  if (entries === '') return commit ? `A heartbeat with commit index ${formatCount(commit)}` : 'A heartbeat';
  const previous = readNumberField(body, 'prevLogIndex');
  const place = previous ? `, after ${formatEntry(previous, readNumberField(body, 'prevLogTerm'))}` : '';
  return `A request to append ${entries}${place}`;
}

function formatEntry(index: number, term: number | undefined): string {
  return `entry ${formatCount(index)}${term === undefined ? '' : ` of term ${term}`}`;
}

/** Returns `entry 5` or `slots 5 to 7`, or an empty string if the message has no entries. */
function formatEntries(message: MessageDetail, { entry, entries }: ProtocolVocabulary): string {
  const ranges = getMessageEntryRanges(message);
  const [first, last] = [ranges[0]?.first, ranges.at(-1)?.last];
  if (first === undefined || last === undefined) return '';
  return first === last
    ? `${entry} ${formatCount(first)}`
    : `${entries} ${formatCount(first)} to ${formatCount(last)}`;
}
