/** Generates the manual's table of limits from the constants that enforce them. */
import {
  DOCUMENT_CHARS_MAX,
  MAX_EXERCISE_FILE_CHARS,
  UPLOAD_BYTES_MAX,
  UPLOAD_FILES_MAX,
} from '../../../src-main/api/limits.ts';
import { WRITTEN_BYTES_MAX } from '../../../src-main/exchange/history/history-import.ts';
import { PLAN_LIMITS } from '../../../src-main/experiments/model/plan-request.ts';
import { EXPERIMENT_FILE_CHARS_MAX } from '../../../src-main/experiments/model/results.ts';
import { BUCKETS_MAX, SOURCES_MAX } from '../../../src-main/experiments/plan/scrape.ts';
import { PIPE_LIMIT } from '../../../src-main/cli/traces/piped-inputs.ts';
import { EXPANSION_MAX, EXTRACTED_BYTES_MAX, SMALL_BYTES } from '../../../src-main/formats/files/archives.ts';
import { REPLAY_PAGE_BYTES_MAX } from '../../../src-main/report/replay-page.ts';
import {
  GIVEN_ENTRIES_MAX,
  GIVEN_LOGS_MAX,
  GIVEN_TERM_MAX,
} from '../../../src-main/scenarios/given-logs/given-logs.ts';
import { ACCEPTOR_STEPS_MAX, ACCEPTORS_MAX } from '../../../src-main/explain/exam-questions/acceptors.ts';
import { JSON_CHARS_MAX, YAML_CHARS_MAX } from '../../../src-main/scenarios/text-file.ts';
import { MESSAGES_MAX } from '../../../src-main/server-logs/warnings/warning-tally.ts';
import {
  BURST_MS,
  LINES_PER_SECOND,
  MB_PER_SECOND,
  PROCESSES_MAX,
  THREADS_MAX,
} from '../../../src-main/systems/program/flood-guard.ts';
import {
  ERROR_BYTES_MAX,
  OUTPUT_LIMITS,
  UNREAD_BYTES_MAX,
} from '../../../src-main/systems/program/program-member.ts';
import { formatShortSize } from '../../../src-main/text/amounts.ts';
import { BOOKMARKS_MAX } from '../../../src-main/trace/model/note-text.ts';
import { IMPORT_LIMITS } from '../../../src-main/trace-tasks/exchange-process.ts';
import {
  FOREIGN_HEAP_MIB_MAX,
  QUERY_LIMITS,
  getTraceOpenLimits,
} from '../../../src-main/trace-tasks/reader-process.ts';
import { SQL_LIMITS } from '../../../src-main/trace/model/queries/sql.ts';
import { VALUE_BYTES_MAX } from '../../../src-main/trace/reader/value-size.ts';
import { formatNumber, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

type Limits = readonly (readonly [what: string, limit: string])[];

/** Formats a size in the largest binary unit that divides it. */
function formatBinarySize(bytes: number): string {
  const power = [3, 2, 1].find((one) => bytes % 1024 ** one === 0) ?? 0;
  return `${formatNumber(bytes / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB'][power]}`;
}

function formatSeconds(ms: number): string {
  return `${formatNumber(ms / 1000)} s`;
}

const FILES: Limits = [
  [
    'A compressed trace or an archive',
    `${formatBinarySize(EXTRACTED_BYTES_MAX)} when unpacked; above ${formatBinarySize(SMALL_BYTES)}, at most ${EXPANSION_MAX} times the packed size`,
  ],
  ['A pipe', `the limit of the file that it replaces, and at most ${formatBinarySize(PIPE_LIMIT.bytesMax)}`],
  [
    'An upload from a browser',
    `${UPLOAD_FILES_MAX} files, and ${formatBinarySize(UPLOAD_BYTES_MAX)} in total`,
  ],
  ['A replay page', `${formatShortSize(REPLAY_PAGE_BYTES_MAX)}; for a larger run, export a time range`],
  ['Notes in a trace', `${BOOKMARKS_MAX.toLocaleString('en')}; a merge that would exceed this adds none`],
  ['A YAML file', formatBinarySize(YAML_CHARS_MAX)],
  ['A file in the editor', formatBinarySize(DOCUMENT_CHARS_MAX)],
  [
    'An experiment file in the window',
    `${formatBinarySize(EXPERIMENT_FILE_CHARS_MAX)}; the file must contain its scenario`,
  ],
  ['A tour, or a pack or results file in the window', formatBinarySize(MAX_EXERCISE_FILE_CHARS)],
  ['A schedule, or a student’s results on the command line', formatBinarySize(JSON_CHARS_MAX)],
  [
    'A Prometheus scrape',
    `${formatBinarySize(PLAN_LIMITS.scrapeChars)}, with up to ${SOURCES_MAX} fsync histograms of ${BUCKETS_MAX} buckets`,
  ],
  ['Given logs', `${GIVEN_LOGS_MAX} logs of ${GIVEN_ENTRIES_MAX} entries, up to term ${GIVEN_TERM_MAX}`],
  ['Given acceptors', `${ACCEPTORS_MAX} acceptors with ${ACCEPTOR_STEPS_MAX} steps each`],
];

const IMPORTS: Limits = [
  ['Memory', formatBinarySize(IMPORT_LIMITS.rssBytesMax)],
  ['CPU time without progress', formatSeconds(IMPORT_LIMITS.cpuMsMax)],
  [
    'One value in a Jepsen history',
    `${formatBinarySize(WRITTEN_BYTES_MAX)}; a larger value is truncated, which makes the verdict _unknown_`,
  ],
  ['Groups of warnings in server logs', `${MESSAGES_MAX}; the trace keeps the most severe and most frequent`],
];

const READER: Limits = [
  ['One value', formatBinarySize(VALUE_BYTES_MAX)],
  [
    'Memory',
    `${formatBinarySize(QUERY_LIMITS.rssBytesMax)} on Linux; elsewhere ${FOREIGN_HEAP_MIB_MAX} MiB for JavaScript, and no limit for SQLite`,
  ],
  [
    'Time to open it',
    `${formatSeconds(getTraceOpenLimits(0).cpuMsMax)} to ${formatSeconds(getTraceOpenLimits(Infinity).cpuMsMax)} of CPU time, depending on its size; outside Linux, a longer elapsed time`,
  ],
  [
    'Time for each request of a view',
    `${formatSeconds(QUERY_LIMITS.cpuMsMax)} of CPU time on Linux; elsewhere ${formatSeconds(QUERY_LIMITS.wallMsMax)} of elapsed time`,
  ],
];

const SQL: Limits = [
  ['Time', `${formatSeconds(SQL_LIMITS.msMax)}, or the value of \`--timeout\``],
  [
    'Rows',
    `${formatNumber(SQL_LIMITS.rowsMax)}, or the value of \`--limit\`; further rows are left out with a message. CSV has all rows unless you give \`--limit\``,
  ],
  ['Memory, including sorting and grouping', `${SQL_LIMITS.memoryMibMax} MiB`],
  [
    'Size of the result',
    `${SQL_LIMITS.resultMibMax} MiB in total, and ${SQL_LIMITS.valueMibMax} MiB per value`,
  ],
  ['Length of the query', `${formatNumber(SQL_LIMITS.charsMax)} characters`],
];

const PROGRAM: Limits = [
  ...Object.entries(LINES_PER_SECOND).map(([stream, lines]): Limits[number] => [
    `Lines on ${stream}`,
    `${formatNumber(lines)} per second, after a burst of ${formatNumber((lines * BURST_MS) / 1000)}`,
  ]),
  [
    'Bytes on each of the two',
    `${MB_PER_SECOND} MB per second, after a burst of ${(MB_PER_SECOND * BURST_MS) / 1000} MB`,
  ],
  ['One line of output', formatShortSize(OUTPUT_LIMITS.lineBytes)],
  ['Unread input', formatShortSize(UNREAD_BYTES_MAX)],
  ['Recorded standard error', `${formatShortSize(ERROR_BYTES_MAX)}; further lines are only counted`],
  ['Processes', `${PROCESSES_MAX}; checked on Linux and macOS`],
  ['Threads', `${formatNumber(THREADS_MAX)}; checked on Linux`],
];

function formatLimits(): string {
  const groups = {
    Files: FILES,
    'An import': IMPORTS,
    'The reader of an external trace': READER,
    'An SQL query': SQL,
    'Each node of your own program': PROGRAM,
  };
  const rows = Object.entries(groups).flatMap(([group, limits]) =>
    limits.map((limit, at) => [at === 0 ? group : '', ...limit]),
  );
  return table(['applies to', 'item', 'limit'], rows);
}

export const limitTables: Readonly<Record<string, TableMaker>> = { limits: formatLimits };
