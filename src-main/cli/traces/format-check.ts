/** Formats the result of `quorum-lab check` for the terminal. */
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import {
  describeOmittedFindings,
  groupFindings,
  listDistinctRepeats,
  RELATED_FINDINGS_HEADING,
  type RuleFindings,
} from '../../explain/findings/finding-groups.ts';
import { LINEARIZABILITY_CHECK_ID } from '../../checks/model/rule-book.ts';
import {
  describeFindingOrigin,
  formatViolationCount,
  listCountNotes,
} from '../../explain/findings/describe-findings.ts';
import { describeOtherRanges, formatSelectedRange } from '../../explain/ranges/describe-ranges.ts';
import { listOtherGroups } from '../../trace/model/groups.ts';
import { describeStaleness } from '../../checks/model/staleness.ts';
import { formatList, pluralizePlain } from '../../text/words.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { countOutcomes, getRuleOutcome } from '../../trace/model/coverage/rule-outcome.ts';
import { formatDuration } from '../../text/time-format.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { formatTextTable } from '../table.ts';
import { SEARCH_VERDICTS, type RunVerdict } from '../../checks/model/run-verdict.ts';
import type { FindingWithEvidence, TraceCheckResult } from '../../checks/model/verdict.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { COLUMNS, formatAnswer, wrapSentences } from '../format-answer.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { describeSuspendedChecks } from '../../checks/model/suspended-checks.ts';

export function formatCheck(check: TraceCheckResult, verdict: RunVerdict, details = false): string {
  const { protocol, staleness, isToldLive } = check;
  const { model } = check.linearizability;
  const { rules, findings } = verdict;
  const listed =
    details || verdict.violations === 0 ? rules : rules.filter((rule) => rule.verdict !== 'holds');
  const rows = listed.map((rule) => {
    const outcome = getRuleOutcome(rule);
    const isSearch = rule.id === LINEARIZABILITY_CHECK_ID && outcome !== 'not exercised';
    return [rule.id, isSearch ? SEARCH_VERDICTS[rule.verdict] : outcome, rule.checked];
  });
  const doubts = rules.flatMap(({ id, verdict: outcome, reason }) => {
    const why = reason ?? 'the evidence is incomplete';
    if (outcome !== 'unknown') return [];
    return [
      id === LINEARIZABILITY_CHECK_ID
        ? `Linearizability is unknown because ${why}.`
        : `${id} is unknown: ${why}.`,
    ];
  });
  const caveats = [
    ...(isToldLive
      ? [
          'The trace keeps detailed events only in some time ranges, so it cannot be checked again. These are the verdicts that the run recorded.',
        ]
      : []),
    ...(model === null || model === 'kv' ? [] : [`The client history was checked with the ${model} model.`]),
    ...(staleness === null ? [] : [`Stale reads: ${describeStaleness(staleness, getVocabulary(protocol))}`]),
    ...describeSuspendedChecks(check),
    ...listCountNotes(verdict),
    ...describeRanges(check),
    ...(check.isRecording
      ? [
          `The run is still being recorded. Events after ${formatRunTime(check, check.untilNs, 3)} were not checked.`,
        ]
      : []),
    ...(check.isMissingEvents ? [MISSING_EVENTS_NOTE] : doubts),
  ];
  const proofs = groupFindings(findings).flatMap((group) => formatGroup(group, check));
  return formatAnswer({
    sentences: [describeVerdict(check, verdict), ...listChangedRuleNotes(check)],
    table: [...proofs, '', formatTextTable([['rule', 'verdict', 'checked'], ...rows])].join('\n').trimStart(),
    caveats,
    details: details ? [wrapSentences(describeWork(check, verdict))] : [],
    next: [],
  });
}

/** Says that a trace passed only if the run is over, no rule is unknown, and at least one was exercised. */
function describeVerdict({ groups, isRecording }: TraceCheckResult, verdict: RunVerdict): string {
  const violated = verdict.rules.filter((rule) => rule.violations > 0).map(({ id }) => id);
  if (violated.length > 0)
    return `The check failed: it found ${formatViolationCount(verdict)} of ${formatList(violated)}.`;
  const others = listOtherGroups(groups);
  if (others.violated.length > 0)
    return `The check failed: the run found violations in ${pluralizePlain(others.violated.length, 'other range')}.`;
  const { holds, unknown, 'not exercised': idle } = countOutcomes(verdict.rules);
  if (holds + unknown === 0) return 'Nothing could be checked: the trace exercises no rule.';
  const counts = formatList(
    [
      holds > 0 && pluralizePlain(holds, 'rule holds', 'rules hold'),
      unknown > 0 && `${pluralizePlain(unknown, 'rule')} could not be decided`,
      idle > 0 && `${pluralizePlain(idle, 'rule was', 'rules were')} not exercised`,
      others.unchecked.length > 0 &&
        `${pluralizePlain(others.unchecked.length, 'other range was', 'other ranges were')} not checked fully`,
    ].filter((part) => part !== false),
  );
  if (!verdict.ok || holds === 0) return `The result is unknown: ${counts}.`;
  if (isRecording) return `No violation was found so far: ${counts}.`;
  return `${unknown > 0 ? 'No violation was found' : 'The trace passed'}: ${counts}.`;
}

function describeWork(
  { isToldLive, events, ms, linearizability }: TraceCheckResult,
  { rules }: RunVerdict,
): string[] {
  const { operations, keys } = linearizability;
  const checked = `Checked ${pluralizePlain(events, 'event')} and ${pluralizePlain(operations, 'operation')} on ${pluralizePlain(keys, 'key')}`;
  if (isToldLive) return rules.some((rule) => rule.checked > 0) ? [`${checked} during the run.`] : [];
  return [
    `${checked} in ${formatDuration(ms * 1e6)}.`,
    'That count leaves out the kinds of event that no rule reads.',
  ];
}

function describeRanges({ groups }: TraceCheckResult): string[] {
  if (groups === undefined) return [];
  const [first] = listOtherGroups(groups).violated;
  return [
    `This trace holds ${formatSelectedRange(groups)}, and only that range was checked again.`,
    ...describeOtherRanges(groups),
    ...(first === undefined
      ? []
      : [
          `For the evidence, open the range in the Ranges tab, or run the scenario with the same seed and --group ${first}.`,
        ]),
  ];
}

/**
 * Formats a group of related findings, showing only the first finding of each rule in full.
 */
function formatGroup(group: readonly RuleFindings<FindingWithEvidence>[], check: TraceCheckResult): string[] {
  return group.flatMap((ofRule, place) => {
    const named = listDistinctRepeats(ofRule);
    const omitted = ofRule.repeats.length - named.length;
    return [
      ...(place === 1 ? [`\n${RELATED_FINDINGS_HEADING}:`] : []),
      formatFinding(ofRule.first, check),
      ...named.map(({ rule, atNs, text }) => `\n${wrapSentences([formatHeading(rule, atNs, check) + text])}`),
      ...(omitted === 0 ? [] : [`  and ${describeOmittedFindings(omitted)} (listed with --json)`]),
    ];
  });
}

/** Formats a finding, followed by its proof. */
function formatFinding(finding: FindingWithEvidence, check: TraceCheckResult): string {
  const { rule, atNs, text, evidence, explanation } = finding;
  const heading = formatHeading(rule, atNs, check);
  if (explanation !== undefined)
    return `\n${heading}${explanation.text}`.replaceAll(/^( *)(.+)$/gm, (_, indent: string, line: string) =>
      wrapWithPrefix(line, indent, COLUMNS),
    );
  const origin = describeFindingOrigin(finding);
  return [
    `\n${wrapSentences([heading + text])}`,
    ...(origin === undefined ? [] : [`  ${origin}`]),
    ...evidence.map((one) => `  ${formatRunTime(check, one.atNs, 6).padStart(14)}  ${one.text}`),
  ].join('\n');
}

function formatHeading(rule: string, atNs: number, check: TraceCheckResult): string {
  return `${formatRunTime(check, atNs, 3)}  ${rule}: `;
}
