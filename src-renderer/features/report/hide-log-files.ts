import { getImportFormat, readImportSummary } from '../../../src-main/api/index.ts';
import type { ReportData } from './report-data.ts';

/**
 * Removes the names of imported log files from the data of a redacted report. They appear in the title, in the
 * description of the import, and in the bookmarks that the import created.
 */
export function hideLogFiles(data: ReportData): ReportData {
  const { info } = data;
  const summary = readImportSummary(info.options);
  if (summary === undefined) return data;
  // Replace the longest names first, because one name may contain another.
  const files = [...summary.files, ...summary.skipped]
    .map(({ file }) => file)
    .sort((a, b) => b.length - a.length);
  const hide = (text: string): string => files.reduce((rest, file) => rest.replaceAll(file, '[file]'), text);
  return {
    ...data,
    info: { ...info, title: 'Server logs', options: { imported: { format: getImportFormat(info.options) } } },
    moments: data.moments.map(({ bookmark, ...moment }) => ({
      ...moment,
      bookmark: { ...bookmark, title: hide(bookmark.title), note: hide(bookmark.note) },
    })),
  };
}
