/** Formats the result of a scenario run for the terminal. */
import { splitByRule } from '../../explain/findings/finding-groups.ts';
import { describeFindingOrigin, formatViolationCount } from '../../explain/findings/describe-findings.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { formatInteger, formatPercent, formatSize } from '../../text/amounts.ts';
import { pluralize, pluralizePlain } from '../../text/words.ts';
import type { BallotOutcomeCounts } from '../../trace/model/protocols/ballots.ts';
import { toTermTableCell } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { formatDuration, formatTimestamp } from '../../text/time-format.ts';
import { escapeToOneLine } from '../output.ts';
import { countOutcomes } from '../../trace/model/coverage/rule-outcome.ts';
import { formatTextTable } from '../table.ts';
import { describeSleeps } from '../../trace/wording/describe-sleeps.ts';

export function formatScenarioResult(
  scenario: Scenario,
  result: ScenarioResult,
  { memory = false }: { memory?: boolean } = {},
): string {
  const { operations, messages, trace, failure, groups } = result;
  return [
    `${scenario.title}: ${formatVerdict(result)} (seed ${result.seed})`,
    ...(failure === null ? [] : [`  FAILED   ${escapeToOneLine(failure)}`]),
    ...rangeLines(result),
    ...expectationLines(result),
    ...(result.optionHint === undefined ? [] : [`  hint     ${result.optionHint}`]),
    ...findingLines(result),
    ...listNoticeTexts(result).map((text) => `  notice   ${text}`),
    '',
    ...(groups === undefined ? [] : [`Range ${groups.selected} only:`]),
    formatTextTable(result.ballots === undefined ? electionRows(result) : ballotRows(result.ballots)),
    '',
    ...(memory ? memoryLines(result) : []),
    ...downtimeLines(result),
    ...leaderlessLines(result),
    ...nodeDownLines(result),
    ...wholeClusterLines(result),
    ...bugLines(scenario, result),
    `rules       ${formatRuleCounts(result)}`,
    `operations  ${operations.invoked} invoked, ${operations.acknowledged} acknowledged, ${operations.failed} failed, ${operations.unknown} unknown, ${operations.lost ?? 'an unknown number'} lost${operations.underReplicated ? `, ${operations.underReplicated} on fewer disks than a quorum` : ''}`,
    `messages    ${messages.sent} sent, ${messages.delivered} delivered, ${messages.dropped} undelivered`,
    `trace       ${trace.file}: ${groups === undefined ? '' : `range ${groups.selected}, `}${pluralizePlain(trace.events, 'event')}, ${pluralizePlain(trace.gaps, 'gap')}, ${trace.complete ? 'complete' : 'incomplete'}`,
  ].join('\n');
}

/** Says how many ranges were unavailable and for how long, and which range the trace holds. */
function rangeLines({ groups, seed }: ScenarioResult): string[] {
  if (groups === undefined) return [];
  const { count, affected, unrecovered, unavailableShareMax, longestOutageMs, selected } = groups;
  const all = pluralize(count, 'range');
  const longest = formatDuration(longestOutageMs * 1e6);
  const recovery =
    unrecovered === 0
      ? `All recovered; the longest outage lasted ${longest}.`
      : `${pluralize(unrecovered, 'range')} did not recover; the longest outage lasted at least ${longest}.`;
  const answer =
    affected === 0
      ? `No range was unavailable (${all}).`
      : `${formatInteger(affected)} of ${all} had an outage, at most ${formatPercent(unavailableShareMax)} at once. ${recovery}`;
  return [
    `  ranges   ${answer}`,
    `           The trace holds range ${selected}. For another range, add --seed ${seed} --group N.`,
  ];
}

/** Starts the part of the result that describes all ranges again. */
function wholeClusterLines(result: ScenarioResult): string[] {
  const { groups } = result;
  if (groups === undefined) return [];
  const { count, checked, writeLatencyMs, nodeHeartbeats } = groups;
  const followsLines = [downtimeLines, leaderlessLines, nodeDownLines].some(
    (list) => list(result).length > 0,
  );
  return [
    ...(followsLines ? [''] : []),
    `All ranges (${formatInteger(checked)} of ${formatInteger(count)} checked):`,
    ...(writeLatencyMs === null
      ? []
      : [`writes      median ${inMs(writeLatencyMs.p50)} ms, p99 ${inMs(writeLatencyMs.p99)} ms`]),
    ...(nodeHeartbeats === 0
      ? []
      : [
          `liveness    ${pluralizePlain(nodeHeartbeats, 'heartbeat')} between nodes, in addition to the messages below`,
        ]),
  ];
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
      `  finding  ${first.rule}${first.group === undefined ? '' : ` in range ${first.group}`}: ${escapeToOneLine(first.text)}`,
      ...notes.flatMap((note) => (note === undefined ? [] : [`           ${note}`])),
    ];
  });
}

function downtimeLines({ longestDowntime }: ScenarioResult): string[] {
  if (longestDowntime === null) return [];
  const { atMs, ms } = longestDowntime;
  return [
    `downtime    ${formatDuration(ms * 1e6)} from ${formatTimestamp(atMs * 1e6, 3)} was the longest time in which clients got no answer`,
  ];
}

/** Returns each notice once. A node repeats its notice at every restart. */
export function listNoticeTexts({ notices = [], sleeps = [] }: ScenarioResult): string[] {
  return [
    ...new Set(notices.map(({ text }) => escapeToOneLine(text))),
    ...describeSleeps(sleeps.map(({ atMs, ms }) => ({ atNs: atMs * 1e6, forNs: ms * 1e6 }))),
  ];
}

function electionRows({ protocol, elections }: ScenarioResult): (string | number)[][] {
  const words = getVocabulary(protocol);
  const parts = ['detection', 'campaign', words.firstCommit, 'leaderless', 'downtime'];
  return [
    [words.term, 'leader', ...parts.map((part) => `${part} ms`)],
    ...elections.map((election) => [
      toTermTableCell(words, election.term),
      election.leader,
      ...[election.detectionMs, election.campaignMs, election.firstCommitMs, election.leaderlessMs].map(inMs),
      inMs(election.downtimeMs),
    ]),
  ];
}

/** Basic Paxos has no elections, so ballots are listed instead. */
function ballotRows(ballots: readonly BallotOutcomeCounts[]): (string | number)[][] {
  return [
    ['proposer', 'ballots chosen', 'ballots preempted'],
    ...ballots.map(({ node, chosen, outbid }) => [node, chosen, outbid]),
  ];
}

function inMs(ms: number | null): string {
  return ms === null ? '-' : ms.toFixed(1);
}

/** Describes the leaderless periods that did not end with an election. */
function leaderlessLines({ protocol, leaderless }: ScenarioResult): string[] {
  return leaderless
    .filter(({ term }) => term === null)
    .map(({ leader, atMs, ms }) => {
      const lasted = ms === null ? 'until the end' : `for ${inMs(ms)} ms, without an election`;
      const who = leader === null ? 'no node could' : `${leader} could not`;
      return `no leader   ${who} ${getVocabulary(protocol).toCommit} from ${formatTimestamp(atMs * 1e6, 3)} ${lasted}`;
    });
}

/**
 * Names the deliberately injected bug, if any. Without this line, a run in which the bug causes no violation
 * would look like a run of the correct protocol.
 */
function bugLines({ bug }: Scenario, { findings }: ScenarioResult): string[] {
  if (bug === undefined) return [];
  const outcome =
    findings.length > 0
      ? 'planted in every node'
      : `planted in every node, but no rule was violated. Run the scenario bugs/${bug} to trigger it`;
  return [`bug         ${bug}: ${outcome}`];
}

function formatVerdict({ ok, interrupted, expectations }: ScenarioResult): string {
  if (ok)
    return expectations.every(({ skipped }) => skipped)
      ? 'finished, with no expectations to check'
      : 'all expectations met';
  const isBroken = expectations.some(({ met, judged }) => !met && judged !== false);
  if (!interrupted) return 'expectations NOT met';
  return `INTERRUPTED before its steps finished${isBroken ? '; expectations NOT met' : ''}`;
}

/**
 * Lists the expectations. A soak test repeats them every round, so each met expectation is shown once, with
 * its last measurement.
 */
function expectationLines({ expectations }: ScenarioResult): string[] {
  const lines: string[] = [];
  const times = new Map<string, number>();
  for (const { met, text } of expectations) if (met) times.set(text, (times.get(text) ?? 0) + 1);
  for (const { met, text, measured, judged, skipped } of expectations.toReversed()) {
    const count = times.get(text) ?? 0;
    if (judged === false) lines.push(`  unknown  ${text}: ${measured}`);
    else if (!met) lines.push(`  NOT MET  ${text}: ${measured}`);
    else if (times.delete(text))
      lines.push(
        `  ${skipped ? 'skipped' : 'met    '}  ${text}: ${measured}${count > 1 ? ` (last of ${count} checks)` : ''}`,
      );
  }
  return lines.reverse();
}

function formatRuleCounts({ rules, violations }: ScenarioResult): string {
  const { holds, violated, 'not exercised': idle } = countOutcomes(rules);
  const doubts = rules.flatMap(({ id, verdict, reason }) =>
    verdict === 'unknown' ? [`${id}: ${reason ?? 'the evidence is incomplete'}`] : [],
  );
  const counts = `${holds} hold, ${idle > 0 ? `${idle} not exercised, ` : ''}${violated} violated${violations > 0 ? ` (${formatViolationCount({ violations })})` : ''}, ${doubts.length} unknown`;
  return doubts.length === 0 ? counts : [counts, ...doubts].join('\n              ');
}

const ENDINGS: Readonly<Record<string, string>> = {
  kill: 'was killed',
  stop: 'was stopped',
  crash: 'crashed',
};

function nodeDownLines({ downUnasked = [] }: ScenarioResult): string[] {
  return downUnasked.map(({ node, atMs, how, error }) => {
    const why = error === null ? 'the scenario did not request this' : error;
    return `node down   ${node} ${ENDINGS[how] ?? how} at ${formatTimestamp(atMs * 1e6, 3)}: ${why}`;
  });
}

function memoryLines({ memory }: ScenarioResult): string[] {
  if (memory.length === 0) return [];
  const rows = memory.map(({ process: name, firstBytes, maxBytes, lastBytes }) => {
    return [name, ...[firstBytes, maxBytes, lastBytes].map(formatSize)];
  });
  return [formatTextTable([['memory', 'first', 'highest', 'last'], ...rows]), ''];
}
