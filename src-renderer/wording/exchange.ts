import type { TextFormat, Transfer } from '../../src-main/api/index.ts';

/** The ways to export a run. `other` means one of the formats below. */
export type Way = 'qlab' | 'report' | 'link' | 'other';

/** The export options, each with what is needed to open the result. The first is the default. */
export const WAYS: readonly { way: Way; title: string; needs: string }[] = [
  {
    way: 'qlab',
    title: 'The run itself, as .qlab',
    needs:
      'All that was recorded, with notes and bookmarks. It needs Quorum Lab: drop the file on its window.',
  },
  {
    way: 'report',
    title: 'A report',
    needs: 'One page with pictures, notes and figures. It needs only a browser.',
  },
  {
    way: 'link',
    title: 'A link',
    needs:
      'It leads to what you see of the run. It needs Quorum Lab with this run in it: send the .qlab first.',
  },
  { way: 'other', title: 'Another format', needs: 'For other tools, spreadsheets and notebooks.' },
];

/** Describes each export format and how to open it, in display order. */
export const FORMAT_WORDS: readonly { format: TextFormat; title: string; purpose: string }[] = [
  {
    format: 'ndjson',
    title: 'Everything, as ndjson',
    purpose: 'One event a line, nothing left out. Any program that reads JSON; Quorum Lab imports it back.',
  },
  {
    format: 'perfetto',
    title: 'Perfetto',
    purpose: 'Roles, messages, elections, faults and counters. Open it at ui.perfetto.dev, in a browser.',
  },
  {
    format: 'shiviz',
    title: 'ShiViz',
    purpose:
      'A log with vector clocks. Open it on the page of ShiViz; its first line is the expression that reads it.',
  },
  {
    format: 'etcd-ndjson',
    title: 'etcd-io/raft trace',
    purpose: 'The shape of state_trace.go. It needs a tool that checks such traces, as etcd-io/raft has one.',
  },
  {
    format: 'jepsen',
    title: 'Jepsen history, EDN',
    purpose: 'What the clients asked and what came of it. It needs Jepsen, or a checker that reads its EDN.',
  },
  {
    format: 'jepsen-log',
    title: 'Jepsen history, log',
    purpose: 'The same as lines of Jepsen’s own log, without times. It needs a checker that reads such logs.',
  },
  {
    format: 'csv',
    title: 'One table, as CSV',
    purpose: 'It needs a spreadsheet or a notebook.',
  },
];

const PHASES: Readonly<Record<Transfer['phase'], string>> = {
  reading: 'reading',
  recording: 'making the trace',
  writing: 'writing',
};

/** Describes the progress of an import or export. Some phases report no percentage. */
export function transferWords({ phase, share }: Transfer): string {
  return share === 0 ? `${PHASES[phase]}…` : `${PHASES[phase]}, ${Math.floor(share * 100)} %`;
}
