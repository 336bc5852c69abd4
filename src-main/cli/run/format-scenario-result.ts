/** Formats the result of a scenario run for the terminal. */
import type { LostCampaigns } from '../../explain/elections/load-lost-campaigns.ts';
import { describeFindingOrigin } from '../../explain/findings/describe-findings.ts';
import { splitByRule } from '../../explain/findings/finding-groups.ts';
import type { RunAccount } from '../../explain/summary/opening/load-run-account.ts';
import { describeSuccesses } from '../../explain/wording/operation-totals.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { flattenSteps, getClientCallName } from '../../scenarios/language/step.ts';
import { isSkipped } from '../../scenarios/performing/expectation-result.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { formatInteger, formatPercent } from '../../text/amounts.ts';
import { formatDuration, formatTimestamp } from '../../text/time-format.ts';
import { formatList, pluralize, pluralizePlain } from '../../text/words.ts';
import { isOverload } from '../../trace/model/load/backlog.ts';
import { describeBacklog, formatOverloadTitle } from '../../trace/wording/describe-load.ts';
import { describeSleeps } from '../../trace/wording/describe-sleeps.ts';
import { COLUMNS, formatAnswer, wrapSentences } from '../format-answer.ts';
import { escapeToOneLine } from '../output.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { NODE_FAULT_VERBS } from './event-reporter.ts';
import { listCallRows } from './format-calls.ts';
import { listOpeningSentences } from './format-opening.ts';
import { formatMemoryTable, formatRunDetails } from './format-run-details.ts';
import { formatMeasuredTime } from '../../text/measured-time.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';
import { describeSuspendedChecks } from '../../checks/model/suspended-checks.ts';

interface ResultOptions {
  readonly summary?: RunAccount | undefined;
  readonly campaigns?: LostCampaigns | undefined;
  /** Says what the scenario shows. */
  readonly description?: string | undefined;
  readonly details?: boolean;
  readonly memory?: boolean;
}

export function formatScenarioResult(
  scenario: Scenario,
  result: ScenarioResult,
  { summary, campaigns, description, details = false, memory = false }: ResultOptions = {},
): string {
  const sentences = [
    ...(summary ? listOpeningSentences(summary, result) : []),
    ...describeRanges(result, summary !== undefined),
    ...listChangedRuleNotes(result),
  ];
  const caveats = summary ? listCaveats(summary, result) : [];
  const measured = summary ? measuredLines(summary, scenario, listNoticeTexts(result), details) : [];
  const notices = listNoticeTexts(result).filter((text) => !caveats.some((one) => one.includes(text)));
  return formatAnswer({
    sentences,
    table: [
      wrapSentences([`${scenario.title}: ${formatVerdict(result)} (seed ${result.seed})`]),
      ...(description ? [formatRow('about', description)] : []),
      ...(result.failure === null ? [] : [formatRow('FAILED', result.failure)]),
      ...expectationLines(result, details),
      // The hint is not wrapped, because it has a setting to copy.
      ...(result.optionHint === undefined ? [] : [`  hint     ${result.optionHint}`]),
      ...findingLines(result),
      ...(campaigns ? campaignLines(campaigns) : []),
      ...measured,
      ...(result.longestDowntime ? [formatRow('measured', formatMeasuredTime(result.measured))] : []),
      ...notices.map((text) => formatRow('notice', text)),
    ].join('\n'),
    caveats: [
      ...caveats,
      ...describeOperations(result, summary),
      ...describeNodesDown(result),
      ...describeUnknowns(result),
      ...describeBug(scenario, result),
      ...describeSuspendedChecks(result),
    ],
    details: [
      details ? formatRunDetails(result, summary?.casMismatches) : '',
      memory ? formatMemoryTable(result) : '',
    ],
    next: [],
  });
}

function formatRow(label: string, text: string): string {
  return wrapWithPrefix(text, `  ${label.padEnd(9)}`, COLUMNS);
}

/** With many ranges, the summary's other caveats repeat the lines about ranges. */
function listCaveats(
  { headline, caveats }: RunAccount,
  { groups, backlog, engine }: ScenarioResult,
): string[] {
  if (groups === undefined) return caveats.length === 0 ? [] : [caveats.join(' ')];
  if (backlog === undefined) return [];
  const title = formatOverloadTitle(backlog);
  return [
    ...(isOverload(backlog) && headline !== title ? [`${title}.`] : []),
    describeBacklog(backlog, engine === 'simulation'),
  ];
}

function campaignLines({ lost, isComplete }: LostCampaigns): string[] {
  const texts = [
    ...lost.map(({ text }) => text),
    ...(isComplete ? [] : ['The trace has the later campaigns, which are not listed here.']),
  ];
  return texts.map((text) => formatRow('campaign', text));
}

/** Lists what the faults did to writes and elections, and how the calls of the steps ended. */
function measuredLines(
  { election, writes, calls }: RunAccount,
  { steps }: Scenario,
  notices: readonly string[],
  details: boolean,
): string[] {
  const hasCalls = flattenSteps(steps).some((step) => getClientCallName(step) !== undefined);
  const rows: [string, string][] = [
    ['election', election],
    ['writes', writes],
    ...(hasCalls ? listCallRows(calls, notices, details) : []),
  ];
  return rows.filter(([, text]) => text !== '').map(([label, text]) => formatRow(label, text));
}

function describeOperations({ operations }: ScenarioResult, summary: RunAccount | undefined): string[] {
  const { invoked, acknowledged, unsent, lost, underReplicated } = operations;
  const writes = (count: number): string =>
    pluralize(count, 'acknowledged write was', 'acknowledged writes were');
  return [
    ...(acknowledged < invoked
      ? [`${describeSuccesses(operations, summary?.casMismatches, unsent > 0)}.`]
      : []),
    ...(lost && lost !== summary?.lostWrites ? [`${writes(lost)} lost.`] : []),
    ...(lost === null && acknowledged > 0
      ? ['The run does not show whether acknowledged writes were lost.']
      : []),
    ...(underReplicated ? [`${writes(underReplicated)} on fewer disks than a quorum at the end.`] : []),
  ];
}

function describeUnknowns({ rules, trace }: ScenarioResult): string[] {
  const unknown = rules.filter(({ verdict }) => verdict === 'unknown');
  const [reason, ...otherReasons] = new Set(unknown.map((rule) => rule.reason));
  const why = reason && otherReasons.length === 0 ? `: ${reason}` : '';
  return [
    ...(trace.gaps > 0
      ? [`The trace has ${pluralize(trace.gaps, 'gap')}, in which events were not recorded.`]
      : []),
    ...(unknown.length > 0
      ? [`The verdict is unknown for ${formatList(unknown.map(({ id }) => id))}${why}.`]
      : []),
  ];
}

/** Says how many ranges had an outage and for how long, and which range the trace holds. */
function describeRanges({ groups, findings }: ScenarioResult, hasHeadline: boolean): string[] {
  if (groups === undefined) return [];
  const { count, affected, unrecovered, unavailableShareMax, longestOutageMs, selected } = groups;
  const all = pluralize(count, 'range');
  const longest = formatDuration(longestOutageMs * 1e6);
  const recovery =
    unrecovered === 0
      ? `All recovered; the longest outage lasted ${longest}.`
      : `${pluralize(unrecovered, 'range')} did not recover; the longest outage lasted at least ${longest}.`;
  const peak = formatPercent(unavailableShareMax);
  const held = `The trace holds range ${selected}.`;
  // Without a violation, the headline has the number of ranges and the longest outage.
  if (hasHeadline && findings.length === 0 && affected > 0 && unrecovered === 0)
    return [`At the peak, ${peak} of the ranges were in an outage. All recovered.`, held];
  const answer =
    affected === 0
      ? `No range had an outage (${all}).`
      : `${formatInteger(affected)} of ${all} had an outage, at most ${peak} at once. ${recovery}`;
  return [answer, held];
}

/** Lists the first finding of each rule. */
function findingLines({ findings, rules }: ScenarioResult): string[] {
  return splitByRule(findings).flatMap(({ first }) => {
    const others = (rules.find(({ id }) => id === first.rule)?.violations ?? 1) - 1;
    const notes = [
      describeFindingOrigin(first),
      others > 0 ? `and ${pluralizePlain(others, 'more violation')} of this rule` : undefined,
    ];
    return [
      formatRow(
        'violated',
        `${first.rule}${first.group === undefined ? '' : ` in range ${first.group}`}: ${first.text}`,
      ),
      ...notes.flatMap((note) => (note === undefined ? [] : [formatRow('', note)])),
    ];
  });
}

/** Returns each notice once. A node repeats its notice at every restart. */
export function listNoticeTexts({ notices = [], sleeps = [] }: ScenarioResult): string[] {
  return [
    ...new Set(notices.map(({ text }) => escapeToOneLine(text))),
    ...describeSleeps(sleeps.map(({ atMs, ms }) => ({ atNs: atMs * 1e6, forNs: ms * 1e6 }))),
  ];
}

/**
 * Names the deliberately injected bug, if any. Without this line, a run in which the bug causes no violation
 * would look like a run of the correct protocol.
 */
function describeBug({ bug }: Scenario, { findings }: ScenarioResult): string[] {
  if (bug === undefined) return [];
  const outcome =
    findings.length > 0 ? '' : `, but no rule was violated. Run the scenario bugs/${bug} to trigger it`;
  return [`The bug ${bug} was planted in every node${outcome}.`];
}

function formatVerdict({ ok, interrupted, expectations }: ScenarioResult): string {
  if (ok)
    return expectations.every(isSkipped) ? 'finished, with no expectations to check' : 'all expectations met';
  const isBroken = expectations.some(({ met, judged }) => !met && judged !== false);
  if (!interrupted) return 'expectations NOT met';
  return `INTERRUPTED before its steps finished${isBroken ? '; expectations NOT met' : ''}`;
}

/**
 * Lists the expectations. A soak test repeats them every round, so each met expectation is shown once, with
 * its last measurement if `details` is set.
 */
function expectationLines({ expectations, findings }: ScenarioResult, details: boolean): string[] {
  const lines: string[] = [];
  const times = new Map<string, number>();
  for (const { met, text } of expectations) if (met) times.set(text, (times.get(text) ?? 0) + 1);
  const listed = splitByRule(findings).map(({ first }) => first.text);
  for (const expectation of expectations.toReversed()) {
    const { met, text, measured, judged, atMs } = expectation;
    const count = times.get(text) ?? 0;
    if (met && !times.delete(text)) continue;
    const full = `${text}: ${listed.some((one) => measured.endsWith(one)) ? 'see the violation below' : measured}`;
    if (!met) lines.push(formatRow(judged === false ? 'unknown' : 'NOT MET', full));
    else if (isSkipped(expectation)) lines.push(formatRow('skipped', full));
    else {
      // What a step expects may no longer hold at the end of the run.
      const when = atMs === undefined ? '' : `at ${formatTimestamp(atMs * 1e6, 2)}`;
      const note = count > 1 ? ` (${details ? 'last of ' : ''}${count} checks)` : when && ` (${when})`;
      lines.push(formatRow('met', `${details ? full : text}${note}`));
    }
  }
  return lines.reverse();
}

function describeNodesDown({ downUnasked = [] }: ScenarioResult): string[] {
  return downUnasked.map(({ node, atMs, how, error }) => {
    const why = error === null ? 'the scenario did not request this' : error;
    return `${node} ${NODE_FAULT_VERBS[how] ?? how} at ${formatTimestamp(atMs * 1e6, 3)}: ${why.replace(/\.$/, '')}.`;
  });
}
