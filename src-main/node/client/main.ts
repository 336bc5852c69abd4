/**
 * The entry point of the load process. It is forked with `serialization: 'advanced'` and exchanges `MessageToLoad`
 * and `MessageFromLoad` messages over IPC.
 */
import { connectToParent } from '../child.ts';
import { enableEarlyOptimization, whenBusy } from '../early-optimization.ts';
import type { MessageFromLoad, MessageToLoad } from '../node-messages.ts';
import { LoadProcess } from './load-process.ts';

let load: LoadProcess | undefined;

const { say, fail } = connectToParent<MessageFromLoad>({
  end: () => load?.end(),
  rescue: () => load?.end(),
});

process.on('message', (message: MessageToLoad) => {
  switch (message.kind) {
    case 'start':
      if (load !== undefined) throw new Error('this load process has already been started');
      load = new LoadProcess(message);
      whenBusy(() => load?.begun ?? 0, enableEarlyOptimization);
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
