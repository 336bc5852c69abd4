/** Puts one voter's answer to one candidate into words. */
import type { NodeId } from '../../consensus/replica.ts';
import type { MessageId } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { Vote, VoteStatus } from '../../trace/model/rounds/election-rounds.ts';

export interface VoteCell {
  /** A few words, such as `✓ itself`, `✗ newer log` or `request lost`. Empty if the node was not a voter. */
  readonly text: string;
  readonly tone: 'granted' | 'refused' | 'quiet';
  /** A full sentence, with the recorded reason. */
  readonly title: string;
  readonly message?: MessageId | undefined;
}

export function describeVote(vote: Vote, candidate: NodeId, words: ProtocolVocabulary): VoteCell {
  const { status, reason, message } = vote;
  const [text, sentence] =
    status === 'refused' ? describeRefusal(vote, words) : listTexts(vote, candidate, words)[status];
  return {
    text,
    tone: status === 'granted' || status === 'refused' ? status : 'quiet',
    title: `${sentence}.${reason ? ` Recorded reason: “${reason}”` : ''}`,
    message,
  };
}

type Texts = readonly [short: string, sentence: string];

function describeRefusal({ voter, reasonCode, votedFor }: Vote, words: ProtocolVocabulary): Texts {
  if (reasonCode === 'log-behind') return ['✗ newer log', `${voter} refused, and had a newer log`];
  if (reasonCode === 'changed-rule')
    return ['✗ changed rule', `${voter} refused, as the changed rule decided`];
  if (reasonCode === 'voted-for-rival')
    return [`✗ voted ${votedFor}`, `${voter} ${words.votedFor} ${votedFor} instead`];
  if (reasonCode === 'higher-term')
    return [`✗ higher ${words.term}`, `${voter} already had a higher ${words.term}`];
  return ['✗ refused', `${voter} refused`];
}

function listTexts(
  { voter, reason, reasonCode, votedFor }: Vote,
  candidate: NodeId,
  { vote }: ProtocolVocabulary,
): Record<Exclude<VoteStatus, 'refused'>, Texts> {
  const cut = reasonCode === 'link-cut' ? ', because a fault had cut the link' : '';
  const late =
    reasonCode === 'slow-voter'
      ? `${voter} had not yet replied`
      : `The request to ${voter} or its reply had not been delivered`;
  return {
    granted:
      voter === candidate
        ? ['✓ itself', `${voter} counted its own ${vote}`]
        : ['✓', `${candidate} received the ${vote} of ${voter}`],
    ignored: [
      reason === undefined ? 'no reply' : 'ignored',
      `${voter} received the request, and did not reply`,
    ],
    'request-lost': [cut ? 'cut off' : 'request lost', `The request to ${voter} was lost${cut}`],
    'reply-lost': ['reply lost', `${voter} granted its ${vote}, but the reply was lost${cut}`],
    late: ['too late', `${late} when the candidacy of ${candidate} ended`],
    paused: ['paused', `${voter} was paused`],
    down: ['down', `${voter} was not running`],
    unreachable: ['cut off', `A fault had cut the link between ${candidate} and ${voter}`],
    'not-sent': [
      voter === candidate ? 'not on disk' : 'not sent',
      `${candidate} had not yet written its own ${vote} to disk, so it sent no request`,
    ],
    pending: ['waiting', `${candidate} is waiting for the ${vote} of ${voter}`],
    unknown:
      votedFor === undefined
        ? ['unknown', `The trace does not show what became of a request to ${voter}`]
        : votedFor === candidate
          ? [
              'voted',
              `${voter} granted its ${vote}, and the trace does not show that ${candidate} counted it`,
            ]
          : [
              `voted ${votedFor}`,
              `${voter} gave its ${vote} to ${votedFor}, and the trace shows no answer to ${candidate}`,
            ],
  };
}
