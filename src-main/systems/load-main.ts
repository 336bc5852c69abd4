/**
 * The entry point of the load generator process. It is forked with `serialization: 'advanced'` and exchanges
 * `MessageToLoadGenerator` and `MessageFromLoadGenerator` messages over IPC.
 */
import { connectToParent } from '../node/child.ts';
import { enableEarlyJitOptimization, runOnceOnHighOperationRate } from '../node/early-optimization.ts';
import {
  LOAD_GENERATOR_NAME,
  type MessageFromLoadGenerator,
  type MessageToLoadGenerator,
} from '../node/node-messages.ts';
import { LoadGeneratorProcess } from '../node/client/load-process.ts';
import { createSeededRandom } from '../node/random.ts';
import { loadSystem } from './systems.ts';

let load: LoadGeneratorProcess | undefined;
/** Messages are handled in sequence, because others can arrive while the first one loads the system. */
let handled = Promise.resolve();

const { say, fail } = connectToParent<MessageFromLoadGenerator>({
  end: () => load?.end(),
  rescue: () => load?.end(),
});

process.on('message', (message: MessageToLoadGenerator) => {
  handled = handled.then(() => handleMessage(message));
});

async function handleMessage(message: MessageToLoadGenerator): Promise<void> {
  switch (message.kind) {
    case 'start': {
      if (load !== undefined) throw new Error('this load process has already been started');
      const { runId, secret, incarnation } = message;
      const system = await loadSystem(message.system);
      load = new LoadGeneratorProcess(
        message,
        system.connect({ runId, secret, id: LOAD_GENERATOR_NAME, incarnation }),
        system.createCalls?.(
          message.members.map(({ id }) => id),
          createSeededRandom(message.seed + 1),
          message.system?.program,
        ),
      );
      runOnceOnHighOperationRate(() => load?.begun ?? 0, enableEarlyJitOptimization);
      load.run().then(() => say({ kind: 'ready' }), fail);
      return;
    }
    case 'workload':
      load?.workload(message);
      return;
    case 'leader':
      load?.setLeader(message.node);
      return;
    case 'call':
      load?.call(message, (result) => say({ kind: 'result', id: message.id, result }));
      return;
    case 'members':
      load?.readdress(message.members);
      return;
    case 'stand-still':
      load?.setClockFrozen(message.on);
      return;
    case 'measure':
      load?.measure(message.ms, (measured) => say({ kind: 'measured', id: message.id, measured }));
      return;
    case 'stop':
      if (load === undefined) process.exit(0);
      load.stop().then(() => process.exit(0), fail);
  }
}
