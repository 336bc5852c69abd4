import {
  CHANGED_RULES_COLUMN,
  formatPointRules,
  formatSystems,
  UNANSWERED_READ_SHARE,
  UNANSWERED_SHARE,
  type ExperimentResults,
} from '../../../src-main/api/index.ts';
import type { ChartTable, TableCell } from '../../components/charts/chart-table.ts';
import type { useBridge } from '../../stores/bridge.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';

/** The maximum number of metrics to fetch from the backend in one request. */
const MEASURES_MAX = 8;

/**
 * Builds an export table with one row per trial and all of its measures. Throws a user-facing error if the
 * backend could not return all trials because there are too many.
 */
export async function buildTrialsTable(
  bridge: ReturnType<typeof useBridge>,
  outcome: ExperimentResults | null,
): Promise<ChartTable> {
  const parameters = Object.keys(outcome?.points[0]?.labels ?? {});
  const shares = (outcome?.measures ?? []).flatMap(({ latency }) =>
    latency ? (latency.of === 'read' ? UNANSWERED_READ_SHARE : UNANSWERED_SHARE) : [],
  );
  const measures = [
    ...(outcome?.measures ?? []),
    ...[...new Set(shares)].map((id) => ({ id, unit: 'count' })),
  ];
  const hasSystems = outcome?.systems !== undefined;
  const hasRules = outcome?.points.some(({ changedRules }) => changedRules);
  const rows = new Map<string, { cells: TableCell[] }>();
  for (let from = 0; from < measures.length; from += MEASURES_MAX) {
    const asked = measures.slice(from, from + MEASURES_MAX).map(({ id }) => id);
    const { points } = await bridge.call('experimentTrials', {
      resultsId: outcome?.id ?? '',
      measures: asked,
    });
    for (const { point, trials, values, open, total } of points) {
      if (total > trials.length)
        throw new Error(
          `Only the first ${formatCount(trials.length)} of ${formatCount(total)} trials can be exported here. Use the SQL option in the same menu to query all of them.`,
        );
      const {
        labels = {},
        system,
        changedRules = [],
      } = outcome?.points.find((one) => one.point === point) ?? {};
      const bounds = asked.map((measure) => new Set(open[measure]));
      for (const [at, trial] of trials.entries()) {
        const key = `${point} ${trial}`;
        const row = rows.get(key) ?? {
          cells: [
            ...parameters.map((name) => String(labels[name] ?? '')),
            ...(hasSystems ? [formatSystems([system])] : []),
            ...(hasRules ? [formatPointRules({ changedRules })] : []),
            trial,
            bounds[0]?.has(at) ? 'yes' : 'no',
          ],
        };
        for (const [column, measure] of asked.entries()) {
          const value = values[measure]?.[at] ?? null;
          row.cells.push(value !== null && bounds[column]?.has(at) ? { atLeast: value } : value);
        }
        rows.set(key, row);
      }
    }
  }
  const names = measures.map(({ id, unit }) => (unit === 'count' ? id : `${id} ${unit}`));
  return {
    columns: [
      ...parameters,
      ...(hasSystems ? ['ran on'] : []),
      ...(hasRules ? [CHANGED_RULES_COLUMN] : []),
      'trial',
      'given up',
      ...names,
    ].map((name) => ({ name })),
    rows: [...rows.values()],
  };
}
