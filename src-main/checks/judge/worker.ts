/** The entry point of a worker thread that searches for linearizations, one object at a time. */
import { parentPort } from 'node:worker_threads';
import { findModel } from '../model/linearizability/models/index.ts';
import { searchKey } from './search-key.ts';
import type { SearchTask } from './search-messages.ts';

parentPort?.on('message', ({ model: name, initial, operations, limits }: SearchTask) => {
  const model = findModel(name, initial);
  if (model === undefined) throw new Error(`Unknown model: ${name}.`);
  parentPort?.postMessage(searchKey(model, operations, limits));
});
