/** Builds the tooltip for the item under the pointer: a title and a few lines of detail. */
import {
  formatDuration,
  formatMilliseconds,
  formatTimestamp,
  FULL_COVERAGE,
  formatInteger,
  RAFT_VOCABULARY,
  replaceUnprintable,
} from '../../../src-main/api/index.ts';
import type { Coverage, OperationBucket, ProtocolVocabulary } from '../../../src-main/api/index.ts';
import { formatElectionTitle, formatQuorumLossTitle } from '../../../src-main/explain/drawing/spans.ts';
import {
  formatElectionBreakdown,
  formatQuorumLossDuration,
} from '../../../src-main/explain/wording/election-times.ts';
import {
  describeBallotOutcome,
  describeBallotHistory,
  listSlotTitlesLongestFirst,
} from '../../../src-main/explain/wording/ballots.ts';
import { formatFaultTitle, formatFaultParameterLines } from '../../../src-main/explain/wording/faults.ts';
import { pluralize } from '../../../src-main/explain/wording/format.ts';
import { getRuleName } from '../../../src-main/explain/wording/verdicts.ts';
import type { TimelineHitTestResult } from '../../../src-main/explain/timeline/hit-test.ts';
import { describeDeliveryStatus } from '../../../src-main/explain/timeline/arrows.ts';
import { formatLogCause } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { listSyncLabels } from '../../../src-main/explain/timeline/faults/slow-syncs.ts';
import { LANE_MARKER_LABELS } from '../../../src-main/explain/timeline/lane-marks.ts';
import { describeSegment } from '../../../src-main/explain/timeline/segments.ts';
import { formatOperationLatency } from '../../../src-main/explain/writes/operation-latency.ts';

interface TooltipText {
  readonly title: string;
  readonly lines: readonly string[];
  /** True if the lines are sentences instead of values. */
  readonly isProse?: true;
}

const EVIDENCE_MAX = 3;

/** Returns the tooltip for an item, or null if it has none. `write` formats timestamps as the ruler does. */
export function buildTooltipText(
  hit: TimelineHitTestResult,
  buckets: readonly OperationBucket[],
  write: (atNs: number) => string = formatTimestamp,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
  coverage: Coverage = FULL_COVERAGE,
): TooltipText | null {
  switch (hit.kind) {
    case 'message': {
      const { message } = hit;
      const endNs = message.deliveredNs ?? message.arrivedNs;
      const entries =
        message.entries > 0 ? ` · ${pluralize(message.entries, words.entry, words.entries)}` : '';
      const granted = message.granted === null ? '' : message.granted ? ' · granted' : ' · rejected';
      const fate = `${describeDeliveryStatus(message.fate)}${message.reason ? `: ${message.reason}` : ''}`;
      return {
        title: `${message.type} ${message.from} → ${message.to}`,
        lines: [
          `${words.named(message.term)}${entries}${granted}`,
          `sent ${write(message.sentNs)}`,
          endNs === null ? fate : `${fate} after ${formatDuration(endNs - message.sentNs)}`,
        ].filter(Boolean),
      };
    }
    case 'election':
      return {
        title: formatElectionTitle(hit.election, words),
        lines: [formatElectionBreakdown(hit.election, words, coverage)],
      };
    case 'interruption':
      return {
        title: formatQuorumLossTitle(hit.period, words),
        lines: [formatQuorumLossDuration(hit.period, words, coverage)],
      };
    case 'contest':
      return {
        title: listSlotTitlesLongestFirst(hit.contest, words)[0] ?? '',
        lines:
          hit.contest.toNs === null ? [] : [`took ${formatDuration(hit.contest.toNs - hit.contest.fromNs)}`],
      };
    case 'ballot': {
      const { ballot, slot } = hit.ballot;
      return {
        title: `${words.named(ballot)}, slot ${slot}: ${describeBallotOutcome(hit.ballot, words)}`,
        lines: [`started ${write(hit.ballot.begunNs)}`, describeBallotHistory(hit.ballot, words)],
      };
    }
    case 'ballots': {
      const { lane, chosen, outbid } = hit.run;
      return {
        title: `${lane.node}: ${pluralize(chosen, 'ballot')} chosen, ${formatInteger(outbid)} preempted`,
        lines: ['double-click to zoom in'],
      };
    }
    case 'fault': {
      const { fault } = hit;
      const length =
        fault.toNs === null ? 'still active' : `lasted ${formatDuration(fault.toNs - fault.fromNs)}`;
      return {
        title: formatFaultTitle(fault),
        lines: [`from ${write(fault.fromNs)}`, length, ...formatFaultParameterLines(fault.parameters)],
      };
    }
    case 'cause': {
      const { fromNs, toNs, evidence } = hit.cause;
      const when =
        toNs > fromNs ? `from ${write(fromNs)} for ${formatDuration(toNs - fromNs)}` : `at ${write(fromNs)}`;
      return {
        title: replaceUnprintable(formatLogCause(hit.cause)),
        lines: [
          `Diagnosed from the logs, ${when}.`,
          ...evidence.slice(0, EVIDENCE_MAX).map(replaceUnprintable),
        ],
        isProse: true,
      };
    }
    case 'sync': {
      const { sync } = hit.span;
      return {
        title: `${sync.node}: ${listSyncLabels(sync)[0]}`,
        lines: [`from ${write(sync.fromNs)}`, `until ${write(sync.toNs)}`],
      };
    }
    case 'refused': {
      const { event, text } = hit.detail;
      return { title: 'Rejected', lines: [`at ${write(event.atNs)}`, text] };
    }
    case 'mark': {
      const { mark } = hit.placed;
      const more = mark.count > 1 ? [`and ${mark.count - 1} more: zoom in to see them`] : [];
      return {
        title: `${mark.node}: ${LANE_MARKER_LABELS[mark.kind]}`,
        lines: [`at ${write(mark.atNs)}`, replaceUnprintable(mark.text), ...more],
      };
    }
    case 'segment': {
      const { fromNs, toNs } = hit.segment;
      const length = toNs === null ? 'to the end of the run' : `for ${formatDuration(toNs - fromNs)}`;
      return { title: describeSegment(hit.segment, words), lines: [`from ${write(fromNs)}`, length] };
    }
    case 'finding':
      return {
        title: getRuleName(hit.finding.rule),
        lines: [`at ${write(hit.finding.atNs)}`, hit.finding.text],
      };
    case 'operation': {
      const { operation } = hit;
      const { invokedNs, outcome } = operation;
      const latency = formatOperationLatency(operation);
      const took = latency === undefined ? '' : ` after ${latency}`;
      return {
        title: `${operation.call} ${operation.key} by ${operation.client}`,
        lines: [`called ${write(invokedNs)}`, `${outcome}${took}`],
      };
    }
    case 'clients': {
      const bucket = buckets.find(({ fromNs, toNs }) => hit.atNs >= fromNs && hit.atNs < toNs);
      if (!bucket) return null;
      const width = formatDuration(bucket.toNs - bucket.fromNs);
      const latency =
        bucket.p50Ms === null
          ? []
          : [
              `p50 ${formatMilliseconds(bucket.p50Ms)} · p99 ${formatMilliseconds(bucket.p99Ms ?? bucket.p50Ms)}`,
            ];
      const trouble =
        bucket.failed + bucket.unknown > 0
          ? [`${formatInteger(bucket.failed)} failed · ${formatInteger(bucket.unknown)} unknown`]
          : [];
      return {
        title: `${formatInteger(bucket.acknowledged)} acknowledged in ${width}`,
        lines: [...latency, ...trouble],
      };
    }
    case 'ruler':
      return null;
  }
}
