/** Says what is known when the logs do not show a cause, and which log or metric would decide. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatList } from '../wording/format.ts';
import { describeWarnings } from './describe-warnings.ts';
import { describeLostQuorum, describeTimeouts, type LeaderLoss } from './leader-loss.ts';
import { selectLinkWarnings, UNREACHABLE_KINDS } from './link-causes.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import type { SystemFamily } from './system-family.ts';
import type { Observation, Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';

const METRICS: Readonly<Record<SystemFamily, string>> = {
  etcd: 'sync latency (etcd_disk_wal_fsync_duration_seconds), CPU usage and packet loss.',
  hashicorp:
    'commit time (raft.commitTime), CPU usage and packet loss. In these logs, a slow disk leaves no line.',
  cockroachdb: 'disk latency, CPU usage and network latency.',
  other: 'sync latency, CPU usage and packet loss.',
};

export function createUnknown(check: string, observations: readonly Observation[] = []): Suspect {
  return { kind: 'unknown', node: null, certainty: 'unknown', observations, check };
}

/** Asks for the logs of the given members that are missing or too short, and for their metrics. */
export function askForMore(logs: LogEvidence, nodes: readonly NodeId[], atNs: number): string {
  const { info } = logs.run;
  const absent = nodes.filter((node) => !logs.hasLog(node));
  if (nodes === info.nodes && info.coverage.clusterSize !== undefined) absent.push('any other node');
  const short = nodes.filter((node) => logs.hasLog(node) && !logs.showsRoles(node, atNs));
  const metrics = METRICS[logs.family];
  if (absent.length > 0)
    return `The ${absent.length > 1 ? 'logs' : 'log'} of ${formatList(absent)} at that time. Then the metrics: ${metrics}`;
  if (short.length > 0)
    return `A fuller log of ${formatList(short)}: at level INFO, from a minute before until a minute after. Then the metrics: ${metrics}`;
  const filtered = nodes.filter((node) =>
    logs.run.logs?.some((log) => log.node === node && log.mayBeFiltered),
  );
  if (filtered.length > 0)
    return `The whole log of ${formatList(filtered)}, if these lines were filtered. Then the host journal and the metrics: ${metrics}`;
  return `The host journal and the metrics of ${formatList(nodes) || 'each node'}: ${metrics}`;
}

/** Narrows an unknown cause to the one member that all timeouts name, if it logged none itself. */
export function narrowToUnreachable(
  logs: LogEvidence,
  unknown: Suspect,
  timeouts: readonly Warning[],
): Suspect {
  const [node, other] = new Set(timeouts.map(({ peer }) => peer));
  if (node === undefined || other !== undefined) return unknown;
  const log = logs.hasLog(node) ? 'the journal of its host' : 'its log and the journal of its host';
  return {
    ...unknown,
    node,
    title: ['Unknown: path, machine or pause', 'of'],
    check: `Whether the path to ${node} failed, its machine was down, or its process was paused. See ${log}.`,
  };
}

export function explainUnknownLoss(logs: LogEvidence, loss: LeaderLoss): Suspect {
  const { leader, firstNs, lastNs, hasLostQuorum } = loss;
  const untilNs = lastNs + WINDOW_NS.connectionTimeout;
  const timeouts = selectLinkWarnings(
    logs.warnings(UNREACHABLE_KINDS, firstNs - WINDOW_NS.clockError, untilNs),
    leader,
  );
  const own = logs
    .warnings(
      ['peer-silent', 'disk-error', 'higher-term'],
      firstNs - WINDOW_NS.clockError,
      lastNs + WINDOW_NS.clockError,
      leader,
    )
    .filter(({ about, worstNs }) => about !== 'peer-silent' || worstNs !== undefined);
  const comment = (warnings: readonly Warning[], remark: string): Observation[] =>
    describeWarnings(warnings).map((one) => ({ ...one, text: `${one.text} ${remark}` }));
  const syncs = logs.warnings(['slow-disk'], firstNs - WINDOW_NS.clockError, lastNs);
  const unknown = createUnknown(askForMore(logs, hasLostQuorum ? logs.run.info.nodes : [leader], firstNs), [
    ...describeWarnings(own),
    ...describeLostQuorum(loss),
    ...comment(syncs, 'One slow follower alone does not cost the leader its quorum.'),
    ...describeWarnings(timeouts),
    ...describeTimeouts(logs, loss),
  ]);
  return timeouts.every(({ peer }) => peer === leader)
    ? narrowToUnreachable(logs, unknown, timeouts)
    : unknown;
}
