/**
 * Explains a message and its reply, citing the relevant section of the paper. The messages in Figure 2 of the
 * Raft paper are handled here.
 */
import { hasBallots, getProtocolName, getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { EventDetail, MessageDetail } from '../../trace/model/queries/rows.ts';
import { formatFieldValue } from '../../trace/wording/format-field-value.ts';
import {
  explainRaftExtensionMessage,
  listRaftExtensionMessageFields,
  listVoteRequestFields,
} from './message-extensions.ts';
import { describeForwardedMessage } from './forwarded-messages.ts';
import { readBooleanField, readNumberField, formatLogPosition, readStringField } from './message-fields.ts';
import type { MessageExplanation, LabelledValue, MessageBodyFields } from './message-fields.ts';
import { explainPaxosMessage, listPaxosMessageFields } from './paxos-messages.ts';
import { hasChangedRule, type ChangedRulesField } from '../../trace/model/run-rules.ts';

/** Returns a message's fields, labelled with the terms used in the paper. */
export function listMessageFields(message: MessageDetail, protocol = 'raft'): LabelledValue[] {
  if (hasBallots(protocol)) return listPaxosMessageFields(message, getVocabulary(protocol));
  const { body } = message;
  switch (message.type) {
    case 'RequestVote':
      return listVoteRequestFields(body);
    case 'RequestVoteReply':
      return [{ name: 'vote', value: readBooleanField(body, 'granted') ? 'granted' : 'denied' }];
    case 'AppendEntries':
      return [
        // The heartbeats of some systems name no previous entry.
        ...(message.entries === 0 && !readNumberField(body, 'prevLogIndex')
          ? []
          : [
              {
                name: 'previous entry',
                value: formatLogPosition(
                  readNumberField(body, 'prevLogIndex'),
                  readNumberField(body, 'prevLogTerm'),
                ),
              },
            ]),
        { name: 'entries', value: message.entries === 0 ? 'none (heartbeat)' : String(message.entries) },
        { name: 'leader commit', value: String(readNumberField(body, 'leaderCommit') ?? 'unknown') },
        ...roundFact(body),
        ...sleepFact(body, 'requested: the follower stops its election timer'),
      ];
    case 'AppendEntriesReply': {
      const success = readBooleanField(body, 'success');
      const facts = [{ name: 'result', value: success ? 'accepted' : 'rejected' }];
      if (success && !isBareHeartbeatReply(body))
        facts.push({
          name: 'matches up to',
          value: String(readNumberField(body, 'matchIndex') ?? 'unknown'),
        });
      facts.push(...roundFact(body), ...sleepFact(body, 'confirmed'));
      const conflict = readNumberField(body, 'conflictIndex');
      if (conflict !== undefined) facts.push({ name: 'retry from', value: String(conflict) });
      const conflictTerm = readNumberField(body, 'conflictTerm');
      if (conflictTerm !== undefined) facts.push({ name: 'conflicting term', value: String(conflictTerm) });
      return facts;
    }
    default:
      return (
        listRaftExtensionMessageFields(message) ?? (describeForwardedMessage(message) ? [] : otherFacts(body))
      );
  }
}

/**
 * Returns the message's heartbeat round number as a labelled field, if it has one. The leader uses it to
 * confirm reads and renew its lease.
 */
function roundFact(body: object): LabelledValue[] {
  const round = readNumberField(body, 'round');
  return round === undefined ? [] : [{ name: 'round', value: String(round) }];
}

function sleepFact(body: object, value: string): LabelledValue[] {
  return readBooleanField(body, 'sleep') === true ? [{ name: 'sleep', value }] : [];
}

/** True for a successful AppendEntriesReply that names no log position, as the heartbeat replies of some systems. */
export function isBareHeartbeatReply(body: object): boolean {
  return readBooleanField(body, 'success') === true && !readNumberField(body, 'matchIndex');
}

function otherFacts(body: object): LabelledValue[] {
  return Object.entries(body)
    .filter(([name]) => name !== 'own')
    .map(([name, value]) => ({
      name,
      value: formatFieldValue(value).slice(0, 200),
    }));
}

/** A range of consecutive log entries in a message that all have the same term. */
export interface SameTermEntryRange {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

/**
 * Returns the ranges of log entries in a message. The trace records only the indexes and terms of these
 * entries, not their contents.
 */
export function getMessageEntryRanges(message: MessageDetail): SameTermEntryRange[] {
  const entries = (message.body as MessageBodyFields)['entries'];
  if (typeof entries !== 'object' || entries === null) return [];
  const runs = (entries as MessageBodyFields)['terms'];
  if (!Array.isArray(runs)) return [];
  return runs.flatMap((run: unknown) => {
    if (typeof run !== 'object' || run === null) return [];
    const first = readNumberField(run, 'first');
    const last = readNumberField(run, 'last');
    const term = readNumberField(run, 'term');
    return first === undefined || last === undefined || term === undefined ? [] : [{ first, last, term }];
  });
}

/** Explains a message's outcome and reply. `effects` are the events that the message caused. */
export function explainMessage(
  message: MessageDetail,
  effects: readonly EventDetail[],
  protocol = 'raft',
  run: ChangedRulesField = {},
): MessageExplanation {
  const undelivered = explainUndelivered(message, protocol);
  if (undelivered) return undelivered;
  if (hasBallots(protocol)) return explainPaxosMessage(message, effects, getVocabulary(protocol), run);
  switch (message.type) {
    case 'RequestVote':
      return explainRequestVote(message, effects);
    case 'RequestVoteReply':
      return explainVoteReply(message);
    case 'AppendEntries':
      return explainAppend(message, effects);
    case 'AppendEntriesReply':
      return explainAppendReply(message, run);
    default:
      return (
        explainRaftExtensionMessage(message, effects) ?? {
          title: 'What it says',
          text: describeForwardedMessage(message)?.text ?? `A message of type ${message.type}.`,
          sections: [],
        }
      );
  }
}

function explainUndelivered(message: MessageDetail, protocol: string): MessageExplanation | null {
  const { from, to, type, reason, fate } = message;
  const because = reason ? `: ${reason}` : '';
  const harmless = describeForwardedMessage(message)
    ? 'It carried a client request or response, so that request may time out.'
    : `${getProtocolName(protocol)} tolerates this: the sender retransmits when necessary, and every request is safe to deliver twice.`;
  const sections = getVocabulary(protocol).lossSections;
  switch (fate) {
    case 'delivered':
      return null;
    case 'under-way':
      return {
        title: 'In flight',
        text: `${type} has left ${from} and has not reached ${to} yet.`,
        sections: [],
      };
    case 'arrived':
      return {
        title: 'Why it was not processed',
        text: `It reached ${to}, but ${to} exited or stalled before processing it${because}. ${harmless}`,
        sections,
      };
    case 'dropped':
      return {
        title: 'Why it was dropped',
        text: `${to} never processed it${because}. ${harmless}`,
        sections,
      };
    case 'lost':
      return {
        title: 'Why it was lost',
        text: `It left ${from} but never reached ${to}${because}. ${harmless}`,
        sections,
      };
  }
}

function explainRequestVote(message: MessageDetail, effects: readonly EventDetail[]): MessageExplanation {
  const { from, to, term } = message;
  for (const { event } of effects) {
    if (event.source !== to) continue;
    if (event.kind === 'vote' && event.candidate === from && event.term === term) {
      return {
        title: 'Why it was granted',
        text: `${to} gave ${from} its vote in term ${term}: ${event.reason}. ${event.via === undefined ? `${to} wrote the vote to disk` : `Raft requires ${to} to write the vote to disk`} before replying.`,
        sections: ['5.2', '5.4.1'],
      };
    }
    if (event.kind === 'refuse') {
      return {
        title: 'Why it was denied',
        text: `${to} denied its vote: ${event.reason}.`,
        sections: ['5.2', '5.4.1'],
      };
    }
  }
  const reply = effects.find(
    ({ event }) => event.kind === 'send' && event.source === to && event.to === from,
  );
  if (reply?.event.kind === 'send') {
    const granted = readBooleanField(reply.event.body, 'granted');
    const reason = readStringField(reply.event.body, 'reason');
    return {
      title: granted ? 'Why it was granted' : 'Why it was denied',
      text: granted
        ? `${to} granted its vote to ${from} in term ${term}. It recorded no new vote for this request, as when it repeats an earlier one.`
        : `${to} denied its vote${reason ? `: ${reason}` : ''}.`,
      sections: ['5.2', '5.4.1'],
    };
  }
  return {
    title: 'What it asks',
    text: `${from} asks ${to} for its vote in term ${term}.`,
    sections: ['5.2'],
  };
}

function explainVoteReply({ from, to, term, body }: MessageDetail): MessageExplanation {
  if (readBooleanField(body, 'granted')) {
    return {
      title: 'What it means',
      text: `${from} gives ${to} its vote in term ${term}. With votes from a quorum, ${to} becomes leader for that term.`,
      sections: ['5.2'],
    };
  }
  const reason = readStringField(body, 'reason');
  return {
    title: 'Why it was denied',
    text: `${from} does not vote for ${to} in term ${term}${reason ? `: ${reason}` : ''}.`,
    sections: ['5.2', '5.4.1'],
  };
}

function explainAppend(message: MessageDetail, effects: readonly EventDetail[]): MessageExplanation {
  const { from, to, term, body, entries } = message;
  const refusal = effects.find(({ event }) => event.source === to && event.kind === 'refuse');
  if (refusal?.event.kind === 'refuse') {
    return {
      title: 'Why it was rejected',
      text: `${to} rejected it: ${refusal.event.reason}.`,
      sections: ['5.1', '5.3'],
    };
  }
  const commit = readNumberField(body, 'leaderCommit') ?? 0;
  if (readBooleanField(body, 'sleep') === true) {
    return {
      title: 'What it says',
      text: `The range is idle, so ${from} asks ${to} to sleep. If ${to} has all entries up to ${commit}, it stops its election timer and relies on the node heartbeats of ${from} instead.`,
      sections: ['5.2'],
    };
  }
  if (entries === 0) {
    return {
      title: 'What it says',
      text: `This is a heartbeat: ${from} is still the leader of term ${term}, so ${to} does not need to start an election.${commit === 0 ? '' : ` All entries up to ${commit} are committed.`}`,
      sections: ['5.2'],
    };
  }
  const previous = formatLogPosition(
    readNumberField(body, 'prevLogIndex'),
    readNumberField(body, 'prevLogTerm'),
  );
  const where = previous === 'empty' ? 'at the start of its log' : `after entry ${previous}`;
  const first = (readNumberField(body, 'prevLogIndex') ?? 0) + 1;
  const what = entries === 1 ? `entry ${first}` : `entries ${first} to ${first + entries - 1}`;
  return {
    title: 'What it says',
    text: `${from} asks ${to} to append ${what} ${where}. All entries up to ${commit} are committed.`,
    sections: ['5.3'],
  };
}

function explainAppendReply({ from, to, body }: MessageDetail, run: ChangedRulesField): MessageExplanation {
  if (isBareHeartbeatReply(body))
    return {
      title: 'What it means',
      text: `${from} answers a heartbeat, so ${to} knows that ${from} still accepts it as the leader. The reply says nothing about ${from}'s log.`,
      sections: ['5.2'],
    };
  if (readBooleanField(body, 'success')) {
    const match = readNumberField(body, 'matchIndex') ?? 0;
    const claim = hasChangedRule(run, 'logCheck')
      ? `the changed rule let it keep its log up to entry ${match}`
      : `its log matches ${to}'s up to entry ${match}`;
    return {
      title: 'What it means',
      text: `${from} reports that ${claim}, and that those entries are on disk. ${to} counts these reports to decide what is committed.`,
      sections: ['5.3', '5.4.2'],
    };
  }
  const reason = readStringField(body, 'reason');
  const next = readNumberField(body, 'conflictIndex');
  return {
    title: 'Why it was rejected',
    text: `${from} rejected the request${reason ? `: ${reason}` : ''}.${next === undefined ? '' : ` ${to} can retry from entry ${next}.`}`,
    sections: ['5.3'],
  };
}
