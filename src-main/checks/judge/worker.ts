/** The entry point of a worker thread that searches for linearizations, one object at a time. */
import { parentPort } from 'node:worker_threads';
import { findModel } from '../model/linearizability/models/index.ts';
import { findLinearization } from '../model/linearizability/search.ts';
import type { SearchTask } from './search-messages.ts';

parentPort?.on('message', ({ model: name, initial, operations, untilMs, cacheBytesMax }: SearchTask) => {
  const model = findModel(name, initial);
  if (model === undefined) throw new Error(`Unknown model: ${name}.`);
  const result = findLinearization(model, operations, {
    isOver: () => Date.now() > untilMs,
    cacheBytesMax,
  });
  parentPort?.postMessage(result);
});
