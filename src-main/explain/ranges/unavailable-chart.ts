/** Describes the chart of the share of ranges that are unavailable. */
import type { GroupOutages, UnavailableStep } from '../../trace/model/group-outages.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import type { TimeChartDescription } from '../charts/chart-description.ts';
import type { DesignTokens } from '../drawing/tokens.ts';
import { formatFaultList } from '../charts/fault-list.ts';

/** Returns the same steps as `computeGroupOutages`, except those at which the count does not change. */
export const UNAVAILABLE_SQL = `WITH first_leader AS (
  SELECT g.id, (SELECT min(key) FROM group_change WHERE group_id = g.id AND leader IS NOT NULL) AS key
  FROM raft_group g
),
delta AS (
  SELECT at_ns, (leader IS NULL) - lag(leader IS NULL, 1, 0) OVER (PARTITION BY group_id ORDER BY c.key) AS change
  FROM group_change c JOIN first_leader f ON f.id = c.group_id AND c.key >= f.key
  UNION ALL
  SELECT 0, count(*) FROM first_leader WHERE key IS NULL
)
SELECT at_ns / 1e9 AS time_s, sum(sum(change)) OVER (ORDER BY at_ns) AS unavailable
FROM delta GROUP BY at_ns HAVING sum(change) <> 0 OR at_ns = 0 ORDER BY at_ns;`;

const DRAWN_STEPS_MAX = 2_000;

export function describeUnavailableChart(
  overview: GroupOverview,
  outages: GroupOutages,
  { colour }: DesignTokens,
): TimeChartDescription {
  const { endNs, groups } = overview;
  const points = thinOut(outages.steps).flatMap(({ atNs, count }, index, steps) =>
    [atNs, steps[index + 1]?.atNs ?? Math.max(atNs, endNs)].map((ns) => ({
      x: ns / 1e9,
      y: (100 * count) / groups.length,
    })),
  );
  const faults = listNodeOutages(overview);
  return {
    kind: 'lines',
    title: 'Ranges in an outage',
    xLabel: 'Time since the start of the run (s)',
    yLabel: 'Ranges in an outage (%)',
    note: faults.length > 0 ? `Grey: a node is down or paused (${formatFaultList(faults)}).` : '',
    series: [{ name: '', label: 'unavailable', colour: colour.fault, points }],
    end: endNs / 1e9,
    faults,
    shaded: faults.map(({ from, to }) => ({ from, to })),
  };
}

/** Keeps the lowest, the highest and the last of every few steps, so that no peak or recovery disappears. */
function thinOut(steps: readonly UnavailableStep[]): readonly UnavailableStep[] {
  const length = Math.ceil(steps.length / DRAWN_STEPS_MAX);
  return Array.from({ length: Math.ceil(steps.length / length) }, (_, index) => {
    const part = steps.slice(index * length, (index + 1) * length);
    const sorted = part.toSorted((a, b) => a.count - b.count);
    return part.filter((step) => [sorted[0], sorted.at(-1), part.at(-1)].includes(step));
  }).flat();
}

/** The trace's own faults are no substitute, because they omit the nodes outside its range. */
function listNodeOutages({ nodes, nodeChanges, endNs }: GroupOverview): TimeChartDescription['faults'] {
  return nodes
    .flatMap((node) =>
      nodeChanges
        .filter((change) => change.node === node)
        .flatMap(({ atNs, status }, index, changes) => {
          const to = (changes[index + 1]?.atNs ?? endNs) / 1e9;
          return status === 'up'
            ? []
            : { title: `${node} ${status}`, from: atNs / 1e9, to, isInstant: false };
        }),
    )
    .sort((a, b) => a.from - b.from);
}
