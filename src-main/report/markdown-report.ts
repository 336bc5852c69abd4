/** Renders a report as Markdown, for pasting into an issue or a post-mortem document. */
import type { WhatIfResult } from '../experiments/model/what-if.ts';
import { formatRunTime } from '../explain/drawing/ruler.ts';
import {
  layoutWarningTable,
  OTHER_WARNINGS_TITLE,
  type WarningRow,
  type WarningTable,
} from '../explain/summary-layout/warning-table.ts';
import { formatOtherFaults } from '../explain/story/other-faults.ts';
import { isPictureEmpty } from '../explain/summary-layout/draw-lane-picture.ts';
import { layoutWhatIf } from '../explain/summary-layout/what-if-table.ts';
import { listRemedies } from '../explain/remedies/list-remedies.ts';
import type { Remedy } from '../explain/remedies/remedy.ts';
import { getDecimalsForRows } from '../explain/wording/time.ts';
import { listFindingNotes } from '../explain/findings/check-rows.ts';
import { getRuleName } from '../explain/wording/verdicts.ts';
import { describeImportedFiles, formatPassedChecksHeading } from '../explain/summary-layout/appendix.ts';
import { formatCause, listCauses } from '../explain/summary-layout/cause-list.ts';
import {
  findIncident,
  findSlowdown,
  formatCell,
  layoutEffectTable,
} from '../explain/summary-layout/effect-table.ts';
import {
  describeOmittedFindings,
  groupFindings,
  listDistinctRepeats,
} from '../explain/findings/finding-groups.ts';
import { describeFindingOrigin } from '../explain/findings/describe-findings.ts';
import { readImportSummary } from '../formats/model/import-summary.ts';
import type { Incident } from '../formats/model/incidents.ts';
import type { Effect, UserNote } from '../formats/model/story.ts';
import { replaceUnprintable } from '../text/replace-unprintable.ts';
import { getRuleOutcome } from '../trace/model/coverage/rule-outcome.ts';
import { MISSING_EVENTS_NOTE } from '../trace/model/missing-events.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { SourceLine } from '../trace/model/source-lines.ts';
import { listChangedRuleNotes } from '../trace/wording/describe-changed-rules.ts';
import { describeReportOrigin, type ReportData } from './report-data.ts';
import type { ReportFinding } from './report-findings.ts';
import { renderTextTimeline, TEXT_TIMELINE_LEGEND } from './text-timeline.ts';

export function renderMarkdownReport(data: ReportData<string>): string {
  const { info, summary, picture, verdict, findings } = data;
  const imported = readImportSummary(info.options);
  const warnings = layoutWarningTable(summary, info);
  const blocks = [
    `# ${escapeMarkdown(summary.headline)}`,
    escapeMarkdown([summary.outcome, ...summary.facts].join(' ')),
    ...(summary.caveats.length > 0 ? [escapeMarkdown(summary.caveats.join(' '))] : []),
    ...listChangedRuleNotes(info).map((note) => `> **${escapeMarkdown(note)}**`),
    ...(info.isMissingEvents ? [`> **${MISSING_EVENTS_NOTE}**`] : []),
    ...summary.alerts.map((text) => `> **${escapeMarkdown(text)}**`),
    ...(warnings.isProminent ? renderWarnings(warnings) : []),
    ...(isPictureEmpty(picture)
      ? []
      : [fence(`${renderTextTimeline(picture, info)}\n\n${TEXT_TIMELINE_LEGEND}`)]),
    ...renderEffectTable(data),
    ...data.notes.map(renderNote),
    ...summary.effects.flatMap((effect) => renderEffect(effect, data)),
    ...(summary.otherFaults.length > 0 ? [escapeMarkdown(formatOtherFaults(summary.otherFaults))] : []),
    ...listRemedies(summary.incidents).flatMap(renderRemedy),
    ...(warnings.isProminent ? [] : renderWarnings(warnings)),
    ...(data.whatIfs ?? []).flatMap(renderWhatIf),
    ...section('Violations', renderFindings(data)),
    ...(verdict?.violations === 0 && findings.length === 0 && data.sections.has('findings')
      ? foldList(
          formatPassedChecksHeading(verdict, info),
          verdict.rules.map((rule) => `${getRuleName(rule.id)}: ${getRuleOutcome(rule)}`),
        )
      : []),
    ...foldList('What could not be known', summary.unknowns),
    ...foldList('How these logs were read', imported ? describeImportedFiles(imported) : []),
    ...foldList('About this run', [`Title: ${info.title}`, ...summary.summary]),
    '---',
    describeReportOrigin(data),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** Returns nothing if the section is empty. */
function section(title: string, blocks: readonly string[]): string[] {
  return blocks.length === 0 ? [] : [`## ${escapeMarkdown(title)}`, ...blocks];
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${escapeMarkdown(item)}`).join('\n');
}

/** @param title Is written as HTML, so it must not contain text from the trace. */
function fold(title: string, blocks: readonly string[], isOpen = false): string[] {
  if (blocks.length === 0) return [];
  return [`<details${isOpen ? ' open' : ''}><summary>${title}</summary>`, ...blocks, '</details>'];
}

function foldList(title: string, items: readonly string[]): string[] {
  return fold(title, items.length > 0 ? [list(items)] : []);
}

function renderEffectTable({ summary, info }: ReportData): string[] {
  if (summary.effects.length === 0) return [];
  const { columns, caption } = layoutEffectTable(summary, info);
  const rows = summary.effects.map((effect) =>
    columns.map(({ name }) => escapeMarkdown(formatCell(effect, name, summary))),
  );
  const headings = columns.map(({ heading }) => heading);
  return [...(caption === '' ? [] : [escapeMarkdown(caption)]), table(headings, rows)];
}

/** Two spaces at the end of a line are a line break. */
function renderNote({ time, text }: UserNote): string {
  const lines = [`**Note at ${escapeMarkdown(time)}**`, ...text.split('\n').map(escapeMarkdown)];
  return lines.map((line) => `> ${line}`).join('  \n');
}

function renderEffect(effect: Effect, data: ReportData): string[] {
  const { when, label, rank } = effect;
  const incident = findIncident(effect, data.summary);
  const slowdown = findSlowdown(effect, data.summary);
  const blocks = slowdown ? [escapeMarkdown(slowdown.text)] : incident ? renderIncident(incident, data) : [];
  const position = data.summary.effects.indexOf(effect) + 1;
  return fold([when || `Row ${position}`, label].filter(Boolean).join(': '), blocks, rank === 1);
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  return [headings, headings.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function renderWhatIf(result: WhatIfResult): string[] {
  const { title, summary, headings, rows, remarks, assumptions } = layoutWhatIf(result);
  return section(title, [
    `**${escapeMarkdown(result.headline)}.** ${escapeMarkdown(summary.join(' '))}`,
    table(
      headings.map(escapeMarkdown),
      rows.map((cells) => cells.map(escapeMarkdown)),
    ),
    ...remarks.flatMap((one) => [
      `**${escapeMarkdown(one.title)}.** ${escapeMarkdown(one.sentences.join(' '))}`,
      ...(one.flags === null ? [] : [fence(one.flags)]),
    ]),
    ...foldList('What the model assumes, and how accurate it is', [`${result.method}.`, ...assumptions]),
  ]);
}

function renderWarnings({ rows, folds }: WarningTable): string[] {
  return [
    ...(rows.length > 0 ? [`**${OTHER_WARNINGS_TITLE}**`] : []),
    ...renderWarningRows(rows),
    ...fold('Sample lines', quote(rows.flatMap(({ samples }) => samples))),
    ...folds.flatMap((part) => {
      const blocks = [...renderWarningRows(part.rows), ...quote(part.lines)];
      return blocks.length > 0 ? fold(part.title, blocks) : [`${part.title}.`];
    }),
  ];
}

function renderWarningRows(rows: readonly WarningRow[]): string[] {
  const cells = rows.map(({ level, message, who, count, note, explanation }) =>
    [level, message, who, String(count), [note, explanation].filter(Boolean).join('. ')].map(escapeMarkdown),
  );
  return rows.length > 0 ? [table(['Level', 'Message', 'Node', 'Lines', 'Note'], cells)] : [];
}

function quote(lines: readonly SourceLine[]): string[] {
  const texts = new Set(lines.map(({ file, line, text }) => `${file}:${line}: ${text}`));
  return texts.size > 0 ? [fence([...texts].join('\n'))] : [];
}

function renderIncident(incident: Incident, { info, closeUps }: ReportData): string[] {
  const { number, causes, cause, recovery, clients, effect, evidence } = incident;
  const labelled = (name: string, text: string): string[] =>
    text === '' ? [] : [`**${name}:** ${escapeMarkdown(text)}`];
  const timed = (items: readonly string[]): string[] => (items.length > 0 ? [list(items)] : []);
  const closeUp = closeUps.get(number);
  const lines = [...causes.flatMap((one) => one.evidence), ...evidence].flatMap(
    ({ sourceLines }) => sourceLines,
  );
  return [
    ...listCauses(incident).flatMap((one) => [
      ...labelled(one.label, formatCause(one)),
      ...timed(one.evidence.map(({ time, nodes, text }) => `${[time, ...nodes].join(', ')}: ${text}`)),
      ...labelled('What to check', one.check),
    ]),
    ...labelled('Effect on clients', clients === null ? '' : effect),
    ...(closeUp ? [fence(renderTextTimeline(closeUp, info))] : []),
    ...fold('Sequence of events', [
      escapeMarkdown(`${cause} ${recovery}`),
      ...timed(
        evidence.flatMap(({ time, text, omitted }) => [`${time}: ${text}`, ...(omitted ? [omitted] : [])]),
      ),
    ]),
    ...fold('Log lines', quote(lines)),
  ];
}

function renderRemedy({ title, scope, steps }: Remedy): string[] {
  const blocks = steps.flatMap(({ text, precondition, command, links = [] }, index) => [
    `**Step ${index + 1}.** ${escapeMarkdown(text)}`,
    ...(precondition ? [`**Do this step only if** ${escapeMarkdown(precondition)}`] : []),
    ...(command ? [fence(command)] : []),
    ...links.map((link) => `${escapeMarkdown(link.title)}: <${link.url}>`),
  ]);
  return fold(`Remedy: ${title}`, [escapeMarkdown(scope), ...blocks]);
}

function renderFindings({ findings, checked, verdict, info }: ReportData<string>): string[] {
  if (checked.error !== undefined && findings.length === 0)
    return [escapeMarkdown(`The run could not be checked: ${checked.error}`)];
  const blocks = groupFindings(findings)
    .flat()
    .flatMap((ofRule) => {
      const named = listDistinctRepeats(ofRule);
      const omitted = ofRule.repeats.length - named.length;
      return [
        ...[ofRule.first, ...named].flatMap((finding) => renderFinding(finding, info)),
        ...(omitted > 0 ? [escapeMarkdown(describeOmittedFindings(omitted))] : []),
      ];
    });
  return blocks.length === 0 ? [] : [...listFindingNotes(verdict).map(escapeMarkdown), ...blocks];
}

function renderFinding(finding: ReportFinding<string>, info: TraceInfo): string[] {
  const { rule, atNs, text, evidence, picture, explanation } = finding;
  const paragraphs = [text, describeFindingOrigin(finding), explanation?.story.join(' ')];
  return [
    `### ${escapeMarkdown(`${getRuleName(rule)} (${formatRunTime(info, atNs)})`)}`,
    ...paragraphs.filter((one) => one !== undefined).map(escapeMarkdown),
    ...(evidence.length > 0
      ? [
          list(
            evidence.map(
              (one) =>
                `${formatRunTime(info, one.atNs, getDecimalsForRows(evidence.map(({ atNs: ns }) => ns)))}: ${one.text}`,
            ),
          ),
        ]
      : []),
    ...(picture === null ? [] : [fence(picture)]),
  ];
}

/** Returns a code block whose fence is longer than any run of backticks in the text. */
function fence(text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2);
  const marks = '`'.repeat(longest + 1);
  return `${marks}text\n${replaceUnprintable(text)}\n${marks}`;
}

/**
 * Turns text into one line that Markdown shows as it is. It cannot become markup or a link, and it cannot
 * mention a user or an issue on the site where it is pasted.
 */
function escapeMarkdown(text: string): string {
  return replaceUnprintable(text)
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[\\`*_[\]|~$#]|:(?=[/a-z])|(?<=www)\.|^[-+=]|(?<=^\d+)[.)](?= |$)/gi, '\\$&')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replace(/[@#](?=\w)/g, '$&&#8203;');
}
