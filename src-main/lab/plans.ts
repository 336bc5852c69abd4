/** Computes the plan of `quorum-lab plan` for the window, in a child process. */
import type { StreamSnapshot } from '../api/contract.ts';
import type { PlanRequest } from '../experiments/model/plan-request.ts';
import type {
  MessageFromExperimentProcess,
  MessageToExperimentProcess,
} from '../experiments/results/result-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';

/** Emits the progress and then the plan or a problem. The process writes no files, so `signal` can kill it at any time. */
export async function computePlanInChild(
  request: PlanRequest,
  reaper: ChildProcessReaper,
  emit: (snapshot: StreamSnapshot<'plan'>) => void,
  signal: AbortSignal,
): Promise<void> {
  const { replies, lastWords } = await runChildTask<MessageFromExperimentProcess, MessageToExperimentProcess>(
    'experimenter',
    { kind: 'plan', request },
    reaper,
    { signal, onMessage: (message) => message.kind === 'planning' && emit({ progress: message.progress }) },
  );
  const text = lastWords ?? 'The process that computes the plan exited without a result. Try again.';
  if (!signal.aborted) emit(replies.planned?.result ?? { problem: { field: null, text } });
}
