/** Formats the tables and counts that `run --details` and `run --memory` add. */
import { formatViolationCount } from '../../explain/findings/describe-findings.ts';
import { formatLongestWait } from '../../explain/wording/client-wait.ts';
import type { CasMismatches } from '../../explain/wording/operation-totals.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { formatInteger, formatSize } from '../../text/amounts.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { pluralizePlain } from '../../text/words.ts';
import { countOutcomes } from '../../trace/model/coverage/rule-outcome.ts';
import type { BallotOutcomeCounts } from '../../trace/model/protocols/ballots.ts';
import { toTermTableCell } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { formatTextTable } from '../table.ts';

/** @param mismatches The failed operations that were answered. */
export function formatRunDetails(result: ScenarioResult, mismatches?: CasMismatches): string {
  const { operations, messages, trace, groups } = result;
  return [
    ...(groups === undefined ? [] : [`Range ${groups.selected} only:`]),
    formatTextTable(result.ballots === undefined ? electionRows(result) : ballotRows(result.ballots)),
    '',
    ...leaderlessLines(result),
    ...wholeClusterLines(result),
    ...clientLines(result),
    `rules       ${formatRuleCounts(result)}`,
    `operations  ${operations.unsent > 0 ? `${operations.unsent} never sent, ` : ''}${operations.invoked} invoked, ${operations.acknowledged} acknowledged, ${operations.failed} failed${mismatches?.count ? ' or found another value' : ''}, ${operations.unknown} unknown, ${operations.lost ?? 'an unknown number'} lost${operations.underReplicated ? `, ${operations.underReplicated} on fewer disks than a quorum` : ''}`,
    `messages    ${messages.sent} sent, ${messages.delivered} delivered, ${messages.dropped} undelivered`,
    `trace       ${trace.file}: ${groups === undefined ? '' : `range ${groups.selected}, `}${pluralizePlain(trace.events, 'event')}, ${pluralizePlain(trace.gaps, 'gap')}, ${trace.complete ? 'complete' : 'incomplete'}`,
  ].join('\n');
}

/** Starts the part of the result that describes all ranges again. */
function wholeClusterLines(result: ScenarioResult): string[] {
  const { groups } = result;
  if (groups === undefined) return [];
  const { count, checked, nodeHeartbeats } = groups;
  return [
    ...(leaderlessLines(result).length > 0 ? [''] : []),
    `All ranges (${formatInteger(checked)} of ${formatInteger(count)} checked):`,
    ...(nodeHeartbeats === 0
      ? []
      : [
          `liveness    ${pluralizePlain(nodeHeartbeats, 'heartbeat')} between nodes, in addition to the messages below`,
        ]),
  ];
}

function clientLines({
  longestDowntime,
  writeLatencyMs,
  readLatencyMs,
  throughput,
}: ScenarioResult): string[] {
  if (longestDowntime === null) return [];
  const { atMs, ms, isLowerBound = false } = longestDowntime;
  const format = (latency: NonNullable<typeof writeLatencyMs>): string =>
    `median ${inMs(latency.p50, latency.isMedianLowerBound)} ms, p99 ${inMs(latency.p99, latency.isP99LowerBound)} ms`;
  return [
    `clients     waited ${formatLongestWait({ waitedNs: ms * 1e6, isOpen: isLowerBound })} from ${formatTimestamp(atMs * 1e6, 3)}`,
    ...(writeLatencyMs
      ? [`writes      ${format(writeLatencyMs)}, ${(throughput ?? 0).toFixed(1)} per second`]
      : []),
    ...(readLatencyMs ? [`reads       ${format(readLatencyMs)}`] : []),
  ];
}

function electionRows({ protocol, elections }: ScenarioResult): (string | number)[][] {
  const words = getVocabulary(protocol);
  const parts = ['detection', 'campaign', words.firstCommit, 'total', 'longest wait'];
  return [
    [words.term, 'leader', ...parts.map((part) => `${part} ms`), 'messages'],
    ...elections.map((election) => [
      toTermTableCell(words, election.term),
      election.leader,
      ...[election.detectionMs, election.campaignMs, election.firstCommitMs, election.leaderlessMs].map(
        (ms) => inMs(ms),
      ),
      inMs(election.downtimeMs, election.isDowntimeOpen),
      election.messages ?? '-',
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

function inMs(ms: number | null, isLowerBound = false): string {
  return ms === null ? '-' : `${isLowerBound ? '≥ ' : ''}${ms.toFixed(1)}`;
}

/** Describes the leaderless periods that did not end with an election. */
function leaderlessLines({ protocol, leaderless }: ScenarioResult): string[] {
  return leaderless
    .filter(({ term }) => term === null)
    .map(({ leader, atMs, ms }) => {
      const lasted = ms === null ? 'until the end' : `for ${inMs(ms)} ms, without an election`;
      const who = leader === null ? 'no node could' : `${leader} could not`;
      return `outage      ${who} ${getVocabulary(protocol).toCommit} from ${formatTimestamp(atMs * 1e6, 3)} ${lasted}`;
    });
}

function formatRuleCounts({ rules, violations }: ScenarioResult): string {
  const { holds, violated, 'not exercised': idle } = countOutcomes(rules);
  const doubts = rules.flatMap(({ id, verdict, reason }) =>
    verdict === 'unknown' ? [`${id}: ${reason ?? 'the evidence is incomplete'}`] : [],
  );
  const counts = `${holds} hold, ${idle > 0 ? `${idle} not exercised, ` : ''}${violated} violated${violations > 0 ? ` (${formatViolationCount({ violations })})` : ''}, ${doubts.length} unknown`;
  return doubts.length === 0 ? counts : [counts, ...doubts].join('\n              ');
}

export function formatMemoryTable({ memory }: ScenarioResult): string {
  if (memory.length === 0) return '';
  const rows = memory.map(({ process: name, firstBytes, maxBytes, lastBytes }) => {
    return [name, ...[firstBytes, maxBytes, lastBytes].map(formatSize)];
  });
  return formatTextTable([['memory', 'first', 'highest', 'last'], ...rows]);
}
