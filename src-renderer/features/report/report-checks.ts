/** The Checks section of a report: the verdict for each rule, and each violation with its evidence. */
import {
  countOutcomes,
  describeOmittedFindings,
  groupFindings,
  getRuleOutcome,
  RELATED_FINDINGS_HEADING,
} from '../../../src-main/api/index.ts';
import type { RuleFindings, TraceCheckResult, TraceInfo } from '../../../src-main/api/index.ts';
import { formatSelection } from '../../stores/selection.ts';
import { formatRunTime } from '../../drawing/ruler.ts';
import { pluralize } from '../../wording/format.ts';
import { getRuleName, getRuleDescription } from '../../wording/verdicts.ts';
import { buildRuleStatusRows, getSelectionForFinding } from '../checks/check-rows.ts';
import { renderViolationDiagram } from './violation-diagram.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportOptions, ReportData } from './report-data.ts';
import type { ReportFinding } from './report-findings.ts';
import { renderImageFigure } from './report-picture.ts';
import { renderHeadingCells, renderRunLink, renderNumberCells } from './report-table.ts';

/**
 * The rules whose violation reports mention only nodes, terms, log entries and operations, and so need no
 * redaction. The reports of all other rules, including unknown rules, may contain client keys, values or
 * their hashes.
 */
const RULES_WITHOUT_CLIENT_DATA: ReadonlySet<string> = new Set([
  'election-safety',
  'leader-append-only',
  'leader-completeness',
  'monotonic',
  'vote-durability',
  'committed-is-durable',
  'configuration',
  'exactly-once',
  'acknowledged-never-lost',
  'liveness',
]);

export function renderChecksSection(
  { checked, findings, info }: ReportData,
  { redacted }: ReportOptions,
): Markup {
  const check = checked?.check ?? null;
  return html`<section aria-labelledby="findings">
    <h2 id="findings">Checks</h2>
    ${checked?.error !== undefined && html`<p class="warning">The run could not be checked: ${checked.error}</p>`}
    ${findings.length === 0 ? renderNoFindings(info, check) : groupFindings(findings).map((group) => renderGroup(group, check, info, redacted))}
    ${check !== null && verdicts(check, redacted)}
  </section>`;
}

function verdicts(check: TraceCheckResult, redacted: boolean): Markup {
  return html`<div class="scroll">
    <table>
      <caption>
        ${pluralize(check.events, 'event')} and
        ${pluralize(check.linearizability.operations, 'client operation')} were
        checked${check.isToldLive && ' while the run was live'}.
      </caption>
      <thead>
        <tr>
          ${renderHeadingCells('rule', 'verdict', '#compared', 'description')}
        </tr>
      </thead>
      <tbody>
        ${buildRuleStatusRows(check, null).map(({ id, verdict, checked, reason, measured }) => {
          const { name, says, source } = getRuleDescription(id, check.protocol);
          const outcome = getRuleOutcome({ verdict, checked });
          const showsReason = reason !== null && (!redacted || RULES_WITHOUT_CLIENT_DATA.has(id));
          return html`<tr>
            <th scope="row">${name}</th>
            <td class="${outcome === 'not exercised' ? 'muted' : outcome}">${outcome}</td>
            ${renderNumberCells(checked)}
            <td>
              ${says} ${source}${verdict === 'unknown' && showsReason && `. Unknown because ${reason}.`}
              ${measured !== undefined && html`<br />${measured}`}
            </td>
          </tr>`;
        })}
      </tbody>
    </table>
  </div>`;
}

function renderGroup(
  group: readonly RuleFindings<ReportFinding>[],
  check: TraceCheckResult | null,
  info: TraceInfo,
  redacted: boolean,
): Markup {
  return html`${group.map(
    ({ first, repeats }, place) =>
      html`${place === 1 && html`<p class="muted">${RELATED_FINDINGS_HEADING}:</p>`}
      ${renderFinding(first, check, info, redacted)}
      ${
        repeats.length > 0 &&
        html`<details>
          <summary>${describeOmittedFindings(repeats.length)}</summary>
          ${repeats.map((repeat) => renderFinding(repeat, check, info, redacted))}
        </details>`
      }`,
  )}`;
}

function renderFinding(
  finding: ReportFinding,
  check: TraceCheckResult | null,
  info: TraceInfo,
  redacted: boolean,
): Markup {
  const { rule, atNs, text, evidence, picture, operation } = finding;
  const selected = getSelectionForFinding(finding);
  const explanation = operation === undefined ? null : (check?.linearizability.explanation ?? null);
  return html`<article class="finding">
    <header>
      <h3>${getRuleName(rule)}</h3>
      <span class="when">${formatRunTime(info, atNs)}</span>
      ${renderRunLink(info, atNs, selected === null ? undefined : formatSelection(selected))}
    </header>
    ${
      redacted && !RULES_WITHOUT_CLIENT_DATA.has(rule)
        ? html`<p class="muted">
            The rule was violated here. The details are redacted because they contain client data.
          </p>`
        : html`<p>${text}</p>`
    }
    ${!redacted && explanation !== null && renderViolationDiagram(explanation)}
    ${
      !redacted &&
      evidence.length > 0 &&
      html`<ul class="evidence">
        ${evidence.map((one) => html`<li><span class="mono">${formatRunTime(info, one.atNs, 6)}</span> ${one.text}</li>`)}
      </ul>`
    }
    ${picture !== null && renderImageFigure(picture)}
  </article>`;
}

function renderNoFindings({ gaps }: TraceInfo, check: TraceCheckResult | null): Markup {
  const { unknown } = countOutcomes(buildRuleStatusRows(check, null));
  return html`<p class="muted">
    ${
      gaps > 0
        ? 'No violations were found, but the recording has gaps, so some may have been missed.'
        : 'No violations were found.'
    }${unknown > 0 && ` ${pluralize(unknown, 'rule is', 'rules are')} unknown.`}
  </p>`;
}
