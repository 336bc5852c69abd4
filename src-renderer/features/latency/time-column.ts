import type { TimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import type { TableColumn } from '../../components/charts/chart-table.ts';

/** Returns a column of seconds since the start of the run. Server logs show them in UTC. */
export function createTimeColumn(name: string, scale: TimeScale): TableColumn {
  return {
    name: `${name} (s)`,
    ...(scale.mode === 'wall' && { heading: `${name} (UTC)` }),
    read: (s) => scale.write(s * 1e9, 3).replace(' s', ''),
  };
}
