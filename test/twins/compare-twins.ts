/** Compares twins on one generated run. */
import { withGeneratedRun, type RunId } from './generate-run.ts';
import { Comparisons, type Twin } from './twin.ts';

interface RunComparison {
  /** The run's protocol, planted bug, size and violations, in one line. */
  readonly description: string;
  /** The number of comparisons that each twin made, and its time in milliseconds. */
  readonly twins: readonly { name: string; comparisons: number; ms: number }[];
  /** Each difference starts with the name of its twin. */
  readonly differences: readonly string[];
  readonly folder: string;
}

/** @param keepsDifferent If true, the folder of a run with differences is not deleted. */
export function compareTwins(
  id: RunId,
  twins: readonly Twin[],
  keepsDifferent = false,
): Promise<RunComparison> {
  return withGeneratedRun(
    id,
    async (run) => {
      const compared = [];
      const differences: string[] = [];
      const ofKind = twins.filter(({ isForGroups = false }) => isForGroups === (id.kind === 'groups'));
      for (const twin of ofKind.filter((one) => one.appliesTo?.(run) ?? true)) {
        const comparisons = new Comparisons();
        const startedMs = performance.now();
        try {
          await twin.compare(run, comparisons);
        } catch (error) {
          comparisons.differences.push(
            error instanceof Error ? (error.stack ?? error.message) : String(error),
          );
        }
        compared.push({ name: twin.name, comparisons: comparisons.count, ms: performance.now() - startedMs });
        differences.push(...comparisons.differences.map((text) => `${twin.name}: ${text}`));
      }
      const { info, plan, result, files } = run;
      const violations = result?.rules.reduce((sum, rule) => sum + rule.violations, 0) ?? 0;
      const description = [
        `${info.protocol}${plan?.bug === undefined ? '' : ` with ${plan.bug}`}`,
        `${info.events} events`,
        ...(result?.operations.lost ? [`${result.operations.lost} lost writes`] : []),
        `${violations} violations`,
        ...(result?.failure ? [`stopped early (${result.failure})`] : []),
      ].join(', ');
      return { description, twins: compared, differences, folder: files.path };
    },
    ({ differences }) => keepsDifferent && differences.length > 0,
  );
}
