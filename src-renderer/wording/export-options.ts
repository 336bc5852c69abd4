import type { TextFormat, ImportExportInProgress } from '../../src-main/api/index.ts';
import { formatWholePercent } from '../../src-main/api/index.ts';

/** The ways to export a run. `other` means one of the formats in `EXPORT_FORMAT_DESCRIPTIONS`. */
export type RunExportMethod = 'replay' | 'qlab' | 'compressed' | 'report' | 'link' | 'other';

/**
 * The ways to export a run, each with the software that is needed to open the exported run. The first is the
 * default.
 */
export const EXPORT_METHODS: readonly { way: RunExportMethod; title: string; needs: string }[] = [
  {
    way: 'replay',
    title: 'A replay page (.html)',
    needs:
      'This window and the run in one read-only file, with the summary first. Opens offline in any browser.',
  },
  {
    way: 'qlab',
    title: 'The full run (.qlab)',
    needs:
      'Everything that was recorded, with notes and bookmarks. To open it, drop the file on a Quorum Lab window.',
  },
  {
    way: 'compressed',
    title: 'Compressed trace (.qlab.gz)',
    needs: 'The full run in a much smaller file. Quorum Lab opens it directly.',
  },
  {
    way: 'report',
    title: 'A report',
    needs: 'What happened and the evidence, as a page or as Markdown for an issue or a post-mortem.',
  },
  {
    way: 'link',
    title: 'A link',
    needs:
      'Opens the current view of this run. The recipient needs Quorum Lab and this run, so send the .qlab file first.',
  },
  { way: 'other', title: 'Another format', needs: 'For other tools, spreadsheets and notebooks.' },
];

/** Describes each export format and how to open it, in display order. */
export const EXPORT_FORMAT_DESCRIPTIONS: readonly { format: TextFormat; title: string; purpose: string }[] = [
  {
    format: 'ndjson',
    title: 'All events (ndjson)',
    purpose:
      'One event per line, with nothing omitted. Any JSON tool can read it, and Quorum Lab can import it again.',
  },
  {
    format: 'perfetto',
    title: 'Perfetto',
    purpose: 'Roles, messages, elections, faults and counters. Open it in a browser at ui.perfetto.dev.',
  },
  {
    format: 'shiviz',
    title: 'ShiViz',
    purpose:
      'A log with vector clocks, for the ShiViz website. Its first line is the regular expression that parses it.',
  },
  {
    format: 'etcd-ndjson',
    title: 'etcd-io/raft trace',
    purpose: 'The format of state_trace.go, for trace validators such as the one in etcd-io/raft.',
  },
  {
    format: 'jepsen',
    title: 'Jepsen history (EDN)',
    purpose: 'Client operations and their results, for Jepsen or any checker that reads its EDN format.',
  },
  {
    format: 'jepsen-log',
    title: 'Jepsen history (log)',
    purpose: 'The same history as Jepsen log lines, without timestamps, for checkers that read such logs.',
  },
  {
    format: 'csv',
    title: 'One table (CSV)',
    purpose: 'For spreadsheets and notebooks.',
  },
];

const PHASES: Readonly<Record<ImportExportInProgress['phase'], string>> = {
  extracting: 'extracting',
  reading: 'reading',
  recording: 'building the trace',
  checking: 'checking the run',
  writing: 'writing',
};

/** Describes the progress of an import or export. Some phases report no percentage. */
export function describeImportExportProgress({ phase, share }: ImportExportInProgress): string {
  return share === 0 ? `${PHASES[phase]}…` : `${PHASES[phase]}, ${formatWholePercent(share)}`;
}
