/**
 * Renders a report as a single self-contained HTML page, with no scripts, external files or network requests.
 */
import type { TraceInfo } from '../../../src-main/api/index.ts';
import {
  certaintyOf,
  coverageNotes,
  isClientHistory,
  measureText,
  protocolName,
  qualified,
  wordsOf,
} from '../../../src-main/api/index.ts';
import type { Tokens } from '../../drawing/tokens.ts';
import { bytes, count, counted } from '../../wording/figures.ts';
import { formatMoment } from '../../wording/time.ts';
import { ruleName } from '../../wording/verdicts.ts';
import { html, Markup } from './markup.ts';
import { checks } from './report-checks.ts';
import type { ReportChoice, ReportData, ReportSection } from './report-data.ts';
import { moments } from './report-moments.ts';
import { elections, faults, figures, latency, settings } from './report-sections.ts';
import { reportStyle } from './report-style.ts';

export function reportPage(data: ReportData, choice: ReportChoice, tokens: Tokens): string {
  const { info } = data;
  // If there are violations, the Checks section comes first.
  const isBroken = data.findings.length > 0;
  const part = (section: ReportSection, content: () => Markup): Markup | false =>
    choice.sections.has(section) && content();
  const page = html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta
          http-equiv="Content-Security-Policy"
          content="default-src 'none'; img-src data:; style-src 'unsafe-inline'"
        />
        <meta name="generator" content="Quorum Lab" />
        <title>${info.title} – report</title>
        <style>
          ${new Markup(reportStyle(tokens))}
        </style>
      </head>
      <body>
        <main>
          <header>
            <h1>${info.title}</h1>
            <p class="lead">${lead(info)}</p>
            ${warnings(data)} ${facts(data)}
          </header>
          ${isBroken && part('findings', () => checks(data, choice))}
          ${part('moments', () => moments(data, choice))} ${part('elections', () => elections(data))}
          ${part('figures', () => figures(data))} ${part('latency', () => latency(data))}
          ${part('faults', () => faults(data))} ${!isBroken && part('findings', () => checks(data, choice))}
          ${part('settings', () => settings(info, choice))}
          <footer>
            Made by Quorum Lab at ${utc(data.madeAt)}. Links open the moment in Quorum Lab where the trace
            is.${choice.redacted && ' What clients and operators wrote was left out.'}
          </footer>
        </main>
      </body>
    </html> `;
  return page.text;
}

function lead({ coverage, nodes, protocol, profile }: TraceInfo): string {
  if (isClientHistory(coverage)) return 'Report of a client history.';
  return `Report of a recorded run of ${counted(nodes.length, 'node')}, ${protocolName(protocol)}, profile ${profile}.`;
}

function warnings({ info, findings: listed }: ReportData): Markup[] {
  const { status, statusReason, gaps, forgotten } = info;
  const found = Math.max(listed.length, info.findings);
  const said: string[] = [];
  if (status === 'truncated')
    said.push(`The recording was cut off${statusReason === null ? '' : `: ${statusReason}`}.`);
  if (status === 'recording') said.push('The run was still being recorded when this report was made.');
  if (gaps > 0)
    said.push(
      `The recording has ${counted(gaps, 'gap')}; verdicts and counts that depend on what is missing are not certain.`,
    );
  if (forgotten.length > 0)
    said.push(
      'Only windows around findings were kept of this run: elections, faults and totals are those of all of it, what is told of single messages and operations is not.',
    );
  if (found > 0) said.push(`Checks found ${counted(found, 'violation')}${rulesBroken(listed)}.`);
  return said.map((text) => html`<p class="warning">${text}</p>`);
}

function rulesBroken(findings: ReportData['findings']): string {
  const names = [...new Set(findings.map(({ rule }) => ruleName(rule)))];
  return names.length === 0 ? '' : `: ${names.join(', ')}`;
}

function facts({ info, figures: run, elections: held }: ReportData): Markup {
  const { machine, versions, coverage } = info;
  const words = wordsOf(info.protocol);
  const hasSetup = coverage.setup !== 'none';
  const notes = coverageNotes(coverage);
  const rows: [string, string, wide?: boolean][] = [
    ['started', coverage.times === 'none' ? 'unknown' : utc(info.startedAt)],
    ['length', measureText('duration', coverage, info.durationNs, (ns) => formatMoment(ns, 3))],
    ['nodes', qualified(info.nodes.join(', '), certaintyOf('nodes', coverage))],
    ['seed', hasSetup ? String(info.seed) : 'unknown'],
    ...(words.isLed
      ? [['elections', measureText('elections', coverage, held.length, count)] as [string, string]]
      : []),
    [`highest ${words.term}`, measureText('highestTerm', coverage, run.termMax, words.number)],
    ['events', count(info.events)],
    ['messages', measureText('messages', coverage, info.messages, count)],
    ['recording', info.status === 'truncated' ? 'cut off' : info.status],
    ['gaps', count(info.gaps)],
    ['trace', bytes(info.fileBytes)],
    ['schema', `version ${info.schemaVersion}`],
    [
      'machine',
      hasSetup ? `${machine.os}, ${machine.cpu}, ${counted(machine.cores, 'core')}` : 'unknown',
      true,
    ],
    [
      'versions',
      Object.entries(versions)
        .map(([name, version]) => `${name} ${version}`)
        .join(', '),
      true,
    ],
    ['run', info.runId, true],
  ];
  if (notes.length > 0) rows.push(['coverage', notes.join(' '), true]);
  return html`<dl>
    ${rows.map(
      ([name, value, wide]) =>
        html`<dt>${name}</dt><dd${wide === true && new Markup(' class="wide"')}>${value}</dd>`,
    )}
  </dl>`;
}

/** Formats a time as `2025-11-23 09:00:00 UTC`, because a report may be read in any time zone. */
function utc(iso: string): string {
  const match = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)/.exec(iso);
  return match ? `${match[1] ?? ''} ${match[2] ?? ''} UTC` : iso;
}
