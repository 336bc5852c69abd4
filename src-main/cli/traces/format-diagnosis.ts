/** Lays out a diagnosis on one screen of a terminal. Names and errors come from logs, and are untrusted. */
import { dropTimeZone, formatCause, listCauses } from '../../explain/summary-layout/cause-list.ts';
import {
  findIncident,
  findShownCause,
  formatCell,
  getColumnHeadings,
} from '../../explain/summary-layout/effect-table.ts';
import { formatOtherFaults } from '../../explain/story/other-faults.ts';
import { describeOtherRangeProblems } from '../../explain/ranges/describe-ranges.ts';
import {
  layoutWarningTable,
  OTHER_WARNINGS_TITLE,
  toWarningRow,
  type WarningRow,
} from '../../explain/summary-layout/warning-table.ts';
import type { Incident, IncidentSummary } from '../../formats/model/incidents.ts';
import type { Effect, UserNote } from '../../formats/model/story.ts';
import { formatInteger } from '../../text/amounts.ts';
import { pluralize, shortenMiddle } from '../../text/words.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { escapeToOneLine } from '../output.ts';
import { wrapIndentedLine, wrapLines } from '../wrap-lines.ts';
import { toDisplayNames } from '../../trace/model/display-names.ts';
import { measureColumns, padToColumns } from '../../text/measure-columns.ts';
import { COLUMN_GAP, joinCells } from '../table.ts';
import { COLUMNS } from '../format-answer.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';

/** The height of a terminal, less a line for the hint. */
const LINES = 39;
const TABLE_LINES_MAX = 15;
/** No real headline or outcome is this long. */
const OPENING_LINES_MAX = 8;
const PARAGRAPH_LINES_MAX = 3;
const ADVICE_LINES_MAX = 5;
const NOTE_LINES_MAX = 4;
const CELL_LINES_MAX = 6;
const WHY_COLUMNS_MAX = 32;
const MEMBERS_COLUMNS_MAX = 24;
/** The narrowest column in which sentences are still easy to read. */
const TEXT_COLUMNS_MIN = 20;
/** The numbers of messages under "Other errors and warnings". Fewer are listed if every cause is known. */
const [WARNINGS_MIN, WARNINGS_BESIDE_CAUSES, WARNINGS_MAX] = [3, 6, 12];
const MESSAGE_LENGTH_MAX = 300;
const USER_NOTES_MAX = 20;

/** @param notes Closing sentences, such as those about the parts of the input that were not used. */
export function formatDiagnosis(
  diagnosis: IncidentSummary,
  info: TraceInfo,
  notes: readonly string[],
): string {
  const summary = toDisplayNames(diagnosis, new Map(Object.entries(diagnosis.displayNames ?? {})));
  const { headline, outcome, facts, caveats, effects, otherFaults, checks } = summary;
  const violations = checks?.violations ?? 0;
  const closing = [
    ...(otherFaults.length > 0 ? [formatOtherFaults(otherFaults, { isNumbered: true })] : []),
    ...(violations > 0 ? [`The checks found ${pluralize(violations, 'violation')}.`] : []),
    ...describeOtherRangeProblems(info.groups),
    ...notes,
  ].flatMap((note) => wrapLines(note, COLUMNS, NOTE_LINES_MAX));
  const blocks = [
    [headline, outcome, facts.join(' '), caveats.join(' ')]
      .filter(Boolean)
      .flatMap((text) => wrapLines(text, COLUMNS, OPENING_LINES_MAX))
      .concat(listChangedRuleNotes(summary).flatMap((text) => wrapLines(text, COLUMNS))),
  ];
  const { isProminent } = layoutWarningTable(summary, info);
  const least = isProminent ? WARNINGS_MIN : 1;
  if (effects.length > 0) {
    const { lines, shown } = formatTable(summary, info);
    blocks.push(lines);
    // Incidents with the same cause have much the same evidence.
    const explained = new Set<string>();
    for (const incident of shown.flatMap((effect) => findIncident(effect, summary) ?? [])) {
      const { title } = incident.why;
      const details = formatDetails(incident);
      const used = countLines([
        ...blocks,
        details,
        formatWarnings(summary, info, explained.size > 0 ? WARNINGS_MIN : least),
        closing,
      ]);
      if (explained.has(title) || used > LINES || details.length === 0) continue;
      explained.add(title);
      blocks.push(details);
    }
  }
  blocks.push(...fitWarnings(summary, info, LINES - countLines([...blocks, closing]) - 1));
  // The users' own words are not cut to fit the screen.
  blocks.splice(effects.length > 0 ? 2 : 1, 0, formatUserNotes(summary.userNotes ?? []));
  return [...blocks, closing]
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** Says where to find what the diagnosis leaves out. */
export function listDiagnosisHints(
  { effects, otherWarnings, checks }: IncidentSummary,
  info: TraceInfo,
): string[] {
  return [
    (checks?.violations ?? 0) > 0 && '"check" lists the violations.',
    effects.length > 0
      ? `--json has every cause with its ${hasServerClocks(info.coverage) ? 'log lines' : 'events'}.`
      : otherWarnings.length > 0 && '--json has every message with sample lines.',
  ].filter((hint) => hint !== false);
}

function formatUserNotes(notes: readonly UserNote[]): string[] {
  const more = notes.length - USER_NOTES_MAX;
  return [
    ...notes.slice(0, USER_NOTES_MAX).flatMap(({ time, text }) => [
      `Note at ${time}:`,
      ...text
        .split('\n')
        .flatMap((line) => wrapIndentedLine(line, COLUMNS - 3))
        .map((line) => ` ${COLUMN_GAP}${line}`.trimEnd()),
    ]),
    ...(more > 0 ? [`${pluralize(more, 'more note is', 'more notes are')} not shown.`] : []),
  ];
}

/** Fills the given number of lines: with the other messages first, then their examples, then the evidence. */
function fitWarnings(summary: IncidentSummary, info: TraceInfo, room: number): string[][] {
  // The evidence of an incident is in the lab's words. These are the servers' own, for searching.
  const evidence = summary.evidenceWarnings.map((group) => toWarningRow(group, info));
  const format = (rows: number, examples = 0, quoted = 0, quotedExamples = 0): string[][] => [
    formatMessages('Logged during the incidents', evidence.slice(0, quoted), quotedExamples),
    formatWarnings(summary, info, rows, examples),
  ];
  const fit = (min: number, max: number, formatWith: (count: number) => string[][]): number =>
    max > min && countLines(formatWith(max)) > room ? fit(min, max - 1, formatWith) : max;
  const rows = layoutWarningTable(summary, info).isProminent
    ? fit(WARNINGS_MIN, WARNINGS_MAX, format)
    : fit(1, WARNINGS_BESIDE_CAUSES, format);
  const examples = fit(0, rows, (count) => format(rows, count));
  const quoted = fit(0, WARNINGS_MIN, (count) => format(rows, examples, count));
  const quotedExamples = fit(0, quoted, (count) => format(rows, examples, quoted, count));
  return format(rows, examples, quoted, quotedExamples);
}

function countLines(blocks: readonly (readonly string[])[]): number {
  return blocks.reduce((sum, { length }) => sum + length + Math.sign(length), -1);
}

function formatWarnings(summary: IncidentSummary, info: TraceInfo, shown: number, examples = 0): string[] {
  const { rows, folds } = layoutWarningTable(summary, info, shown);
  return [
    ...formatMessages(OTHER_WARNINGS_TITLE, rows, examples),
    ...wrapText(folds.map(({ title }) => `${title}.`).join(' ')),
  ];
}

/** @param examples The number of rows, from the first, that are followed by their example. */
function formatMessages(title: string, rows: readonly WarningRow[], examples: number): string[] {
  const shorten = (text: string): string => shortenMiddle(text, MESSAGE_LENGTH_MAX);
  const cells = rows.flatMap(({ level, count, message, example, who, note, explanation }, index) => [
    [
      ' ',
      level,
      `${formatInteger(count)}×`,
      `${shorten(message)} – ${[who, note].filter(Boolean).join('; ')}`,
    ],
    ...(explanation !== '' && explanation !== rows[index - 1]?.explanation
      ? [[' ', '', '', explanation]]
      : []),
    ...(example !== undefined && index < examples ? [[' ', '', '', `Example: ${shorten(example)}`]] : []),
  ]);
  return rows.length === 0 ? [] : [`${title}:`, ...formatColumns(cells, [1, 7, 14, Infinity])];
}

/** Escapes a paragraph, and breaks it into lines that fit on the screen after an indent. */
export function wrapText(text: string, indent = 0): string[] {
  return wrapLines(text, COLUMNS - indent, OPENING_LINES_MAX);
}

/** Lists as many of the gravest effects as fit, in time order. `shown` has the gravest first. */
function formatTable(summary: IncidentSummary, info: TraceInfo): { lines: string[]; shown: Effect[] } {
  const { effects, incidents, incidentCount } = summary;
  const { when, label, what, why } = getColumnHeadings(info);
  for (let length = Math.min(effects.length, TABLE_LINES_MAX); ; length--) {
    const shown = effects.filter(({ rank }) => rank <= length);
    const hasLabel = shown.some((effect) => effect.label !== '');
    const hasWhy = shown
      .flatMap((effect) => findShownCause(effect, summary) ?? [])
      .some((one) => !one.isRepetition);
    const rows = shown.map((one) => [
      formatNumbers(one),
      formatCell(one, 'when', summary),
      one.label,
      one.what,
      hasWhy ? formatCell(one, 'why', summary) : '',
    ]);
    const lines = formatColumns(
      [['#', when, hasLabel ? label : '', what, hasWhy ? why : ''], ...rows],
      [6, 20, 26, Infinity, WHY_COLUMNS_MAX],
    );
    const others = effects.length - length + incidentCount - incidents.length;
    if (others > 0)
      lines.push(`${pluralize(others, 'other incident is', 'other incidents are')} not listed.`);
    if (lines.length <= TABLE_LINES_MAX || length === 1)
      return { lines, shown: shown.sort((a, b) => a.rank - b.rank) };
  }
}

/** Lists the incident of a row, and then those that it includes, such as the fault that caused it. */
function formatNumbers({ incident, included }: Effect): string {
  return (incident === null ? included : [incident, ...included]).join(', ');
}

/** Returns nothing for an injected fault whose row already says everything. */
function formatDetails(incident: Incident): string[] {
  const { number, why } = incident;
  const causes = listCauses(incident);
  if ((why.isInjected || why.isRepetition) && causes.every(({ injected }) => injected.length > 0)) return [];
  const indent = (text: string): string[] =>
    wrapLines(text, COLUMNS - 3, ADVICE_LINES_MAX).map((line) => ` ${COLUMN_GAP}${line}`);
  const evidence = causes
    .filter(({ role }) => role !== 'alternative')
    .flatMap((cause, index) => (index === 0 ? cause.evidence : cause.evidence.slice(0, 1)))
    .sort((a, b) => a.atNs - b.atNs)
    .map(({ time, nodes, text }) => [' ', dropTimeZone(time), nodes.join(', '), text]);
  const roles = causes.map((cause) => `${cause.label}: ${formatCause(cause)}.`);
  const uninjected = incident.causes.filter(({ injected }) => injected.length === 0);
  // An unknown start does not hide the advice for a failure that the logs state.
  const advised = uninjected.slice(0, uninjected[0]?.kind === 'unknown' ? 2 : 1);
  const isUnknown =
    why.certainty === 'unknown' && causes[0]?.node === null && !incident.causes[0]?.withoutQuorum;
  return [
    ...wrapLines(
      `Incident ${number}: ${isUnknown ? 'cause unknown' : formatCause(why)}`,
      COLUMNS,
      PARAGRAPH_LINES_MAX,
    ),
    ...formatColumns(evidence, [1, 24, MEMBERS_COLUMNS_MAX, Infinity]),
    ...(!why.isInjected && causes.some(({ role }) => role !== 'began') ? indent(roles.join(' ')) : []),
    ...advised.toReversed().flatMap(({ check }) => indent(`What to check: ${check}`)),
  ];
}

/**
 * Aligns the cells and wraps the long ones. Empty columns are left out. If long names make the table too wide, its
 * last two columns become one.
 *
 * @param limits The greatest width of each column, unless a word is wider. The one with `Infinity` gets the rest of the line.
 */
function formatColumns(rows: readonly (readonly string[])[], limits: readonly number[]): string[] {
  const lines = alignCells(rows, limits);
  if (!limits.slice(-2).includes(Infinity) || lines.every((line) => measureColumns(line) <= COLUMNS))
    return lines;
  const merged = rows.map((row) => [...row.slice(0, -2), row.slice(-2).filter(Boolean).join(' – ')]);
  return alignCells(merged, [...limits.slice(0, -2), Infinity]);
}

function alignCells(rows: readonly (readonly string[])[], limits: readonly number[]): string[] {
  const measure = (texts: readonly string[]): number => Math.max(0, ...texts.map(measureColumns));
  const columns = limits.map((_, at) => rows.map((row) => escapeToOneLine(row[at] ?? '')));
  const fit = (at: number, limit: number): number => {
    const cells = columns[at] ?? [];
    return Math.max(
      Math.min(limit, measure(cells)),
      measure(cells.flatMap((cell) => wrapLines(cell, limit, CELL_LINES_MAX))),
    );
  };
  const fixed = limits.map((limit, at) => (limit === Infinity ? 0 : fit(at, limit)));
  const rest = fixed.reduce(
    (left, width) => (width === 0 ? left : left - width - COLUMN_GAP.length),
    COLUMNS,
  );
  const widths = fixed.map((width, at) =>
    limits[at] === Infinity ? fit(at, Math.max(rest, TEXT_COLUMNS_MIN)) : width,
  );
  return rows.flatMap((row) => {
    const cells = widths.map((width, at) => wrapLines(row[at] ?? '', width, CELL_LINES_MAX));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      joinCells(
        widths.flatMap((width, at) => (width === 0 ? [] : padToColumns(cells[at]?.[line] ?? '', width))),
      ),
    );
  });
}
