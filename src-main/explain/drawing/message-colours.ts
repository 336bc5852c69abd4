import type { MessageSymbol } from '../../trace/model/protocols/message-type-info.ts';
import type { ColourName } from './tokens.ts';

/** The colour of each kind of message, shared by all views. */
export const MESSAGE_COLOURS: Readonly<Record<MessageSymbol, ColourName>> = {
  vote: 'candidate',
  'pre-vote': 'candidate',
  'vote-reply': 'ok',
  'pre-vote-reply': 'ok',
  'hand-over': 'leader',
  entries: 'follower',
  'append-reply': 'follower',
  snapshot: 'learner',
  'snapshot-reply': 'learner',
  read: 'accent',
};
