/** Drafts and checks exercises for the window. Both simulate many runs, so each gets a child process. */
import type { ExerciseCheck } from '../../api/exercise-types.ts';
import { DraftError } from '../../exercises/draft/draft.ts';
import { runChildTask, type ChildTaskOutcome } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { removeAbandonedScratchFiles } from '../../runtime/scratch.ts';
import type { AuthoringReply, AuthoringRequest } from './authoring-messages.ts';

type Outcome = ChildTaskOutcome<AuthoringReply>;

const DRAFT_MINUTES_MAX = 3;

/** Returns the text of the exercise. Rejects with a user-facing message. */
export async function draftExerciseInChild(
  request: AuthoringRequest,
  reaper: ChildProcessReaper,
  signal: AbortSignal,
): Promise<string> {
  const outcome = await runAuthor(request, reaper, { signal, timeoutMs: DRAFT_MINUTES_MAX * 60_000 });
  if (outcome.replies.drafted) return outcome.replies.drafted.text;
  throw outcome.timedOut
    ? new DraftError(
        `the simulation took more than ${DRAFT_MINUTES_MAX} minutes. Use fewer steps or a lighter workload.`,
      )
    : new Error(describeFailure(outcome));
}

/** Rejects with a user-facing message if the check could not finish. */
export async function checkExerciseInChild(
  text: string,
  reaper: ChildProcessReaper,
  signal: AbortSignal,
): Promise<ExerciseCheck> {
  const outcome = await runAuthor({ kind: 'check', text }, reaper, { signal });
  if (outcome.replies.checked) return outcome.replies.checked.check;
  throw new Error(describeFailure(outcome));
}

function runAuthor(
  request: AuthoringRequest,
  reaper: ChildProcessReaper,
  options: { readonly signal: AbortSignal; readonly timeoutMs?: number },
): Promise<Outcome> {
  const task = runChildTask<AuthoringReply, AuthoringRequest>('author', request, reaper, options);
  // A killed process leaves the trace that it was writing.
  return task.finally(removeAbandonedScratchFiles);
}

function describeFailure({ replies, lastWords }: Outcome): string {
  return replies.failed?.reason ?? lastWords ?? 'The simulation exited without a result. Try again.';
}
