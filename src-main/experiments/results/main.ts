/** Entry point of the child process that reads experiment results, or runs an experiment, a plan or a What if. */
import { availableParallelism, constants, setPriority } from 'node:os';
import { connectToSupervisor } from '../../runtime/forked.ts';
import { describeTaskError } from '../../runtime/full-disk.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import type { PlanRequest } from '../model/plan-request.ts';
import { computePlan } from '../plan/compute-plan.ts';
import { PlanError } from '../plan/plan-error.ts';
import { computeWhatIf } from '../what-if/compute-what-if.ts';
import type { WhatIfRequest } from '../what-if/plan-experiment.ts';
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
    say({ kind: 'error', id, error: describeTaskError(error) });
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
    (error: unknown) => leave({ kind: 'failed', error: describeTaskError(error) }, 1),
  );
}

function plan(request: PlanRequest): void {
  lowerPriority();
  computePlan(request, {
    threads: availableParallelism(),
    progress: (progress) => say({ kind: 'planning', progress }),
  }).then(
    (computed) => leave(computed ? { kind: 'planned', result: { plan: computed } } : { kind: 'ended' }),
    (error: unknown) => {
      const problem = {
        field: error instanceof PlanError ? error.field : null,
        text: describeTaskError(error),
      };
      leave({ kind: 'planned', result: { problem } });
    },
  );
}

function compare(request: WhatIfRequest): void {
  // The fix of a famous incident may run on real processes.
  if (request.change !== 'fix') lowerPriority();
  const { folder, remove } = createScratchFolder('what-if');
  computeWhatIf(request, { folder, signal: ended.signal, progress: (at) => say({ kind: 'progress', ...at }) })
    .finally(remove)
    .then(
      (saved) => leave(saved ? { kind: 'compared', saved } : { kind: 'ended' }),
      (error: unknown) => leave({ kind: 'failed', error: describeTaskError(error) }, 1),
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
  else if (message.kind === 'plan') plan(message.request);
  else if (message.kind === 'what-if') compare(message.request);
  else ended.abort();
});
