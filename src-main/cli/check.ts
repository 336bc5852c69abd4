/** `quorum-lab check`: checks every rule on a trace, and whether its client history is linearizable. */
import path from 'node:path';
import type { Command } from 'commander';
import {
  describeOmittedFindings,
  groupFindings,
  RELATED_FINDINGS_HEADING,
  type RuleFindings,
} from '../checks/model/finding-groups.ts';
import { LINEARIZABILITY_CHECK_ID } from '../checks/model/rule-book.ts';
import { isBeyondCoverage } from '../checks/model/rule-needs.ts';
import { describeStaleness } from '../checks/model/staleness.ts';
import type { CheckProgress, FindingWithEvidence } from '../checks/model/verdict.ts';
import { formatWholePercent } from '../text/amounts.ts';
import { pluralizePlain } from '../text/words.ts';
import { checkTraceFile, toRunVerdict, type TraceCheckResult } from '../trace-tasks/check-trace-file.ts';
import { migrateTrace } from '../trace-tasks/migration.ts';
import { TraceReaderProcess } from '../trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../processes/reaper.ts';
import { writeFindings } from '../trace-tasks/trace-writer.ts';
import { hasImportedHistory, isProtocolTrace } from '../trace/model/coverage.ts';
import { getVocabulary } from '../trace/model/protocols.ts';
import { getRuleOutcome } from '../trace/model/rule-outcome.ts';
import { formatDuration, formatEventTimestamp, formatTimestamp } from '../text/time-format.ts';
import { fileNeedsMigration } from '../trace/reader/check-trace-file.ts';
import { isCompressedTrace } from '../trace/reader/compressed-header.ts';
import { INITIAL_VALUE_OPTION, readModelFlags, createModelOption, type ModelFlags } from './model-flags.ts';
import { print, printJson, formatTextTable, UsageError } from './output.ts';
import { withTraceFile } from './trace-file.ts';

export function addCheckCommand(program: Command, finish: (exit: number) => void): void {
  program
    .command('check <trace>')
    .description('Check the invariants of a trace and the linearizability of its client history.')
    .addOption(createModelOption())
    .option(...INITIAL_VALUE_OPTION)
    .option('--write', 'save new findings in the trace')
    .option('--json', 'print the result as one JSON object')
    .action(async (trace: string, flags: CheckFlags) => finish(await check(path.resolve(trace), flags)));
}

interface CheckFlags extends ModelFlags {
  write?: true;
  json?: true;
}

async function check(file: string, { write, json, ...model }: CheckFlags): Promise<number> {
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
    if (write) await saveFindings(file, found, reaper);
    if (json) printJson({ trace: file, ...found });
    else print(formatCheck(found));
    return isClean(found) ? 0 : 1;
  } finally {
    reaper.close();
  }
}

/** Shows progress, but only on a terminal. */
function tell({ phase, share }: CheckProgress): void {
  if (!process.stderr.isTTY) return;
  const what = phase === 'rules' ? 'rules' : 'linearizability';
  process.stderr.write(`\r${what}: ${formatWholePercent(share)}${share === 1 ? '\n' : '  '}`);
}

async function saveFindings(
  file: string,
  found: TraceCheckResult,
  reaper: ChildProcessReaper,
): Promise<void> {
  const reader = await TraceReaderProcess.open(file, reaper, { foreign: true });
  try {
    const [{ runId }, known] = await Promise.all([reader.query('info', {}), reader.query('findings', {})]);
    // If the trace already has a linearizability finding, do not add another. Each search may cite different
    // operations, so the new finding would not be recognised as a duplicate.
    const isRecorded = known.findings.some(({ rule }) => rule === LINEARIZABILITY_CHECK_ID);
    const findings = toRunVerdict(found).findings.filter(
      ({ rule }) => !isRecorded || rule !== LINEARIZABILITY_CHECK_ID,
    );
    // Findings can only be written to a trace in the current format.
    if (findings.length > 0 && fileNeedsMigration(file)) await migrateTrace(file, file, reaper);
    await writeFindings(file, runId, findings, reaper);
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  } finally {
    await reader.close();
  }
}

/**
 * True if the check passed. An unknown verdict fails, unless this kind of trace cannot provide the evidence:
 * a client history says nothing about servers, their logs show too little for most rules, and a Raft library's trace says nothing about clients. Likewise, another system may never show some rules.
 */
export function isClean({ rules, linearizability, coverage, system, gaps }: TraceCheckResult): boolean {
  const noneFails = rules.every(
    (rule) => rule.verdict === 'holds' || isBeyondCoverage(rule.id, rule, coverage),
  );
  if (system !== undefined) {
    const ofClients = { ...linearizability, checked: linearizability.operations };
    const isExcused = isBeyondCoverage(LINEARIZABILITY_CHECK_ID, ofClients, coverage);
    return gaps === 0 && noneFails && (ofClients.verdict === 'linearizable' || isExcused);
  }
  if (isProtocolTrace(coverage)) return noneFails;
  const doRulesHold = rules.every(
    ({ verdict }) => verdict === 'holds' || (verdict === 'unknown' && hasImportedHistory(coverage)),
  );
  return linearizability.verdict === 'linearizable' && doRulesHold;
}

function formatCheck({
  protocol,
  rules,
  linearizability,
  staleness,
  isToldLive,
  events,
  ms,
}: TraceCheckResult): string {
  const { verdict, model, keys, operations, reason, explanation } = linearizability;
  const rows = [
    ['rule', 'verdict', 'checked'],
    ...rules.map((rule) => [rule.id, getRuleOutcome(rule), rule.checked]),
    [
      'linearizability',
      verdict === 'linearizable' && operations === 0 ? 'not exercised' : verdict,
      operations,
    ],
  ];
  const findings = rules.flatMap((rule) => rule.findings);
  const more = rules.flatMap(({ id, violations, findings: { length } }) =>
    violations > length
      ? [`${id} was violated ${violations} times; only the first ${length} findings are kept.`]
      : [],
  );
  const doubts = rules.flatMap((rule) =>
    rule.verdict === 'unknown'
      ? [`${rule.id} is unknown: ${rule.reason ?? 'the evidence is incomplete'}.`]
      : [],
  );
  return [
    formatTextTable(rows),
    isToldLive
      ? `The trace keeps detailed events only in some time ranges, so it cannot be checked again.${rules.some(({ checked }) => checked > 0) ? ` ${events} events and ${pluralizePlain(operations, 'operation')} on ${pluralizePlain(keys, 'key')} were checked during the run.` : ''}`
      : `Checked ${pluralizePlain(events, 'event')} and ${pluralizePlain(operations, 'operation')} on ${pluralizePlain(keys, 'key')} in ${formatDuration(ms * 1e6)}.`,
    ...(model === null || model === 'kv' ? [] : [`The client history was checked with the ${model} model.`]),
    ...(staleness === null ? [] : [`Stale reads: ${describeStaleness(staleness, getVocabulary(protocol))}`]),
    ...groupFindings(findings).flatMap(formatGroup),
    ...more,
    ...doubts,
    ...(reason === null
      ? []
      : [verdict === 'unknown' ? `Linearizability is unknown because ${reason}.` : `\n${reason}`]),
    ...(explanation === null ? [] : [`\n${explanation.text}`]),
  ].join('\n');
}

/**
 * Formats a group of related findings, showing only the first finding of each rule. The others appear only
 * with `--json`.
 */
function formatGroup(group: readonly RuleFindings<FindingWithEvidence>[]): string[] {
  return group.flatMap(({ first, repeats }, place) => [
    ...(place === 1 ? [`\n${RELATED_FINDINGS_HEADING}:`] : []),
    findingText(first),
    ...(repeats.length === 0
      ? []
      : [`  and ${describeOmittedFindings(repeats.length)} (listed with --json)`]),
  ]);
}

/** Formats a finding, followed by the events that prove it. */
function findingText({ rule, atNs: foundNs, text, evidence }: FindingWithEvidence): string {
  const lines = evidence.map(
    ({ atNs, text: what }) => `  ${formatEventTimestamp(atNs).padStart(14)}  ${what}`,
  );
  return ['', `${formatTimestamp(foundNs)}  ${rule}: ${text}`, ...lines].join('\n');
}
