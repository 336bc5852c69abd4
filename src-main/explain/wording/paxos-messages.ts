/** Explains a Paxos message and its effect, citing the relevant section of Paxos Made Simple. */
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { EventDetail, MessageDetail } from '../../trace/model/queries/rows.ts';
import { isRejectionByPeer } from '../../trace/model/rejections.ts';
import { bytes as size, formatCount } from './format.ts';
import { readBooleanField, readNumberField, readStringField } from './message-fields.ts';
import type { MessageExplanation, LabelledValue, MessageBodyFields } from './message-fields.ts';
import { hasChangedRule, type ChangedRulesField } from '../../trace/model/run-rules.ts';

/** Returns the labelled fields of a Paxos message. */
export function listPaxosMessageFields(
  { type, body }: MessageDetail,
  { number }: ProtocolVocabulary,
): LabelledValue[] {
  const slot = (name: string, field: string): LabelledValue[] => {
    const value = readNumberField(body, field);
    return value === undefined ? [] : [{ name, value: formatCount(value) }];
  };
  switch (type) {
    case 'Prepare':
      return slot('slots from', 'from');
    case 'Promise':
      return [
        ...slot('slots from', 'from'),
        { name: 'had accepted', value: slotsIn(body) ?? 'nothing' },
        ...slot('chosen up to', 'chosenTo'),
        ...slot('continues at', 'next'),
      ];
    case 'Accept':
      return [
        { name: 'proposes', value: slotsIn(body) ?? 'nothing' },
        ...slot('chosen up to', 'chosenTo'),
        ...slot('round', 'round'),
      ];
    case 'Accepted':
      return [{ name: 'accepted', value: formatAcceptedSlots(body) }, ...slot('round', 'round')];
    case 'Reject':
      return [
        { name: 'rejected', value: readStringField(body, 'what') ?? 'unknown' },
        { name: 'has promised', value: number(readNumberField(body, 'promised') ?? 0) },
      ];
    case 'Learn':
      return slot('from slot', 'from');
    case 'Chosen':
      return [{ name: 'contains', value: slotsIn(body) ?? 'nothing' }, ...slot('chosen up to', 'chosenTo')];
    case 'InstallSnapshot':
      return [
        ...slot('snapshot at slot', 'lastIndex'),
        {
          name: 'bytes',
          value: `${formatCount(readNumberField(body, 'data') ?? 0)} of ${formatCount(readNumberField(body, 'total') ?? 0)}`,
        },
      ];
    case 'InstallSnapshotReply':
      return [
        ...slot('snapshot at slot', 'lastIndex'),
        { name: 'installed', value: readBooleanField(body, 'installed') ? 'yes' : 'not yet' },
      ];
    case 'ReadIndex':
      return slot('request', 'context');
    case 'ReadIndexReply':
      return [...slot('for request', 'context'), ...slot('read up to slot', 'index')];
    default:
      return [...slot('chosen up to', 'chosenTo'), ...slot('round', 'round')];
  }
}

/** Formats the slots in a message, such as `slots 5 to 7`. Returns undefined if there are none. */
function slotsIn(body: object): string | undefined {
  const entries = (body as MessageBodyFields)['entries'];
  if (typeof entries !== 'object' || entries === null) return undefined;
  const first = readNumberField(entries, 'first');
  const last = readNumberField(entries, 'last');
  return first === undefined || last === undefined ? undefined : formatSlotRange(first, last);
}

/** Formats the slots that an Accepted message acknowledges, such as `slots 5 to 7`. */
export function formatAcceptedSlots(body: object): string {
  const ranges = (body as MessageBodyFields)['slots'];
  if (!Array.isArray(ranges) || ranges.length === 0) return 'nothing';
  return ranges
    .flatMap((range: unknown) =>
      Array.isArray(range) && typeof range[0] === 'number' && typeof range[1] === 'number'
        ? [formatSlotRange(range[0], range[1])]
        : [],
    )
    .join(', ');
}

function formatSlotRange(first: number, last: number): string {
  return first === last
    ? `slot ${formatCount(first)}`
    : `slots ${formatCount(first)} to ${formatCount(last)}`;
}

/** Explains a Paxos message and its reply. `effects` are the events that the message caused. */
export function explainPaxosMessage(
  message: MessageDetail,
  effects: readonly EventDetail[],
  words: ProtocolVocabulary,
  run: ChangedRulesField = {},
): MessageExplanation {
  const { to } = message;
  const refusal = effects.find(({ event }) => event.source === to && event.kind === 'refuse');
  if (refusal?.event.kind === 'refuse' && !isRejectionByPeer(refusal.event, message.type))
    return {
      title: 'Why it was rejected',
      text: `${to} rejected it: ${refusal.event.reason}.`,
      sections: ['2.2'],
    };
  return explainContent(message, words, run);
}

function explainContent(
  { type, from, to, term, body }: MessageDetail,
  words: ProtocolVocabulary,
  run: ChangedRulesField,
): MessageExplanation {
  const ballot = `ballot ${words.number(term)}`;
  const chosenTo = readNumberField(body, 'chosenTo') ?? 0;
  const chosen =
    chosenTo === 0 ? 'Nothing is chosen yet' : `All slots up to ${formatCount(chosenTo)} are chosen`;
  const says = (text: string, ...sections: string[]): MessageExplanation => ({
    title: 'What it says',
    text,
    sections,
  });
  switch (type) {
    case 'Prepare':
      return says(
        words.isLed
          ? `${from} wants to lead ${ballot}. It asks ${to} to promise not to accept any lower ballot, and to report the values it has accepted from slot ${formatCount(readNumberField(body, 'from') ?? 1)} onwards.`
          : `${from} wants to propose a value for slot ${formatCount(readNumberField(body, 'from') ?? 1)} in ${ballot}. It asks ${to} to promise not to accept any lower ballot for that slot, and to report any value it has accepted.`,
        '2.2',
        '3',
      );
    case 'Promise': {
      const promise = hasChangedRule(run, 'accept')
        ? `${ballot}, which binds it only as far as the changed rule accept says`
        : `not to accept anything below ${ballot}`;
      const adoption = hasChangedRule(run, 'adopt')
        ? 'the changed rule adopt decides which of them it proposes, if any'
        : 'it must propose the one from the highest ballot';
      return says(
        `${from} promises ${to} ${promise}, and reports the values it has already accepted. With promises from a quorum, ${to} ${words.isLed ? 'becomes leader' : 'may propose'}. For a slot that already has accepted values, ${adoption}.`,
        '2.2',
        '3',
      );
    }
    case 'Reject': {
      const reason = readStringField(body, 'reason');
      return {
        title: 'Why it was rejected',
        text: `${from} rejected the request${reason ? `: ${reason}` : ''}.${hasChangedRule(run, 'promise', 'accept') ? '' : ` ${to} now knows which ballot it has to exceed.`}`,
        sections: ['2.2'],
      };
    }
    case 'Accept':
      return says(
        `${from} proposes values to ${to} in ${ballot}. They are chosen once a quorum has them on disk. ${chosen}.`,
        '2.2',
        '3',
      );
    case 'Accepted':
      return says(
        `${from} has accepted these slots in ${ballot} and written them to disk. Once a quorum has done so, ${to} knows that their values are chosen, even if earlier slots are not.`,
        '2.2',
        '2.3',
      );
    case 'Heartbeat':
      return says(
        words.isLed
          ? `This is a heartbeat: ${from} still leads ${ballot}, so ${to} does not need to prepare its own ballot. ${chosen}.`
          : `${from} tells ${to} how many slots are chosen, so that a node that missed a message can catch up. ${chosen}.`,
        '2.4',
      );
    case 'HeartbeatReply':
      return says(`${from} can still hear ${to}, and has not promised a higher ballot.`, '2.4');
    case 'Learn':
      return says(
        `${from} is missing chosen values from slot ${formatCount(readNumberField(body, 'from') ?? 1)} onwards, and asks ${to} for them. Any node can help it catch up${words.isLed ? ', not only the leader' : ''}.`,
        '2.3',
      );
    case 'Chosen':
      return says(
        `${from} sends ${to} values that are already chosen, so ${to} can store them without a ballot.`,
        '2.3',
      );
    case 'InstallSnapshot':
      return says(
        `${to} asked for slots that ${from} has compacted, so ${from} sends a snapshot of the state as of slot ${formatCount(readNumberField(body, 'lastIndex') ?? 0)}. This message carries ${size(readNumberField(body, 'data') ?? 0)} of it.`,
        '2.3',
      );
    case 'InstallSnapshotReply':
      return says(
        readBooleanField(body, 'installed')
          ? `${from} has the snapshot on disk.`
          : `${from} has received this chunk of the snapshot and is waiting for the next.`,
        '2.3',
      );
    case 'ReadIndex':
      return says(
        `Clients want to read from ${from}, so it asks the leader, ${to}, up to which slot all values are chosen.`,
        '3',
      );
    case 'ReadIndexReply': {
      const index = readNumberField(body, 'index');
      const reason = readStringField(body, 'reason');
      return index === undefined
        ? says(`${from} cannot confirm which slots are chosen${reason ? `: ${reason}` : ''}.`, '3')
        : says(`${to} may serve its reads once it has applied slot ${formatCount(index)}.`, '3');
    }
    default:
      return says(`A message of type ${type}.`);
  }
}
