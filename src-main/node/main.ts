/**
 * The entry point of a node process. It is forked with `serialization: 'advanced'` and exchanges `MessageToNode` and
 * `MessageFromNode` messages over IPC.
 */
import { PROTOCOL_LOADERS } from '../consensus/load-protocol.ts';
import { connectToParent } from './child.ts';
import { enableEarlyJitOptimization, runOnceOnHighOperationRate } from './early-optimization.ts';
import { NodeProcess } from './node-process.ts';
import type { MessageFromNode, MessageToNode } from './node-messages.ts';

let node: NodeProcess | undefined;
/**
 * Resolves when the last message has been handled. Messages are handled in sequence, because the first is
 * asynchronous and others can arrive in the meantime.
 */
let handled = Promise.resolve();

const { say, fail, block } = connectToParent<MessageFromNode>({
  end: (reason) => node?.stop(reason),
  rescue: () => node?.rescue(),
});

process.on('message', (message: MessageToNode) => {
  handled = handled.then(() => handleMessage(message));
});

async function handleMessage(message: MessageToNode): Promise<void> {
  switch (message.kind) {
    case 'start': {
      if (node !== undefined) throw new Error('this node process has already been started');
      const running = await PROTOCOL_LOADERS[message.protocol]();
      node = new NodeProcess(message, running);
      runOnceOnHighOperationRate(() => node?.applied ?? 0, enableEarlyJitOptimization);
      node.run().then((hash) => say({ kind: 'ready', ...(hash === undefined ? {} : { hash }) }), fail);
      return;
    }
    case 'operator':
      node?.operator(message.command, message.cause);
      return;
    case 'faults':
      node?.setFaults(message.faults);
      say({ kind: 'faults-set', version: message.version });
      return;
    case 'release': {
      const { request, which, how, cause } = message;
      say({ kind: 'released', request, messages: node?.release(which, how, cause) ?? 0 });
      return;
    }
    case 'oldest-held':
      say({ kind: 'oldest-held', request: message.request, sinceNs: node?.heldSinceNs ?? null });
      return;
    case 'members':
      node?.readdress(message.members);
      return;
    case 'pause':
      say({ kind: 'paused', request: message.request });
      block();
      return;
    case 'stop':
      node?.stop('stopped by the lab');
      process.exit(0);
  }
}
