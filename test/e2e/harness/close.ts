import type { LabWindow } from './launch.ts';

/** Closes a window, even if its page has crashed, and returns the problems that it reported. */
export async function closeAndCollectProblems(window: LabWindow): Promise<string[]> {
  try {
    return await window.problems.all();
  } catch (error) {
    return [`cannot collect problems from the page: ${String(error)}`];
  } finally {
    await window.close();
  }
}
