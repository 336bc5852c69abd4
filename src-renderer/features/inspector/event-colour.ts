import { getMessageTypeInfo, type TraceEvent } from '../../../src-main/api/index.ts';
import { MESSAGE_COLOURS } from '../../../src-main/explain/drawing/message-colours.ts';
import type { ColourName } from '../../../src-main/explain/drawing/tokens.ts';

/** Returns the colour token for an event's dot, based on the kind of event. */
export function getEventColour(event: TraceEvent): ColourName {
  switch (event.kind) {
    case 'role':
      if (event.to === 'pre-candidate') return 'candidate';
      return event.to === 'proposer' ? 'follower' : event.to;
    case 'leader':
    case 'transfer':
      return 'leader';
    case 'lease':
      return event.held ? 'ok' : 'fault';
    case 'configuration':
      return 'accent';
    case 'snapshot':
    case 'compact':
    case 'restore':
      return event.kind === 'snapshot' && event.stage === 'abandoned' ? 'fault' : 'learner';
    case 'reads':
      return 'accent';
    case 'vote':
      return 'ok';
    case 'ballot':
      if (event.stage === 'outbid') return 'fault';
      return event.stage === 'chosen' ? 'ok' : 'candidate';
    case 'tally':
      return event.granted ? 'ok' : 'down';
    case 'term':
    case 'timer-fired':
      return 'candidate';
    case 'send':
    case 'arrive':
    case 'deliver':
      return getMessageColour(event.type);
    case 'commit':
    case 'apply':
      return 'ok';
    case 'refuse':
    case 'drop':
    case 'truncate':
    case 'process-exited':
    case 'process-paused':
    case 'fault-started':
    case 'complaint':
    case 'mistake':
    case 'gap':
      return 'fault';
    default:
      return 't3';
  }
}

/** Returns the colour of a message type, which is the same in every view. */
function getMessageColour(type: string): ColourName {
  const mark = getMessageTypeInfo(type)?.mark;
  return mark === undefined ? 'follower' : MESSAGE_COLOURS[mark];
}
