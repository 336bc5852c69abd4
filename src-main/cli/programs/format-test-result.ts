/** Formats the result of `quorum-lab test` for the author of the program. */
import { formatViolationCount } from '../../explain/findings/describe-findings.ts';
import { describeExceptions, describeNodeReport } from '../../lab/programs/describe-node-report.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { listExcerptTexts } from '../../systems/program/error-excerpt.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { pluralizePlain } from '../../text/words.ts';
import { countOutcomes } from '../../trace/model/coverage/rule-outcome.ts';
import { listNoticeTexts } from '../run/format-scenario-result.ts';
import { escapeToOneLine } from '../output.ts';
import type {
  EvidenceLine,
  FailureEvidence,
  FindingEvidence,
  SaidLine,
} from '../../lab/programs/program-evidence.ts';
import type { FinishedStage, StageResult } from '../../lab/programs/run-stages.ts';
import type { TestResult } from '../../lab/programs/run-test.ts';
import { formatTextTable } from '../table.ts';
import { describeRepeatsAfterSleep } from '../../experiments/model/caveats.ts';

const LEADERS_MAX = 8;
const LINE_LENGTH_MAX = 400;
const UNREAD_KEYS_WARNING =
  'Some keys could not be read at the end, so a lost write could go unnoticed. Check that your cluster recovers after faults.';
const OTHER_CAUSE_NOTE =
  'The hint is about the mistake that this stage aims at. If it does not match the facts above, follow the facts.';
const INCONCLUSIVE_NOTE =
  'This is not evidence of a mistake in your program, but the stage is not passed. Run it again.';
const EXCEPTION_NOTE = 'The exception above may be the reason. Fix it, and run the stage again.';
const VERDICT_WORDS = {
  passed: 'PASSED',
  failed: 'FAILED',
  inconclusive: 'INCONCLUSIVE',
  interrupted: 'INTERRUPTED',
  'not-run': 'not run',
} as const satisfies Record<StageResult['verdict'], string>;
const REASON_LENGTH_MAX = 90;

export function formatTestResult(title: string, result: TestResult): string {
  const isInterrupted = result.trace !== null && result.interrupted;
  const failed = result.disturbedBySleep ? 'inconclusive' : 'failed';
  const verdict = result.ok ? 'passed' : isInterrupted ? 'interrupted' : failed;
  const repeats = describeRepeatsAfterSleep(result.repeatsAfterSleep);
  return formatRun(`${title}: ${formatVerdict(verdict, result)}`, result, repeats ? [[repeats]] : []);
}

/** @param isBrief If true, a stage that passed gets only one line, and another if it left out its pauses. */
export function formatStageResult(result: FinishedStage, isBrief: boolean): string {
  const heading = `Stage ${result.name}: ${formatVerdict(result.verdict, result)}`;
  if (result.ok && isBrief) {
    const omitted = result.notices?.find(({ about }) => about === 'no-pauses');
    return omitted ? `${heading}\n  ${omitted.text}` : heading;
  }
  if (result.ok) return formatRun(heading, result);
  const { unansweredEcho: echo } = result;
  return formatRun(heading, result, [
    echo
      ? [
          'The run above sent reads, because the program did not answer echo either.',
          ...(echo.firstFinding
            ? [
                `On echo: ${escapeToOneLine(echo.firstFinding.text)}`,
                ...formatErrorOutput(echo.firstFinding.said),
              ]
            : []),
        ]
      : [],
    formatStageAdvice(result),
  ]);
}

export function listTestHints(result: TestResult): string[] {
  if (result.trace === null) return [];
  const open = formatCliCommand(`serve "${result.trace.file}"${result.firstFinding ? ' --finding' : ''}`);
  return [`To view the ${result.firstFinding ? 'violation' : 'trace'}: ${open}`];
}

export function listStageHints(result: FinishedStage, isBrief: boolean): string[] {
  const { ok, verdict, name, seed } = result;
  if (ok) return isBrief ? [] : listTestHints(result);
  const repeat = `To repeat only this stage, use --stage ${name}${verdict === 'failed' ? ` --seed ${seed}` : ''}.`;
  return [repeat, ...listTestHints(result)];
}

/** Returns a table with the verdict of each stage. */
export function formatStageTable(results: readonly StageResult[]): string {
  const rows = results.map((result) => {
    const reason = result.verdict === 'not-run' ? '' : (result.reason ?? '');
    return [
      result.name,
      VERDICT_WORDS[result.verdict],
      quote(reason.split('\n', 1).join(), REASON_LENGTH_MAX),
    ];
  });
  return formatTextTable([['Stage', 'Result', 'Reason'], ...rows]);
}

/** @param advice Paragraphs to show after the facts. */
function formatRun(heading: string, result: TestResult, advice: readonly (readonly string[])[] = []): string {
  if (result.trace === null) return joinParagraphs([[heading, result.failure], ...advice]);
  const { firstFinding, atFailure } = result;
  return joinParagraphs([
    [heading, ...listFacts(result).map(([label, text]) => `  ${label.padEnd(12)}${text}`)],
    describeExceptions(result).map((sentence) => quote(sentence)),
    firstFinding ? formatFinding(firstFinding, result) : [],
    atFailure ? formatNodes(atFailure) : [],
    ...advice,
  ]);
}

function formatStageAdvice(result: FinishedStage): string[] {
  const { verdict, hint, section, attempts } = result;
  if (verdict === 'inconclusive')
    return [
      `The stage could not create its situation, or record it, in ${pluralizePlain(attempts, 'attempt')}.`,
      describeExceptions(result).length > 0 ? EXCEPTION_NOTE : INCONCLUSIVE_NOTE,
    ];
  if (verdict !== 'failed' || hint === null) return [];
  return [OTHER_CAUSE_NOTE, `Hint: ${hint}`, `Read: ${section}`];
}

function formatVerdict(verdict: FinishedStage['verdict'], { ok, runs, seed }: TestResult): string {
  if (ok && runs > 1) return `PASSED ${runs} times`;
  return `${VERDICT_WORDS[verdict]}${runs > 1 ? ` in run ${runs}` : ''} (seed ${seed})`;
}

function listFacts(
  result: ScenarioResult & Pick<TestResult, 'causes'>,
): (readonly [label: string, text: string])[] {
  const { failure, findings, elections, operations, rules, trace } = result;
  const leaders = elections.slice(0, LEADERS_MAX).map(({ leader, term }) => `${leader} in term ${term}`);
  if (elections.length > LEADERS_MAX) leaders.push(`and ${elections.length - LEADERS_MAX} more`);
  // Left out are an expectation that repeats the finding, and those about the whole of a run that stopped early.
  const unmet = result.expectations.filter(
    ({ met, judged, measured, step }) =>
      !met && judged !== false && measured !== findings[0]?.text && (failure === null || step !== undefined),
  );
  const history = rules.find(({ id }) => id === 'linearizability')?.verdict ?? 'unknown';
  const { holds, violated } = countOutcomes(rules);
  const facts: (readonly [string, string | false])[] = [
    ['stopped', failure ?? false],
    ...unmet.map(({ text, measured }) => ['not met', escapeToOneLine(`${text}: ${measured}`)] as const),
    ...(result.causes ?? []).map((text) => ['cause', text] as const),
    ['trace', (!trace.complete || trace.gaps > 0) && 'incomplete, so the result is unknown'],
    ['leaders', leaders.length > 0 && leaders.join(', ')],
    [
      'operations',
      `${operations.acknowledged} succeeded, ${operations.failed} failed, ${operations.unknown} unknown`,
    ],
    ['history', history !== 'unknown' && (history === 'holds' ? 'linearizable' : 'NOT linearizable')],
    ['warning', result.ok && history === 'holds' && operations.lost === null && UNREAD_KEYS_WARNING],
    ['rules', holds + violated > 0 && `${holds} hold, ${violated} violated`],
    ...listNoticeTexts(result).map((text) => ['notice', text] as const),
  ];
  return facts.flatMap(([label, text]) => (text === false ? [] : [[label, text] as const]));
}

function formatFinding(
  { rule, text, atMs, events, said }: FindingEvidence,
  { findings, violations }: ScenarioResult,
): string[] {
  const others = [...new Set(findings.map((one) => one.rule))].filter((one) => one !== rule);
  return [
    `${violations > 1 ? `First of ${formatViolationCount({ violations })},` : 'Violation'} at ${time(atMs)}: ${rule}`,
    `  ${escapeToOneLine(text)}`,
    ...events.flatMap((event, at) => [
      ...(text.startsWith(event.text) ? [] : [`  ${time(event.atMs)}  ${quote(event.text)}`]),
      ...(event.own === undefined || event.own === events[at - 1]?.own ? [] : [`      ${quote(event.own)}`]),
    ]),
    ...formatErrorOutput(said),
    ...(others.length === 0 ? [] : [`Also violated: ${others.join(', ')}`]),
  ];
}

function formatErrorOutput(said: readonly SaidLine[]): string[] {
  return [...new Set(said.map(({ node }) => node))].flatMap((node) => [
    `Standard error of ${node} just before:`,
    ...listExcerptTexts(
      said.filter((line) => line.node === node),
      formatLine,
    ).map((text) => `  ${text}`),
  ]);
}

function formatNodes({ atMs, nodes }: FailureEvidence): string[] {
  return [
    `The nodes at ${time(atMs)} (roles and terms are inferred from their messages):`,
    ...nodes.flatMap((report) => [
      `  ${report.node}: ${describeNodeReport(report, atMs)}`,
      ...formatLabelled('last sent', report.lastSent ? [report.lastSent] : [], 'nothing to another node'),
      ...formatLabelled('stderr', report.said, 'nothing'),
    ]),
  ];
}

function formatLabelled(label: string, lines: readonly SaidLine[], ifNone: string): string[] {
  return (lines.length === 0 ? [ifNone] : listExcerptTexts(lines, formatLine)).map(
    (text, at) => `    ${(at === 0 ? label : '').padEnd(11)}${text}`,
  );
}

function formatLine({ atMs, text }: EvidenceLine): string {
  return `${time(atMs)}  ${quote(text)}`;
}

function time(ms: number): string {
  return formatTimestamp(ms * 1e6, 3);
}

function quote(text: string, lengthMax = LINE_LENGTH_MAX): string {
  return escapeToOneLine(text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text);
}

function joinParagraphs(paragraphs: readonly (readonly string[])[]): string {
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n');
}
