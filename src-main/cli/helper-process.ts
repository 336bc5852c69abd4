/** Runs an import, an export or a report in its own process, with progress and Ctrl+C. */
import type { ImportExportTask } from '../trace-tasks/exchange-process.ts';
import { ChildProcessReaper } from '../processes/reaper.ts';
import type { ImportExportProgress } from '../exchange/exchange-messages.ts';
import { ExchangeError } from '../formats/files/exchange-error.ts';
import { onInterrupt } from './interruptible.ts';
import { UsageError, clearStatus, showStatus } from './output.ts';
import { formatWholePercent } from '../text/amounts.ts';

export async function runHelperProcess<T>(
  begin: (reaper: ChildProcessReaper) => ImportExportTask<T>,
): Promise<T> {
  const reaper = new ChildProcessReaper();
  let begun: ImportExportTask<T> | undefined;
  const stopListening = onInterrupt(() => begun?.cancel());
  try {
    begun = begin(reaper);
    return await begun.outcome;
  } catch (error) {
    throw error instanceof ExchangeError ? new UsageError(error.message, { cause: error }) : error;
  } finally {
    clearStatus();
    stopListening();
    reaper.close();
  }
}

export function showTaskProgress({ phase, done, total }: ImportExportProgress): void {
  showStatus(`${phase} ${formatWholePercent(total === 0 ? 0 : done / total)}`);
}

/** With `--out -`, the helper process writes to standard output itself, and would write into the status line. */
export function showProgressUnlessPrinting(out: string | null): typeof showTaskProgress {
  return out === '-' ? () => undefined : showTaskProgress;
}
