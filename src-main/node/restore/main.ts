/**
 * The entry point of the process that restores disks from a trace. It first sends the log entries that the
 * forked run inherits, and then its result.
 */
import { handleSingleRequest } from '../../runtime/forked.ts';
import type { RestoreResponse, RestoreRequest } from './restore-messages.ts';
import { restoreDisksFromTrace } from './restore.ts';

/** The maximum number of events per message. */
const EVENTS_MAX = 50;

handleSingleRequest<RestoreRequest, RestoreResponse>(
  (request, lab) => {
    const { inherited, restoration } = restoreDisksFromTrace(request);
    for (let at = 0; at < inherited.length; at += EVENTS_MAX)
      lab.say({ kind: 'inherited', entries: inherited.slice(at, at + EVENTS_MAX) });
    return { kind: 'restored', restoration };
  },
  (error) => ({ kind: 'refused', error }),
);
