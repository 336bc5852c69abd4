/** Lets a command read a trace that the user named, whether or not it is compressed. */
import path from 'node:path';
import { ChildProcessReaper } from '../processes/reaper.ts';
import { createScratchFolder } from '../runtime/scratch.ts';
import { isCompressedTrace } from '../trace/reader/compressed-header.ts';

/**
 * Calls `work` with the absolute path of an ordinary trace file. For a compressed trace, that is a temporary
 * file, which is removed afterwards; errors from `work` then name the user's file instead.
 */
export async function withTraceFile<T>(given: string, work: (traceFile: string) => Promise<T>): Promise<T> {
  const file = path.resolve(given);
  if (!isCompressedTrace(file)) return work(file);
  const { unpackTraceFile } = await import('../trace-tasks/exchange-process.ts');
  const scratch = createScratchFolder('unpacked');
  const out = path.join(scratch.folder, 'run.qlab');
  const reaper = new ChildProcessReaper();
  try {
    await unpackTraceFile({ file, name: file, out }, reaper).finally(() => reaper.close());
    return await work(out);
  } catch (error) {
    if (error instanceof Error) error.message = error.message.replaceAll(out, () => file);
    throw error;
  } finally {
    scratch.remove();
  }
}
