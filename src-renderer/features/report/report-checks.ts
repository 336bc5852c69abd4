/** The Checks section of a report: the verdict for each rule, and each violation with its evidence. */
import {
  countOutcomes,
  describeRepeats,
  formatEventTimestamp,
  formatTimestamp,
  groupFindings,
  outcomeOf,
  RELATED_FINDINGS,
} from '../../../src-main/api/index.ts';
import type { RuleFindings, TraceCheck, TraceInfo } from '../../../src-main/api/index.ts';
import { formatSelection } from '../../stores/selection.ts';
import { counted } from '../../wording/figures.ts';
import { ruleName, ruleText } from '../../wording/verdicts.ts';
import { ruleRows, selectedBy } from '../checks/known-checks.ts';
import { contradictionFigure } from './contradiction-figure.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportChoice, ReportData } from './report-data.ts';
import type { ReportFinding } from './report-findings.ts';
import { pictureFigure } from './report-picture.ts';
import { headings, linkTo, numbers } from './report-table.ts';

/**
 * The rules whose findings mention only nodes, terms, entries and operations, so they need no redaction.
 * Findings of other rules, including unknown ones, may contain keys, values or their hashes.
 */
const PLAIN_RULES: ReadonlySet<string> = new Set([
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

export function checks({ checked, findings, info }: ReportData, { redacted }: ReportChoice): Markup {
  const check = checked?.check ?? null;
  return html`<section aria-labelledby="findings">
    <h2 id="findings">Checks</h2>
    ${checked?.error !== undefined && html`<p class="warning">The run could not be checked: ${checked.error}</p>`}
    ${findings.length === 0 ? nothing(info, check) : groupFindings(findings).map((group) => renderGroup(group, check, info, redacted))}
    ${check !== null && verdicts(check, redacted)}
  </section>`;
}

function verdicts(check: TraceCheck, redacted: boolean): Markup {
  return html`<div class="scroll">
    <table>
      <caption>
        ${counted(check.events, 'event')} and ${counted(check.linearizability.operations, 'client operation')}
        were checked${check.isToldLive && ' while the run was live'}.
      </caption>
      <thead>
        <tr>
          ${headings('rule', 'verdict', '#compared', 'description')}
        </tr>
      </thead>
      <tbody>
        ${ruleRows(check, null).map(({ id, verdict, checked, reason, measured }) => {
          const { name, says, source } = ruleText(id, check.protocol);
          const outcome = outcomeOf({ verdict, checked });
          const isTold = reason !== null && (!redacted || PLAIN_RULES.has(id));
          return html`<tr>
            <th scope="row">${name}</th>
            <td class="${outcome === 'not exercised' ? 'muted' : outcome}">${outcome}</td>
            ${numbers(checked)}
            <td>
              ${says} ${source}${verdict === 'unknown' && isTold && `. Unknown because ${reason}.`}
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
  check: TraceCheck | null,
  info: TraceInfo,
  redacted: boolean,
): Markup {
  return html`${group.map(
    ({ first, repeats }, place) =>
      html`${place === 1 && html`<p class="muted">${RELATED_FINDINGS}:</p>`}
      ${found(first, check, info, redacted)}
      ${
        repeats.length > 0 &&
        html`<details>
          <summary>${describeRepeats(repeats.length)}</summary>
          ${repeats.map((repeat) => found(repeat, check, info, redacted))}
        </details>`
      }`,
  )}`;
}

function found(finding: ReportFinding, check: TraceCheck | null, info: TraceInfo, redacted: boolean): Markup {
  const { rule, atNs, text, evidence, picture, operation } = finding;
  const selected = selectedBy(finding);
  const explanation = operation === undefined ? null : (check?.linearizability.explanation ?? null);
  return html`<article class="finding">
    <header>
      <h3>${ruleName(rule)}</h3>
      <span class="when">${formatTimestamp(atNs)}</span>
      ${linkTo(info, atNs, selected === null ? undefined : formatSelection(selected))}
    </header>
    ${
      redacted && !PLAIN_RULES.has(rule)
        ? html`<p class="muted">
            The rule was violated here. The details are redacted because they contain client data.
          </p>`
        : html`<p>${text}</p>`
    }
    ${!redacted && explanation !== null && contradictionFigure(explanation)}
    ${
      !redacted &&
      evidence.length > 0 &&
      html`<ul class="evidence">
        ${evidence.map((one) => html`<li><span class="mono">${formatEventTimestamp(one.atNs)}</span> ${one.text}</li>`)}
      </ul>`
    }
    ${picture !== null && pictureFigure(picture)}
  </article>`;
}

function nothing({ gaps }: TraceInfo, check: TraceCheck | null): Markup {
  const { unknown } = countOutcomes(ruleRows(check, null));
  return html`<p class="muted">
    ${
      gaps > 0
        ? 'No violations were found, but the recording has gaps, so some may have been missed.'
        : 'No violations were found.'
    }${unknown > 0 && ` ${counted(unknown, 'rule is', 'rules are')} unknown.`}
  </p>`;
}
