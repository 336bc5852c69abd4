import { useLoader, type Loader } from './loader.ts';
import { useRunStore } from './run.ts';

/** In a live run, the time between two costly loads is at least this multiple of their duration. */
export const LIVE_INTERVAL_FACTOR = 10;

/**
 * Loads data whose cost grows with the length of the run. In a live run, the load is repeated at most every
 * `intervalMs`, and uses at most a tenth of the reader's time. New parameters are loaded at once.
 *
 * @param endNs Returns the end of the run, as far as the view shows it.
 */
export function usePacedLoader<Params, Answer>(
  params: () => Params | null,
  load: (params: Params) => Promise<Answer>,
  { endNs, intervalMs }: { endNs: () => number | undefined; intervalMs: number },
): Loader<Answer> {
  const run = useRunStore();
  let tookMs = 0;
  return useLoader(
    params,
    async (wanted) => {
      const startedMs = performance.now();
      const answer = await load(wanted);
      tookMs = performance.now() - startedMs;
      return answer;
    },
    {
      again: () => `${endNs()} ${run.live}`,
      minIntervalMs: (isRepeat) =>
        run.live && isRepeat ? Math.max(intervalMs, LIVE_INTERVAL_FACTOR * tookMs) : 0,
    },
  );
}
