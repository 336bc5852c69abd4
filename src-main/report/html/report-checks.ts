/** The Checks section of a report: the verdict for each rule, and each violation with its evidence. */
import type { RunVerdict } from '../../checks/model/run-verdict.ts';
import type { TraceCheckResult } from '../../checks/model/verdict.ts';
import {
  describeOmittedFindings,
  groupFindings,
  RELATED_FINDINGS_HEADING,
} from '../../explain/findings/finding-groups.ts';
import { describeFindingOrigin } from '../../explain/findings/describe-findings.ts';
import type { RuleFindings } from '../../explain/findings/finding-groups.ts';
import type { TimelineImage } from '../../explain/timeline/timeline-image.ts';
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import { getDecimalsForRows } from '../../explain/wording/time.ts';
import { formatPassedChecksHeading } from '../../explain/summary-layout/appendix.ts';
import { pluralize } from '../../explain/wording/format.ts';
import { getRuleName, getRuleDescription } from '../../explain/wording/verdicts.ts';
import {
  buildRuleStatusRows,
  getSelectionForFinding,
  listFindingNotes,
} from '../../explain/findings/check-rows.ts';
import { countOutcomes, getRuleOutcome } from '../../trace/model/coverage/rule-outcome.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { renderViolationDiagram } from './violation-diagram.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportData } from '../report-data.ts';
import type { ReportFinding } from '../report-findings.ts';
import { renderImageFigure } from './report-picture.ts';
import { renderFold, renderHeadingCells, renderRunLink, renderNumberCells } from './report-table.ts';
import { describeSuspendedChecks } from '../../checks/model/suspended-checks.ts';

/** Violations are shown in full. Everything else is folded. */
export function renderChecksSection(data: ReportData<TimelineImage>): Markup {
  const { checked, verdict, findings, info } = data;
  const details = html`${checked.error !== undefined && html`<p class="warning">The run could not be checked: ${checked.error}</p>`}
  ${[...listFindingNotes(verdict), ...describeSuspendedChecks(info)].map((note) => html`<p class="muted">${note}</p>`)}`;
  const rules = checked.check !== undefined && verdicts(checked.check, verdict);
  if (findings.length > 0)
    return html`<section aria-labelledby="findings">
        <h2 id="findings">Violations</h2>
        ${details} ${groupFindings(findings).map((group) => renderGroup(group, data))}
      </section>
      ${rules && renderFold('rules', 'The verdict of every rule', rules)}`;
  const title = verdict ? formatPassedChecksHeading(verdict, info) : 'The run could not be checked';
  return renderFold(
    'findings',
    title,
    html`${verdict && renderNoFindings(info, verdict)} ${details} ${rules}`,
  );
}

function verdicts(check: TraceCheckResult, ofRun: RunVerdict | null): Markup {
  return html`<div class="scroll">
    <table>
      <caption>
        ${pluralize(check.events, 'event')} and
        ${pluralize(check.linearizability.operations, 'client operation')} were
        checked${check.isToldLive && ' while the run was live'}. Only events that a rule can use are counted.
        A rule holds only for what was recorded.
      </caption>
      <thead>
        <tr>
          ${renderHeadingCells('rule', 'verdict', '#compared', '#violations', 'description')}
        </tr>
      </thead>
      <tbody>
        ${buildRuleStatusRows(check, null, ofRun).map(
          ({ id, verdict, checked, violations, reason, measured }) => {
            const { name, says, source } = getRuleDescription(id, check.protocol);
            const outcome = getRuleOutcome({ verdict, checked });
            return html`<tr>
              <th scope="row">${name}</th>
              <td class="${outcome === 'not exercised' ? 'muted' : outcome}">${outcome}</td>
              ${renderNumberCells(checked, violations)}
              <td>
                ${says} ${source}${verdict === 'unknown' && reason !== null && `. Unknown because ${reason}.`}
                ${measured !== undefined && html`<br />${measured}`}
              </td>
            </tr>`;
          },
        )}
      </tbody>
    </table>
  </div>`;
}

function renderGroup(group: readonly RuleFindings<ReportFinding<TimelineImage>>[], data: ReportData): Markup {
  return html`${group.map(
    ({ first, repeats }, place) =>
      html`${place === 1 && html`<p class="muted">${RELATED_FINDINGS_HEADING}:</p>`}
      ${renderFinding(first, data)}
      ${
        repeats.length > 0 &&
        html`<details>
          <summary>${describeOmittedFindings(repeats.length)}</summary>
          ${repeats.map((repeat) => renderFinding(repeat, data))}
        </details>`
      }`,
  )}`;
}

function renderFinding(finding: ReportFinding<TimelineImage>, data: ReportData): Markup {
  const { rule, atNs, text, evidence, picture, explanation } = finding;
  const { info } = data;
  const selected = getSelectionForFinding(finding);
  const origin = describeFindingOrigin(finding);
  return html`<article class="finding">
    <header>
      <h3>${getRuleName(rule)}</h3>
      <span class="when">${formatRunTime(info, atNs)}</span>
      ${renderRunLink(data, atNs, selected === null ? undefined : `${selected.kind}:${selected.id}`)}
    </header>
    <p>${text}</p>
    ${origin !== undefined && html`<p class="muted">${origin}</p>`}
    ${
      explanation !== undefined &&
      html`<p>${explanation.story.join(' ')}</p>
        ${renderViolationDiagram(explanation, info)}`
    }
    ${
      evidence.length > 0 &&
      html`<ul class="evidence">
        ${evidence.map((one) => html`<li><span class="mono">${formatRunTime(info, one.atNs, getDecimalsForRows(evidence.map(({ atNs: ns }) => ns)))}</span> ${one.text}</li>`)}
      </ul>`
    }
    ${picture !== null && renderImageFigure(picture)}
  </article>`;
}

function renderNoFindings({ gaps, groups }: TraceInfo, { rules }: RunVerdict): Markup {
  const { unknown } = countOutcomes(rules);
  return html`<p class="muted">
    ${
      gaps > 0
        ? 'No violations were found, but the run has gaps, so some may have been missed.'
        : `No violations were found${groups ? ` in range ${groups.selected}` : ''}.`
    }${unknown > 0 && ` ${pluralize(unknown, 'rule is', 'rules are')} unknown.`}
  </p>`;
}
