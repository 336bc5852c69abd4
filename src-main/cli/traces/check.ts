/** `quorum-lab check`: checks every rule on a trace, and whether its client history is linearizable. */
import { formatRunTime } from '../../explain/drawing/ruler.ts';
import {
  describeOmittedFindings,
  groupFindings,
  listDistinctRepeats,
  RELATED_FINDINGS_HEADING,
  type RuleFindings,
} from '../../explain/findings/finding-groups.ts';
import { LINEARIZABILITY_CHECK_ID } from '../../checks/model/rule-book.ts';
import { SEARCH_VERDICTS, toRunVerdict, type RunVerdict } from '../../checks/model/run-verdict.ts';
import {
  describeFindingOrigin,
  formatViolationCount,
  listCountNotes,
} from '../../explain/findings/describe-findings.ts';
import { describeOtherRanges, formatSelectedRange } from '../../explain/ranges/describe-ranges.ts';
import { listOtherGroups } from '../../trace/model/groups.ts';
import { describeStaleness } from '../../checks/model/staleness.ts';
import type { CheckProgress, FindingWithEvidence } from '../../checks/model/verdict.ts';
import { formatWholePercent } from '../../text/amounts.ts';
import { pluralizePlain } from '../../text/words.ts';
import { checkTraceFile, type TraceCheckResult } from '../../trace-tasks/check-trace-file.ts';
import { migrateTrace } from '../../trace-tasks/migration.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { writeFindings } from '../../trace-tasks/trace-writer.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { getRuleOutcome } from '../../trace/model/coverage/rule-outcome.ts';
import { formatDuration } from '../../text/time-format.ts';
import { fileNeedsMigration } from '../../trace/reader/check-trace-file.ts';
import { isCompressedTrace } from '../../trace/reader/compressed-header.ts';
import { readModelFlags, type ModelFlags } from './model-flags.ts';
import { print, printJson, UsageError, showStatus } from '../output.ts';
import { withTraceFile } from './trace-file.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { formatTextTable } from '../table.ts';
import { VERDICT_CELLS } from '../verdict-colours.ts';
import { resolveInput } from './piped-inputs.ts';

interface CheckFlags extends ModelFlags {
  write?: true;
  json?: true;
}

export async function check(trace: string, { write, json, ...model }: CheckFlags): Promise<number> {
  const file = resolveInput(trace);
  if (write && file === '-')
    throw new UsageError('--write cannot change standard input. Specify a trace file, or omit --write.');
  if (write && isCompressedTrace(file))
    throw new UsageError(
      `--write: ${file} is a compressed trace, which cannot be changed. Export it to a .qlab file and check that file, or omit --write.`,
    );
  const reaper = new ChildProcessReaper();
  try {
    const options = { tell, foreign: true, asked: readModelFlags(model) };
    const found = await withTraceFile(file, (traceFile) => checkTraceFile(traceFile, reaper, options)).catch(
      (error: Error) => {
        throw new UsageError(error.message, { cause: error });
      },
    );
    const verdict = toRunVerdict(found);
    const { ok, violations, findings } = verdict;
    if (write) await saveFindings(file, findings, reaper);
    if (json) printJson({ trace: file, ok, violations, ...found });
    else print(formatCheck(found, verdict), VERDICT_CELLS);
    return ok ? 0 : 1;
  } finally {
    reaper.close();
  }
}

function tell({ phase, share }: CheckProgress): void {
  showStatus(`${phase === 'rules' ? 'rules' : 'linearizability'}: ${formatWholePercent(share)}`);
}

async function saveFindings(
  file: string,
  found: readonly FindingWithEvidence[],
  reaper: ChildProcessReaper,
): Promise<void> {
  const reader = await TraceReaderProcess.open(file, reaper, { foreign: true });
  try {
    const { runId } = await reader.query('info', {});
    const findings = found.filter(({ isRecorded }) => !isRecorded);
    // Findings can only be written to a trace in the current format.
    if (findings.length > 0 && fileNeedsMigration(file)) await migrateTrace(file, file, reaper);
    await writeFindings(file, runId, findings, reaper);
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  } finally {
    await reader.close();
  }
}

export function formatCheck(check: TraceCheckResult, verdict: RunVerdict): string {
  const { protocol, staleness, isToldLive, events, ms } = check;
  const { model, keys, operations } = check.linearizability;
  const { rules, findings } = verdict;
  const rows = rules.map((rule) => {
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
  return [
    formatTextTable([['rule', 'verdict', 'checked'], ...rows]),
    isToldLive
      ? `The trace keeps detailed events only in some time ranges, so it cannot be checked again.${rules.some(({ checked }) => checked > 0) ? ` ${events} events and ${pluralizePlain(operations, 'operation')} on ${pluralizePlain(keys, 'key')} were checked during the run.` : ''}`
      : `Checked ${pluralizePlain(events, 'event')} and ${pluralizePlain(operations, 'operation')} on ${pluralizePlain(keys, 'key')} in ${formatDuration(ms * 1e6)}.`,
    ...(model === null || model === 'kv' ? [] : [`The client history was checked with the ${model} model.`]),
    ...(staleness === null ? [] : [`Stale reads: ${describeStaleness(staleness, getVocabulary(protocol))}`]),
    ...(verdict.violations > 0 ? [`Found ${formatViolationCount(verdict)}.`] : []),
    ...listCountNotes(verdict),
    ...describeRanges(check),
    ...(check.isRecording
      ? [
          `The run is still being recorded. Events after ${formatRunTime(check, check.untilNs, 3)} were not checked.`,
        ]
      : []),
    ...(check.isMissingEvents ? [MISSING_EVENTS_NOTE] : doubts),
    ...groupFindings(findings).flatMap((group) => formatGroup(group, check)),
  ].join('\n');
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
      ...named.map(({ rule, atNs, text }) => `${formatHeading(rule, atNs, check)}${text}`),
      ...(omitted === 0 ? [] : [`  and ${describeOmittedFindings(omitted)} (listed with --json)`]),
    ];
  });
}

/** Formats a finding, followed by its proof. */
function formatFinding(finding: FindingWithEvidence, check: TraceCheckResult): string {
  const { rule, atNs, text, evidence, explanation } = finding;
  const heading = formatHeading(rule, atNs, check);
  if (explanation !== undefined) return heading + explanation.text;
  const origin = describeFindingOrigin(finding);
  return [
    heading + text,
    ...(origin === undefined ? [] : [`  ${origin}`]),
    ...evidence.map((one) => `  ${formatRunTime(check, one.atNs, 6).padStart(14)}  ${one.text}`),
  ].join('\n');
}

function formatHeading(rule: string, atNs: number, check: TraceCheckResult): string {
  return `\n${formatRunTime(check, atNs, 3)}  ${rule}: `;
}
