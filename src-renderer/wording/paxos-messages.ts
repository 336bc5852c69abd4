/** Explains a Paxos message and its effect, citing the relevant section of Paxos Made Simple. Pure. */
import type { EventDetail, MessageDetail, ProtocolWords } from '../../src-main/api/index.ts';
import { bytes as size, count } from './figures.ts';
import { flagOf, numberOf, textOf } from './message-fields.ts';
import type { Explanation, Fact, Fields } from './message-fields.ts';

/** Returns the labelled fields of a Paxos message. */
export function paxosFacts({ type, body }: MessageDetail, { number }: ProtocolWords): Fact[] {
  const slot = (name: string, field: string): Fact[] => {
    const value = numberOf(body, field);
    return value === undefined ? [] : [{ name, value: count(value) }];
  };
  switch (type) {
    case 'Prepare':
      return slot('slots from', 'from');
    case 'Promise':
      return [
        ...slot('slots from', 'from'),
        { name: 'had accepted', value: slotsIn(body) ?? 'nothing there' },
        ...slot('chosen to', 'chosenTo'),
        ...slot('more from', 'next'),
      ];
    case 'Accept':
      return [
        { name: 'proposes', value: slotsIn(body) ?? 'nothing' },
        ...slot('chosen to', 'chosenTo'),
        ...slot('round', 'round'),
      ];
    case 'Accepted':
      return [{ name: 'accepted', value: rangesIn(body) }, ...slot('round', 'round')];
    case 'Reject':
      return [
        { name: 'refused', value: textOf(body, 'what') ?? 'unknown' },
        { name: 'has promised', value: number(numberOf(body, 'promised') ?? 0) },
      ];
    case 'Learn':
      return slot('asks from slot', 'from');
    case 'Chosen':
      return [{ name: 'teaches', value: slotsIn(body) ?? 'nothing' }, ...slot('chosen to', 'chosenTo')];
    case 'InstallSnapshot':
      return [
        ...slot('snapshot to slot', 'lastIndex'),
        {
          name: 'bytes',
          value: `${count(numberOf(body, 'data') ?? 0)} of ${count(numberOf(body, 'total') ?? 0)}`,
        },
      ];
    case 'InstallSnapshotReply':
      return [
        ...slot('snapshot to slot', 'lastIndex'),
        { name: 'installed', value: flagOf(body, 'installed') ? 'yes' : 'not yet' },
      ];
    case 'ReadIndex':
      return slot('question', 'context');
    case 'ReadIndexReply':
      return [...slot('to question', 'context'), ...slot('read up to slot', 'index')];
    default:
      return [...slot('chosen to', 'chosenTo'), ...slot('round', 'round')];
  }
}

/** Formats the slots in a message, such as `slots 5 to 7`. Returns undefined if there are none. */
function slotsIn(body: object): string | undefined {
  const entries = (body as Fields)['entries'];
  if (typeof entries !== 'object' || entries === null) return undefined;
  const first = numberOf(entries, 'first');
  const last = numberOf(entries, 'last');
  return first === undefined || last === undefined ? undefined : slotWords(first, last);
}

function rangesIn(body: object): string {
  const ranges = (body as Fields)['slots'];
  if (!Array.isArray(ranges) || ranges.length === 0) return 'nothing';
  return ranges
    .flatMap((range: unknown) =>
      Array.isArray(range) && typeof range[0] === 'number' && typeof range[1] === 'number'
        ? [slotWords(range[0], range[1])]
        : [],
    )
    .join(', ');
}

function slotWords(first: number, last: number): string {
  return first === last ? `slot ${count(first)}` : `slots ${count(first)} to ${count(last)}`;
}

/** Explains a Paxos message and its reply. `effects` are the events that the message caused. */
export function explainPaxos(
  message: MessageDetail,
  effects: readonly EventDetail[],
  words: ProtocolWords,
): Explanation {
  const { to } = message;
  const refusal = effects.find(({ event }) => event.source === to && event.kind === 'refuse');
  if (refusal?.event.kind === 'refuse')
    return {
      title: 'Why it was refused',
      text: `${to} refused: ${words.reason(refusal.event.reason)}.`,
      sections: ['2.2'],
    };
  return explainSaid(message, words);
}

function explainSaid({ type, from, to, term, body }: MessageDetail, words: ProtocolWords): Explanation {
  const ballot = `ballot ${words.number(term)}`;
  const chosenTo = numberOf(body, 'chosenTo') ?? 0;
  const chosen = chosenTo === 0 ? 'Nothing is chosen yet' : `All slots up to ${count(chosenTo)} are chosen`;
  const says = (text: string, ...sections: string[]): Explanation => ({
    title: 'What it says',
    text,
    sections,
  });
  switch (type) {
    case 'Prepare':
      return says(
        words.isLed
          ? `${from} wants to lead ${ballot}. It asks ${to} to promise that it will accept nothing of a lower ballot, and to tell what it has accepted from slot ${count(numberOf(body, 'from') ?? 1)} on.`
          : `${from} wants to propose a value for slot ${count(numberOf(body, 'from') ?? 1)} in ${ballot}. It asks ${to} to promise that it will accept nothing of a lower ballot there, and to tell what it has accepted.`,
        '2.2',
        '3',
      );
    case 'Promise':
      return says(
        `${from} promises ${to} to accept nothing below ${ballot}, and tells what it had accepted. With such promises of a quorum ${to} ${words.isLed ? 'leads' : 'may propose'}; where values were accepted it must propose the one of the highest ballot again.`,
        '2.2',
        '3',
      );
    case 'Reject': {
      const reason = textOf(body, 'reason');
      return {
        title: 'Why it was refused',
        text: `${from} refused${reason ? `: ${words.reason(reason)}` : ''}. Now ${to} knows which ballot it has to outbid.`,
        sections: ['2.2'],
      };
    }
    case 'Accept':
      return says(
        `${from} proposes values to ${to} in ${ballot}. ${to} accepts them unless it has promised a higher ballot; once a quorum has them on disk they are chosen. ${chosen}.`,
        '2.2',
        '3',
      );
    case 'Accepted':
      return says(
        `${from} has these slots on its disk as accepted in ${ballot}. When a quorum says so, ${to} knows their values as chosen, whatever became of the slots before them.`,
        '2.2',
        '2.3',
      );
    case 'Heartbeat':
      return says(
        words.isLed
          ? `${from} still leads ${ballot}, so ${to} need not prepare one of its own. ${chosen}.`
          : `${from} tells ${to} what it knows, so that nobody stays behind who missed a message. ${chosen}.`,
        '2.4',
      );
    case 'HeartbeatReply':
      return says(`${from} still hears ${to}, and has promised no higher ballot.`, '2.4');
    case 'Learn':
      return says(
        `${from} lacks chosen values from slot ${count(numberOf(body, 'from') ?? 1)} on and asks ${to} for them. Any node may teach${words.isLed ? ', not the leader alone' : ''}.`,
        '2.3',
      );
    case 'Chosen':
      return says(
        `${from} teaches ${to} values that are chosen, so ${to} takes them without a ballot.`,
        '2.3',
      );
    case 'InstallSnapshot':
      return says(
        `${to} asked for slots that ${from} has compacted, so ${from} sends the state that all slots up to ${count(numberOf(body, 'lastIndex') ?? 0)} led to: ${size(numberOf(body, 'data') ?? 0)} of it here.`,
        '2.3',
      );
    case 'InstallSnapshotReply':
      return says(
        flagOf(body, 'installed')
          ? `${from} holds the snapshot, durably.`
          : `${from} has taken this part of the snapshot and waits for the next.`,
        '2.3',
      );
    case 'ReadIndex':
      return says(
        `Clients want to read from ${from}. It asks ${to}, the leader, up to which slot all is chosen.`,
        '3',
      );
    case 'ReadIndexReply': {
      const index = numberOf(body, 'index');
      const reason = textOf(body, 'reason');
      return index === undefined
        ? says(`${from} cannot say what is chosen${reason ? `: ${words.reason(reason)}` : ''}.`, '3')
        : says(`${to} may serve its reads once it has applied slot ${count(index)}.`, '3');
    }
    default:
      return says(`A message of type ${type}.`);
  }
}
