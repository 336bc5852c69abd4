/**
 * The entry point of the checker process. It either checks a trace and replies once, or follows a live run.
 */
import { forkedByLab } from '../../runtime/forked.ts';
import { reasonOf } from '../../runtime/reason.ts';
import { Follower } from '../live/follower.ts';
import type { FromFollower, ToFollower } from '../live/follow-messages.ts';
import type { CheckProgress } from '../model/verdict.ts';
import { checkTrace } from './check-trace.ts';
import type { CheckRequest, FromChecker } from './check-messages.ts';

const lab = forkedByLab<FromChecker | FromFollower>();

function tellProgress(progress: CheckProgress): void {
  lab.say({ kind: 'checking', ...progress });
}

function check({ traceFile, ...options }: CheckRequest): void {
  checkTrace(traceFile, { ...options, tell: tellProgress }).then(
    (check) => lab.leave({ kind: 'checked', check }),
    (error: unknown) => lab.leave({ kind: 'failed', error: reasonOf(error) }, 1),
  );
}

/** Sends a message to the lab, and exits if it is the final one. */
function tell(message: FromFollower): void {
  if (message.kind === 'standing') lab.say(message);
  else lab.leave(message, message.kind === 'finished' ? 0 : 1);
}

let follower: Follower | undefined;

process.on('message', (message: CheckRequest | ToFollower) => {
  if (message.kind === 'check') check(message);
  else if (message.kind === 'follow') follower = new Follower(message, tell);
  else follower?.finish();
});
