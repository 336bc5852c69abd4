/** Formats what an import of server logs found in each file. */
import {
  describeSkippedFiles,
  formatFileTimeRange,
  type ImportSummary,
} from '../../formats/model/import-summary.ts';
import { pluralizePlain } from '../../text/words.ts';
import { escapeToOneLine } from '../output.ts';
import { formatTextTable } from '../table.ts';

export function formatImportSummary(summary: ImportSummary): string {
  const { files, fileCount, skippedCount } = summary;
  const table = formatTextTable([
    ['file', 'lines read', 'understood', 'system', 'version', 'time range'],
    ...files.map((one) => [
      escapeToOneLine(one.file),
      one.linesRead,
      one.linesUnderstood,
      escapeToOneLine(one.system),
      escapeToOneLine(one.version ?? 'unknown'),
      escapeToOneLine(formatFileTimeRange(one)),
    ]),
  ]);
  return [
    table,
    ...(fileCount > files.length ? [`and ${pluralizePlain(fileCount - files.length, 'more file')}`] : []),
    ...(skippedCount > 0 ? [`Skipped ${pluralizePlain(skippedCount, 'file')}:`] : []),
    ...describeSkippedFiles(summary).map((reason) => `  ${escapeToOneLine(reason)}`),
  ].join('\n');
}
