/**
 * The entry point of the load generator process. It is forked with `serialization: 'advanced'` and exchanges
 * `MessageToLoadGenerator` and `MessageFromLoadGenerator` messages over IPC.
 */
import { connectToParent } from '../child.ts';
import { enableEarlyJitOptimization, runOnceOnHighOperationRate } from '../early-optimization.ts';
import type { MessageFromLoadGenerator, MessageToLoadGenerator } from '../node-messages.ts';
import { LoadGeneratorProcess } from './load-process.ts';

let load: LoadGeneratorProcess | undefined;

const { say, fail } = connectToParent<MessageFromLoadGenerator>({
  end: () => load?.end(),
  rescue: () => load?.end(),
});

process.on('message', (message: MessageToLoadGenerator) => {
  switch (message.kind) {
    case 'start':
      if (load !== undefined) throw new Error('this load process has already been started');
      load = new LoadGeneratorProcess(message);
      runOnceOnHighOperationRate(() => load?.begun ?? 0, enableEarlyJitOptimization);
      load.run().then(() => say({ kind: 'ready' }), fail);
      return;
    case 'workload':
      load?.workload(message);
      return;
    case 'call':
      load?.call(message.call, message.node, message.cause, (result) =>
        say({ kind: 'result', id: message.id, result }),
      );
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
});
