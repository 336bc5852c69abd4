import path from 'node:path';
import { printProgress, UsageError } from './output.ts';

/**
 * Builds the window if this command runs from the sources and the build is missing or out of date. A built command
 * uses the window that was built with it, because a new build would delete the scripts that it has yet to load.
 */
export async function buildWindowIfStale(): Promise<void> {
  if (!import.meta.filename.endsWith('.ts')) return;
  const { ensureBuilt } = await import('../desktop/launcher/build.ts');
  await ensureBuilt(path.resolve(import.meta.dirname, '../..'), printProgress).catch((error: Error) => {
    throw new UsageError(error.message, { cause: error });
  });
}
