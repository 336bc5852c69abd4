/** Entry point of the child process that reads experiment results or runs an experiment. */
import { constants, setPriority } from 'node:os';
import { connectToSupervisor } from '../../runtime/forked.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { queryHandlers } from './query-handlers.ts';
import type {
  MessageFromExperimentProcess,
  ExperimentRequest,
  MessageToExperimentProcess,
} from './result-messages.ts';
import { runExperimentRequest } from './run.ts';

const ended = new AbortController();

const { say, leave } = connectToSupervisor<MessageFromExperimentProcess>();

async function answer({
  id,
  root,
  question,
  params,
}: Extract<MessageToExperimentProcess, { kind: 'ask' }>): Promise<void> {
  try {
    const found = queryHandlers[question] as (root: string, params: object) => unknown;
    say({ kind: 'answer', id, answer: await found(root, params) });
  } catch (error) {
    say({ kind: 'error', id, error: getErrorMessage(error) });
  }
}

function run(root: string, order: ExperimentRequest): void {
  runExperimentRequest({
    root,
    order,
    signal: ended.signal,
    begun: (id, engine) => {
      // Simulations do not depend on real time, so give CPU priority to the UI and any running cluster.
      if (engine === 'simulation') lowerPriority();
      say({ kind: 'begun', id, engine });
    },
    progress: (at) => say({ kind: 'progress', ...at }),
  }).then(
    () => leave({ kind: 'ended' }),
    (error: unknown) => leave({ kind: 'failed', error: getErrorMessage(error) }, 1),
  );
}

function lowerPriority(): void {
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // If the priority cannot be lowered, continue at normal priority.
  }
}

process.on('message', (message: MessageToExperimentProcess) => {
  if (message.kind === 'ask') void answer(message);
  else if (message.kind === 'run') run(message.root, message.order);
  else ended.abort();
});
