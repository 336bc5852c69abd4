/**
 * The entry point of the checker process. It either checks a trace and replies once, or follows a live run.
 */
import { connectToSupervisor } from '../../runtime/forked.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { LiveChecker } from '../live/live-checker.ts';
import type { MessageFromLiveChecker, MessageToLiveChecker } from '../live/live-check-messages.ts';
import type { CheckProgress } from '../model/verdict.ts';
import { checkTrace } from './check-trace.ts';
import type { CheckRequest, MessageFromChecker } from './check-messages.ts';

const lab = connectToSupervisor<MessageFromChecker | MessageFromLiveChecker>();

function reportProgress(progress: CheckProgress): void {
  lab.say({ kind: 'checking', ...progress });
}

function check({ traceFile, ...options }: CheckRequest): void {
  checkTrace(traceFile, { ...options, tell: reportProgress }).then(
    (check) => lab.leave({ kind: 'checked', check }),
    (error: unknown) => lab.leave({ kind: 'failed', error: getErrorMessage(error) }, 1),
  );
}

/** Sends a message to the supervisor, and exits if it is the final one. */
function report(message: MessageFromLiveChecker): void {
  if (message.kind === 'standing') lab.say(message);
  else lab.leave(message, message.kind === 'finished' ? 0 : 1);
}

let follower: LiveChecker | undefined;

process.on('message', (message: CheckRequest | MessageToLiveChecker) => {
  if (message.kind === 'check') check(message);
  else if (message.kind === 'follow') follower = new LiveChecker(message, report);
  else follower?.finish();
});
