/** Words the folded parts that follow the incidents. */
import {
  describeSkippedFiles,
  formatFileTimeRange,
  type ImportSummary,
} from '../../formats/model/import-summary.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { countOutcomes } from '../../trace/model/coverage/rule-outcome.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { formatCount, pluralize } from '../wording/format.ts';

/** Returns the heading of the checks of a run in which they found no violation. */
export function formatPassedChecksHeading(
  { rules }: { readonly rules: Parameters<typeof countOutcomes>[0] },
  { coverage, groups }: TraceInfo,
): string {
  const { holds, unknown } = countOutcomes(rules);
  if (holds === 0) return 'No rule could be checked';
  const passed = `No violations in ${pluralize(holds, 'rule')}${groups ? ` for range ${groups.selected}` : ''}`;
  if (hasServerClocks(coverage)) return `${passed}, as far as the logs can show`;
  return unknown === 0
    ? passed
    : `${passed}; ${pluralize(unknown, 'other rule is', 'other rules are')} unknown`;
}

/** Returns one sentence for each file that an import read or skipped. */
export function describeImportedFiles(imported: ImportSummary): string[] {
  const { files, fileCount } = imported;
  return [
    ...files.map(
      (one) =>
        `${one.file}: ${one.system}${one.version === null ? '' : ` ${one.version}`}, ${formatFileTimeRange(one)}. ${pluralize(one.linesRead, 'line')} read, of which the summary can use ${formatCount(one.linesUnderstood)}.`,
    ),
    ...(fileCount > files.length
      ? [`${pluralize(fileCount - files.length, 'more file was', 'more files were')} read.`]
      : []),
    ...describeSkippedFiles(imported),
  ];
}
