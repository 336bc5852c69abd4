/**
 * The entry point of the process that restores disks from a trace. It sends the inherited log entries before
 * its result.
 */
import { answerOnce } from '../../runtime/forked.ts';
import type { FromRestorer, RestoreRequest } from './restore-messages.ts';
import { restore } from './restore.ts';

/** The maximum number of events per message. */
const EVENTS_MAX = 50;

answerOnce<RestoreRequest, FromRestorer>(
  (request, lab) => {
    const { inherited, restoration } = restore(request);
    for (let at = 0; at < inherited.length; at += EVENTS_MAX)
      lab.say({ kind: 'inherited', entries: inherited.slice(at, at + EVENTS_MAX) });
    return { kind: 'restored', restoration };
  },
  (error) => ({ kind: 'refused', error }),
);
