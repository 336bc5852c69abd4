/** Drafts and checks exercises for the window. Both simulate many runs, so each gets a child process. */
import type { ExerciseCheck } from '../../api/exercise-types.ts';
import { DraftError } from '../../exercises/draft/draft.ts';
import { runChildTask, type ChildTaskOutcome } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { removeAbandonedScratchFiles } from '../../runtime/scratch.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { AuthoringReply, AuthoringRequest } from './authoring-messages.ts';
import { planExerciseFromRun } from './plan-exercise.ts';

type Outcome = ChildTaskOutcome<AuthoringReply>;

const DRAFT_MINUTES_MAX = 3;

export class AuthoringService {
  readonly #reaper: ChildProcessReaper;
  readonly #running = new Map<AbortController, Promise<unknown>>();

  constructor(reaper: ChildProcessReaper) {
    this.#reaper = reaper;
  }

  async draftFromRun(ask: TraceQueryFunction, title: string | undefined): Promise<string> {
    return this.#draft({ kind: 'rehearse', draft: await planExerciseFromRun(ask, title) });
  }

  draftFromScenario(text: string): Promise<string> {
    return this.#draft({ kind: 'draft-from-scenario', text });
  }

  /** Calls either `emit` or `fail`, once. Returns a function that cancels the check. */
  check(text: string, emit: (check: ExerciseCheck) => void, fail: (reason: string) => void): () => void {
    const cancel = new AbortController();
    this.#run({ kind: 'check', text }, cancel).then(
      (outcome) => {
        if (cancel.signal.aborted) return;
        if (outcome.replies.checked) emit(outcome.replies.checked.check);
        else fail(describeFailure(outcome));
      },
      (error: unknown) => fail(getErrorMessage(error)),
    );
    return () => cancel.abort();
  }

  async close(): Promise<void> {
    for (const cancel of this.#running.keys()) cancel.abort();
    await Promise.allSettled(this.#running.values());
  }

  async #draft(request: AuthoringRequest): Promise<string> {
    const outcome = await this.#run(request, new AbortController(), {
      timeoutMs: DRAFT_MINUTES_MAX * 60_000,
    });
    if (outcome.replies.drafted) return outcome.replies.drafted.text;
    throw outcome.timedOut
      ? new DraftError(
          `the simulation took more than ${DRAFT_MINUTES_MAX} minutes. Use fewer steps or a lighter workload.`,
        )
      : new Error(describeFailure(outcome));
  }

  #run(
    request: AuthoringRequest,
    cancel: AbortController,
    limit: { timeoutMs?: number } = {},
  ): Promise<Outcome> {
    const task = runChildTask<AuthoringReply, AuthoringRequest>('author', request, this.#reaper, {
      ...limit,
      signal: cancel.signal,
    }).finally(() => {
      this.#running.delete(cancel);
      // A killed process leaves the trace that it was writing.
      removeAbandonedScratchFiles();
    });
    this.#running.set(cancel, task);
    return task;
  }
}

function describeFailure({ replies, lastWords }: Outcome): string {
  return replies.failed?.reason ?? lastWords ?? 'The simulation exited without a result. Try again.';
}
