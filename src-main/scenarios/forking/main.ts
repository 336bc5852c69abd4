/** Entry point of the child process that runs and forks simulations. */
import { handleSingleRequest } from '../../runtime/forked.ts';
import { forkTrace } from '../../simulation/fork/fork-trace.ts';
import { ReplayMismatchError } from '../../simulation/fork/same-prefix.ts';
import type { ForkWorkerReply, ForkWorkerRequest } from './fork-messages.ts';
import { forkScenario } from './fork-scenario.ts';
import { selectGroup } from './select-group.ts';
import { simulateFromStart } from './simulate-from-start.ts';

handleSingleRequest<ForkWorkerRequest, ForkWorkerReply>(
  async (request, lab) => {
    if (request.kind === 'select-group')
      return {
        kind: 'simulated',
        result: await selectGroup(request, (share) => lab.say({ kind: 'progress', share })),
      };
    if (request.kind === 'simulate')
      return {
        kind: 'simulated',
        result: await simulateFromStart(request, (text) => lab.say({ kind: 'status', text })),
      };
    return request.kind === 'fork'
      ? { kind: 'forked', result: await forkTrace(request) }
      : { kind: 'scenario-forked', result: await forkScenario(request) };
  },
  (error, thrown) => ({ kind: 'refused', error, isMismatch: thrown instanceof ReplayMismatchError }),
);
