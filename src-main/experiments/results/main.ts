/** Entry point of the child process that reads experiment results or runs an experiment. */
import { constants, setPriority } from 'node:os';
import { forkedByLab } from '../../runtime/forked.ts';
import { reasonOf } from '../../runtime/reason.ts';
import { answers } from './answers.ts';
import type { FromExperimenter, RunOrder, ToExperimenter } from './result-messages.ts';
import { runOrder } from './run.ts';

const ended = new AbortController();

const { say, leave } = forkedByLab<FromExperimenter>();

async function answer({
  id,
  root,
  question,
  params,
}: Extract<ToExperimenter, { kind: 'ask' }>): Promise<void> {
  try {
    const found = answers[question] as (root: string, params: object) => unknown;
    say({ kind: 'answer', id, answer: await found(root, params) });
  } catch (error) {
    say({ kind: 'error', id, error: reasonOf(error) });
  }
}

function run(root: string, order: RunOrder): void {
  runOrder({
    root,
    order,
    signal: ended.signal,
    begun: (id, engine) => {
      // Simulations do not depend on real time, so give priority to the window and any running cluster.
      if (engine === 'simulation') giveWay();
      say({ kind: 'begun', id, engine });
    },
    progress: (at) => say({ kind: 'progress', ...at }),
  }).then(
    () => leave({ kind: 'ended' }),
    (error: unknown) => leave({ kind: 'failed', error: reasonOf(error) }, 1),
  );
}

function giveWay(): void {
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // If the priority cannot be lowered, continue at normal priority.
  }
}

process.on('message', (message: ToExperimenter) => {
  if (message.kind === 'ask') void answer(message);
  else if (message.kind === 'run') run(message.root, message.order);
  else ended.abort();
});
