/** The formats and sections of a report, shared by the window and the CLI. This module does no I/O. */
import { toFileStem } from './exchange-formats.ts';

/** `replay` is a page that contains the window and the trace. */
export const REPORT_FORMATS = ['html', 'markdown', 'replay'] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

/** The optional sections that follow the summary and the incidents. */
export const REPORT_SECTIONS = [
  { name: 'moments', title: 'Notes' },
  { name: 'elections', title: 'Elections' },
  { name: 'figures', title: 'Operations and messages' },
  { name: 'latency', title: 'Latency over time' },
  { name: 'faults', title: 'Faults' },
  { name: 'findings', title: 'Checks' },
  { name: 'settings', title: 'Settings and scenario' },
] as const;
export type ReportSection = (typeof REPORT_SECTIONS)[number]['name'];
export const REPORT_SECTION_NAMES: readonly ReportSection[] = REPORT_SECTIONS.map(({ name }) => name);

const FILE_ENDINGS = {
  html: 'report.html',
  markdown: 'report.md',
  pdf: 'report.pdf',
  replay: 'replay.html',
} as const;

export function buildReportFileName(title: string, format: ReportFormat | 'pdf'): string {
  return `${toFileStem(title)}-${FILE_ENDINGS[format]}`;
}
