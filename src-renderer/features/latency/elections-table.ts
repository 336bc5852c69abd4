import {
  formatMeasurement,
  formatWithCertainty,
  getLeaderlessTimeMs,
  getMeasureCertainty,
  measureCampaign,
} from '../../../src-main/api/index.ts';
import type {
  Coverage,
  ElectionRow,
  ProtocolVocabulary,
  RunMetricName,
} from '../../../src-main/api/index.ts';
import type { TimeScale } from '../../../src-main/explain/drawing/ruler.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';
import type { ChartTable } from '../../components/charts/chart-table.ts';
import { createTimeColumn } from './time-column.ts';

/** Lists every election. The names of the columns are those of the CSV export, so they are stable. */
export function buildElectionsTable(
  elections: readonly ElectionRow[],
  { words, coverage }: { readonly words: ProtocolVocabulary; readonly coverage: Coverage },
  scale: TimeScale,
  show: (election: ElectionRow) => void,
): ChartTable {
  /**
   * Returns the content of a table cell. An exact value stays a number. A value that is unknown, or known only
   * as a bound, becomes text, both in the table and in its CSV export.
   */
  function cell(
    measure: RunMetricName,
    value: number | null,
    format = formatMeasurement,
  ): string | number | null {
    const certainty = getMeasureCertainty(measure, coverage, value);
    return certainty === 'exact' ? value : formatWithCertainty(format(value ?? 0), certainty);
  }
  function campaignCell(row: ElectionRow): string | number | null {
    const { ms, certainty } = measureCampaign(row, coverage);
    return certainty === 'exact' ? ms : cell('campaign', ms);
  }
  return {
    columns: [
      { name: 'leader' },
      { name: words.term, read: words.number },
      createTimeColumn('time', scale),
      { name: 'leaderless (ms)', heading: 'total (ms)' },
      { name: 'detection (ms)' },
      { name: 'campaign (ms)' },
      { name: `${words.firstCommit} (ms)` },
      { name: 'client downtime (ms)', heading: 'longest wait (ms)' },
      { name: words.splitVotesExported, heading: words.splitVotes, read: formatCount },
      ...['previous leader', words.candidates, `${words.votes} from`].map((name) => ({ name })),
    ],
    rows: elections.map((row) => ({
      cells: [
        row.leader,
        row.term,
        row.electedNs / 1e9,
        cell('leaderless', getLeaderlessTimeMs(row)),
        cell('detection', row.detectionMs),
        campaignCell(row),
        cell('firstCommit', row.firstCommitMs),
        row.isDowntimeOpen ? `≥ ${Math.floor(row.downtimeMs ?? 0)}` : cell('downtime', row.downtimeMs),
        cell('splitVotes', row.splitVotes, formatCount),
        row.previousLeader,
        row.candidates.join(' '),
        row.voters.join(' '),
      ],
      go: () => show(row),
    })),
  };
}
