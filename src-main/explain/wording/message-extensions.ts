/**
 * Describes the Raft messages that are not in Figure 2 of the paper: PreVote, TimeoutNow, InstallSnapshot,
 * ReadIndex and their replies.
 */
import type { Configuration } from '../../consensus/replica.ts';
import type { EventDetail, MessageDetail } from '../../trace/model/queries/rows.ts';
import { describeMembers } from '../../trace/model/state/members.ts';
import { bytes as size, formatCount } from './format.ts';
import { readBooleanField, readNumberField, formatLogPosition, readStringField } from './message-fields.ts';
import type { MessageExplanation, LabelledValue, MessageBodyFields } from './message-fields.ts';

/**
 * Returns the labelled fields of a message that belongs to a Raft extension, such as PreVote. Returns
 * undefined for any other type.
 */
export function listRaftExtensionMessageFields({ type, body }: MessageDetail): LabelledValue[] | undefined {
  switch (type) {
    case 'PreVote':
      return listVoteRequestFields(body);
    case 'PreVoteReply':
      return [{ name: 'pre-vote', value: readBooleanField(body, 'granted') ? 'granted' : 'denied' }];
    case 'TimeoutNow':
      return [];
    case 'InstallSnapshot':
      return installFacts(body);
    case 'InstallSnapshotReply':
      return [
        { name: 'snapshot at', value: `entry ${formatCountField(body, 'lastIndex')}` },
        { name: 'installed', value: readBooleanField(body, 'installed') ? 'yes' : 'not yet' },
        { name: 'next chunk', value: `from byte ${formatCountField(body, 'next')}` },
        { name: 'for round', value: formatCountField(body, 'round') },
      ];
    case 'ReadIndex':
      return [{ name: 'request', value: formatCountField(body, 'context') }];
    case 'ReadIndexReply':
      return [
        { name: 'for request', value: formatCountField(body, 'context') },
        {
          name: 'read index',
          value: readNumberField(body, 'index') === undefined ? 'rejected' : formatCountField(body, 'index'),
        },
      ];
    default:
      return undefined;
  }
}

/** Returns the labelled fields of a RequestVote or PreVote. */
export function listVoteRequestFields(body: object): LabelledValue[] {
  const facts = [
    {
      name: 'last log entry',
      value: formatLogPosition(readNumberField(body, 'lastLogIndex'), readNumberField(body, 'lastLogTerm')),
    },
  ];
  if (readBooleanField(body, 'transfer'))
    facts.push({ name: 'transfer', value: 'the leader asked for this election' });
  const priority = readNumberField(body, 'priority');
  if (priority !== undefined) facts.push({ name: 'priority', value: String(priority) });
  const disk = readStringField(body, 'disk');
  if (disk !== undefined) facts.push({ name: 'voter’s disk', value: disk });
  return facts;
}

function installFacts(body: object): LabelledValue[] {
  const offset = readNumberField(body, 'offset') ?? 0;
  const length = readNumberField(body, 'data') ?? 0;
  const total = readNumberField(body, 'total') ?? 0;
  const configuration = (body as MessageBodyFields)['configuration'];
  return [
    {
      name: 'snapshot at',
      value: formatLogPosition(readNumberField(body, 'lastIndex'), readNumberField(body, 'lastTerm')),
    },
    {
      name: 'bytes',
      value: `${formatCount(offset)} – ${formatCount(offset + length)} of ${formatCount(total)}`,
    },
    ...(isConfiguration(configuration) ? [{ name: 'members', value: describeMembers(configuration) }] : []),
    { name: 'round', value: formatCountField(body, 'round') },
  ];
}

function isConfiguration(value: unknown): value is Configuration {
  if (typeof value !== 'object' || value === null) return false;
  const { voters, outgoing, learners, learnersNext } = value as MessageBodyFields;
  return [voters, outgoing, learners, learnersNext].every(Array.isArray);
}

function formatCountField(body: object, field: string): string {
  const value = readNumberField(body, field);
  return value === undefined ? 'unknown' : formatCount(value);
}

/**
 * Explains a message that belongs to a Raft extension, such as PreVote, and its reply. Returns undefined for
 * any other type.
 */
export function explainRaftExtensionMessage(
  message: MessageDetail,
  effects: readonly EventDetail[],
): MessageExplanation | undefined {
  switch (message.type) {
    case 'PreVote':
      return explainPreVote(message, effects);
    case 'PreVoteReply':
      return explainPreVoteReply(message);
    case 'TimeoutNow':
      return {
        title: 'What it says',
        text: `${message.from} is transferring leadership. ${message.to} has its whole log, and should start an election immediately, without waiting for its timeout or running a pre-vote. Its RequestVote is marked as a transfer, so nodes may vote for it even though they still have a leader.`,
        sections: [],
        dissertation: ['3.10'],
      };
    case 'InstallSnapshot':
      return explainInstall(message);
    case 'InstallSnapshotReply':
      return explainInstallReply(message);
    case 'ReadIndex':
      return {
        title: 'What it asks',
        text: `Clients want to read from ${message.from}, so it asks the leader, ${message.to}, for its commit index. ${message.to} replies once a round of heartbeats confirms that it is still the leader.`,
        sections: ['8'],
        dissertation: ['6.4'],
      };
    case 'ReadIndexReply':
      return explainReadIndexReply(message);
    default:
      return undefined;
  }
}

function explainPreVote(
  { from, to, term }: MessageDetail,
  effects: readonly EventDetail[],
): MessageExplanation {
  const refusal = effects.find(({ event }) => event.source === to && event.kind === 'refuse');
  if (refusal?.event.kind === 'refuse') {
    return {
      title: 'Why it was denied',
      text: `${to} denied the pre-vote: ${refusal.event.reason}. No node's term or vote has changed, so an isolated node cannot disrupt the leader.`,
      sections: [],
      dissertation: ['9.6', '4.2.3'],
    };
  }
  return {
    title: 'What it asks',
    text: `${from} asks whether ${to} would vote for it in term ${term}. ${from} has not entered that term yet. Whatever the answer, ${to}'s term, vote and election timer stay unchanged.`,
    sections: ['5.4.1'],
    dissertation: ['9.6'],
  };
}

function explainPreVoteReply({ from, to, term, body }: MessageDetail): MessageExplanation {
  const reason = readStringField(body, 'reason');
  if (readBooleanField(body, 'granted')) {
    return {
      title: 'What it means',
      text: `${from} would vote for ${to} in term ${term}. Once it has pre-votes from a quorum, ${to} enters that term and requests real votes. A pre-vote is not binding.`,
      sections: [],
      dissertation: ['9.6'],
    };
  }
  return {
    title: 'Why it was denied',
    text: `${from} would not vote for ${to}${reason ? `: ${reason}` : ''}. ${to} stays in its term.`,
    sections: [],
    dissertation: ['9.6', '4.2.3'],
  };
}

function explainInstall({ from, to, body }: MessageDetail): MessageExplanation {
  const lastIndex = formatCountField(body, 'lastIndex');
  const length = readNumberField(body, 'data') ?? 0;
  const chunk =
    length === (readNumberField(body, 'total') ?? 0)
      ? 'This message contains the whole snapshot'
      : `This ${size(length)} chunk starts at byte ${formatCountField(body, 'offset')}, the offset that ${to} needs next`;
  return {
    title: 'What it says',
    text: `${to} needs entries that ${from} has compacted, so ${from} sends a snapshot with the state and membership as of entry ${lastIndex}. ${chunk}.`,
    sections: ['7'],
    dissertation: ['5.1'],
  };
}

function explainInstallReply({ from, to, body }: MessageDetail): MessageExplanation {
  const reason = readStringField(body, 'reason');
  const lastIndex = formatCountField(body, 'lastIndex');
  const base = { sections: ['7'], dissertation: ['5.1'] };
  if (reason !== undefined)
    return { title: 'Why it was rejected', text: `${from} rejected the snapshot: ${reason}.`, ...base };
  if (readBooleanField(body, 'installed')) {
    return {
      title: 'What it means',
      text: `${from} has everything up to entry ${lastIndex} on disk. ${to} continues with the entries after it.`,
      ...base,
    };
  }
  return {
    title: 'What it means',
    text: `${from} has received the chunk and needs the data from byte ${formatCountField(body, 'next')} onwards. An interrupted transfer resumes there, even from a different sender.`,
    ...base,
  };
}

function explainReadIndexReply({ from, to, body }: MessageDetail): MessageExplanation {
  const base = { sections: ['8'], dissertation: ['6.4'] };
  if (readNumberField(body, 'index') === undefined) {
    const reason = readStringField(body, 'reason');
    return {
      title: 'Why it was rejected',
      text: `${from} cannot confirm its commit index${reason ? `: ${reason}` : ''}.`,
      ...base,
    };
  }
  return {
    title: 'What it means',
    text: `When ${to} asked, all entries up to ${formatCountField(body, 'index')} were committed. ${to} serves its reads once it has applied that entry, so they are as up to date as reads from the leader.`,
    ...base,
  };
}
