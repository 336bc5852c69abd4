/** Entry point of the child process that runs and forks simulations for the lab. */
import { answerOnce } from '../../runtime/forked.ts';
import { forkTrace } from '../../simulation/fork/fork-trace.ts';
import { ReplayMismatch } from '../../simulation/fork/same-prefix.ts';
import type { FromForker, ToForker } from './fork-messages.ts';
import { forkScenario } from './fork-scenario.ts';
import { simulateAnew } from './simulate-anew.ts';

answerOnce<ToForker, FromForker>(
  async (request) => {
    if (request.kind === 'simulate') return { kind: 'simulated', result: await simulateAnew(request) };
    return request.kind === 'fork'
      ? { kind: 'forked', result: await forkTrace(request) }
      : { kind: 'scenario-forked', result: await forkScenario(request) };
  },
  (error, thrown) => ({ kind: 'refused', error, isMismatch: thrown instanceof ReplayMismatch }),
);
