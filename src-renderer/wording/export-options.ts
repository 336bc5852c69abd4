import type { TextFormat, ImportExportInProgress } from '../../src-main/api/index.ts';
import { formatWholePercent } from '../../src-main/api/index.ts';

/** The ways to export a run. `other` means one of the formats in `EXPORT_FORMAT_DESCRIPTIONS`. */
export type RunExportMethod = 'replay' | 'qlab' | 'report' | 'link' | 'other';

/** The choices of the Share dialog, each with when to use it and what the recipient needs. */
export const SHARE_CHOICES: Readonly<Record<RunExportMethod, { title: string; when: string }>> = {
  replay: {
    title: 'Replay page',
    when: 'For anyone with a browser: one HTML file that replays the run offline.',
  },
  report: {
    title: 'Report',
    when: 'For an issue or a post-mortem: what happened, why, and the evidence.',
  },
  qlab: {
    title: 'Trace file',
    when: 'For someone who has Quorum Lab: the whole run as a .qlab file.',
  },
  other: { title: 'Another format', when: 'For other tools, spreadsheets and notebooks.' },
  link: {
    title: 'Link',
    when: 'For someone who has the trace file: a link to your place in the run.',
  },
};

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
