import type { ScenarioStep } from './step.ts';

type Path = readonly (string | number)[];

/** Returns the path of each step in its scenario file, including the steps inside blocks. */
export function findStepPaths(
  steps: readonly ScenarioStep[],
  list: Path = ['steps'],
): Map<ScenarioStep, Path> {
  return new Map(
    steps.flatMap((step, at) => [
      [step, [...list, at]] as const,
      ...findStepPaths(step.repeat?.steps ?? [], [...list, at, 'repeat', 'steps']),
      ...(step.parallel ?? []).flatMap((block, branch) => [
        ...findStepPaths(block, [...list, at, 'parallel', branch]),
      ]),
    ]),
  );
}
