/** Checks the teacher's own exercises before they go into a pack. */
import type { useBridge } from '../../stores/bridge.ts';

/** The texts of the exercises that have passed their check in this window. */
export const passedTexts = new Set<string>();

/** Runs `exercise check` on an own exercise. Returns its first problem, or null if it passes or is aborted. */
export async function findExerciseProblem(
  bridge: ReturnType<typeof useBridge>,
  name: string,
  signal: AbortSignal,
): Promise<string | null> {
  const { text } = await bridge.call('readDocument', { kind: 'exercise', name, isBuiltIn: false });
  if (signal.aborted || passedTexts.has(text)) return null;
  let unsubscribe: (() => void) | undefined;
  return new Promise<string | null>((resolve) => {
    signal.addEventListener('abort', () => resolve(null));
    unsubscribe = bridge.subscribe(
      'checkExercise',
      { text },
      (check) => {
        if ('passed' in check) passedTexts.add(text);
        resolve('problems' in check ? (check.problems[0] ?? null) : null);
      },
      (failure) => resolve(`The check could not finish. ${failure}`),
    );
  }).finally(() => unsubscribe?.());
}
