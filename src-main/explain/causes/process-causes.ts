/** Finds out from server logs why a member went down. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventOf, Nanoseconds, ServerWarningKind } from '../../trace/model/events.ts';
import { describeConnections } from './describe-connections.ts';
import { describeWarnings } from './describe-warnings.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import { blameMembers, findFailureWarnings } from './member-causes.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import { observe, type Observation, type Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { MISMATCH_KINDS, UNREACHABLE_KINDS } from './link-causes.ts';

type Exit = EventOf<'process-exited'>;

/** The warnings that name the reason for a fatal error, in order of precedence. */
const FATAL_REASONS: readonly (readonly [
  ServerWarningKind,
  Pick<Suspect, 'kind' | 'title' | 'check' | 'remedy'>,
])[] = [
  ['out-of-memory', { kind: 'out-of-memory' }],
  ['no-space', { kind: 'out-of-space' }],
  ['clock', { kind: 'clock' }],
  ['slow-disk', { kind: 'slow-disk' }],
  ['cluster-mismatch', { kind: 'misconfiguration', remedy: 'etcd-wrong-cluster' }],
  ['membership', { kind: 'misconfiguration' }],
  ['certificate', { kind: 'misconfiguration', check: SPECIFIC_CHECKS.certificate }],
  ['disk-error', { kind: 'restart', title: ['Disk error', 'on'], check: SPECIFIC_CHECKS.diskError }],
];
/** These explain a failure even if its fatal line is missing. */
const ENDING_KINDS: readonly ServerWarningKind[] = ['out-of-memory', 'no-space', 'disk-error'];

/** Returns when the member received the signal to stop, or the time of its exit if that is not known. */
export function getShutdownStartNs(exit: Exit): Nanoseconds {
  return exit.atNs - (exit.shutdownNs ?? 0);
}

/**
 * Returns when the fatal error began from which a member had not restarted by `atNs`, or infinity. A panic has no
 * time of its own. It gets that of the line before it, which can be much earlier.
 */
export function findFatalNs(logs: LogEvidence, node: NodeId, atNs: Nanoseconds): Nanoseconds {
  const fatalNs = logs.warnings(['fatal'], -Infinity, atNs, node).at(-1)?.toNs ?? Infinity;
  const hasRestarted = logs.run.faults.some(
    ({ targets, toNs }) => targets.includes(node) && toNs !== null && fatalNs < toNs && toNs < atNs,
  );
  return hasRestarted ? Infinity : fatalNs - WINDOW_NS.sameFailure;
}

/** Explains an exit. A fatal line outranks the exit itself, which is only its consequence. */
export function explainExit(logs: LogEvidence, exit: Exit): Suspect[] {
  const { node, atNs, reason } = exit;
  const previousNs = Math.min(
    (logs.exits(node, -Infinity, atNs - 1).at(-1)?.atNs ?? -Infinity) + WINDOW_NS.reaction,
    atNs - WINDOW_NS.sameLine,
  );
  const fromNs = Math.max(Math.min(atNs - WINDOW_NS.explainsExit, findFatalNs(logs, node, atNs)), previousNs);
  // An exit that only the next start reveals is not explained by the failure of that start.
  const startedNs = exit.via === 'derived' ? logs.outageAt(node, atNs)?.toNs : undefined;
  const toNs = Math.min(atNs + WINDOW_NS.sameFailure, startedNs ?? Infinity);
  const failure =
    reason === 'stopped'
      ? blameMembers(logs.warnings(['removed-member', 'sealed'], atNs - WINDOW_NS.sameEvent, atNs, node))[0]
      : explainFailure(logs, node, fromNs, toNs, true);
  if (failure?.certainty === 'logged') {
    const bound = exit.untold?.some((what) => what !== 'reason') ? ({ bound: 'after' } as const) : {};
    return [{ ...failure, observations: failure.observations.map((one) => ({ ...one, ...bound })) }];
  }
  return [...(failure ? [failure] : []), describeExit(logs, exit)];
}

/**
 * Explains a failure that the member logged in an interval.
 *
 * @param hasEnded True if its process is known to have ended.
 */
export function explainFailure(
  logs: LogEvidence,
  node: NodeId,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  hasEnded: boolean,
): Suspect | undefined {
  const fatal = logs.warnings(['fatal'], fromNs, toNs, node).slice(-1);
  const fatalNs = fatal[0]?.toNs;
  const [stated] = blameMembers(
    fatal
      .flatMap(({ toNs: atNs }) => findFailureWarnings(logs, atNs - WINDOW_NS.sameEvent, atNs, node))
      .filter(({ ends }) => ends === 'process'),
  );
  // That the start failed says less than any reason for it.
  if (stated !== undefined && stated.warning !== 'failed-start') return stated;
  for (const [about, cause] of FATAL_REASONS) {
    // Only CockroachDB ends because of a clock offset or a stalled disk.
    if ((about === 'clock' || about === 'slow-disk') && logs.family !== 'cockroachdb') continue;
    if (about === 'disk-error' && !hasEnded && fatalNs === undefined) continue;
    const reasons = logs.warnings([about], fromNs, toNs, node);
    const last = reasons.filter((reason) => fatalNs !== undefined && isLoggedAt(reason, fatalNs));
    const found = last.length > 0 || !ENDING_KINDS.includes(about) ? last : reasons;
    if (found.length === 0) continue;
    // A warning just before a fatal line may be chance. Only a line that has both states the cause.
    const isStated = found.some(({ ends }) => ends === 'process') || about === 'out-of-memory';
    const observations = describeWarnings([...found, ...fatal]);
    return { ...cause, node, certainty: isStated ? 'logged' : 'likely', observations };
  }
  if (fatalNs === undefined || stated !== undefined) return stated;
  return {
    kind: 'restart',
    node,
    certainty: 'logged',
    title: ['Crash', 'of'],
    check: SPECIFIC_CHECKS.fatal,
    observations: describeWarnings(fatal),
  };
}

function isLoggedAt({ toNs }: Warning, atNs: Nanoseconds): boolean {
  return Math.abs(toNs - atNs) <= WINDOW_NS.reaction;
}

function describeExit(logs: LogEvidence, exit: Exit): Suspect {
  const { node, atNs, reason, via } = exit;
  const refusals = findRefusals(logs, node, atNs - WINDOW_NS.sameFailure, atNs + WINDOW_NS.explainsExit);
  const started = logs.events('node-started', atNs, Infinity, node).slice(0, 1);
  const isStop = reason === 'stopped';
  const isUnclear = exit.untold?.includes('reason') === true;
  const isRestarted = started.length > 0 || typeof logs.outageAt(node, atNs)?.toNs === 'number';
  return {
    kind: 'restart',
    node,
    certainty: via === 'derived' ? 'likely' : 'logged',
    title: [
      isUnclear ? 'Crash or shutdown' : isStop ? (isRestarted ? 'Restart' : 'Shutdown') : 'Crash',
      'of',
    ],
    ...(!isStop && { check: SPECIFIC_CHECKS.crash }),
    observations: [
      {
        ...observe(
          exit,
          isUnclear
            ? 'Its log does not say why it went down.'
            : isStop
              ? 'It shut down.'
              : 'Its process ended with no shutdown message.',
          node,
        ),
        atNs: getShutdownStartNs(exit),
        ...(via === 'derived' && { bound: 'before' }),
      },
      ...describeWarnings(refusals),
      ...started.filter((one) => one.via === 'log').map((one) => observe(one, 'It started again.')),
    ],
  };
}

function findRefusals(logs: LogEvidence, node: NodeId | null, fromNs: number, toNs: number): Warning[] {
  return logs.warnings(['peer-refused'], fromNs, toNs).filter(({ peer = null }) => peer === node);
}

/**
 * Infers from refused connections that a member's process was gone. Its machine was up, or it would not have
 * refused them. A member that logged meanwhile was running, and a firewall refused them.
 *
 * @param node Null for the peers that the logs name only by an unknown address.
 */
export function explainRefusals(
  logs: LogEvidence,
  node: NodeId | null,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): Suspect | undefined {
  const refusals = findRefusals(logs, node, fromNs, toNs).filter((one) => {
    if (node === null) return true;
    const sinceNs = Math.max(one.fromNs, fromNs) + WINDOW_NS.lastLines;
    const started = logs.events('node-started', one.fromNs, toNs, node).find(({ via }) => via === 'log');
    return !logs.hasLogged(node, sinceNs, started ? started.atNs - 1 : toNs);
  });
  return refusals.length === 0 ? undefined : blameMissingProcess(node, describeWarnings(refusals));
}

function blameMissingProcess(node: NodeId | null, observations: readonly Observation[]): Suspect {
  return {
    kind: 'restart',
    node,
    certainty: 'likely',
    title: ['Crash or shutdown', 'of'],
    check: `The log of ${node ?? 'that peer'} and the journal of its host, for why its process ended.`,
    observations,
  };
}

/**
 * Infers that the process of an etcd member was gone at a time, because its connection to the leader had closed and
 * none timed out. That proves little alone, so use it only if the leader is known to have lacked another member.
 */
export function explainClosedLink(
  logs: LogEvidence,
  leader: NodeId,
  node: NodeId,
  atNs: Nanoseconds,
): Suspect | undefined {
  const links = logs.events('link', -Infinity, Infinity, leader).filter(({ peer }) => peer === node);
  const closed = links.findLast((link) => link.atNs <= atNs);
  if (logs.family !== 'etcd' || closed?.state !== 'down') return undefined;
  const reopenedNs = links.find((link) => link.atNs > atNs)?.atNs ?? Infinity;
  const untilNs = Math.min(reopenedNs, atNs + WINDOW_NS.firstProbe);
  const hasOtherErrors = logs
    .warnings([...UNREACHABLE_KINDS, ...MISMATCH_KINDS], closed.atNs - WINDOW_NS.reaction, untilNs)
    .some(({ peer }) => peer === node);
  if (hasOtherErrors || logs.showsRoles(node, atNs) || logs.hasLogged(node, atNs, untilNs)) return undefined;
  const connections = { how: 'closed', peers: [node] } as const;
  return blameMissingProcess(node, [
    { ...observe(closed, describeConnections(connections)), connections },
    ...describeWarnings(findRefusals(logs, node, closed.atNs, untilNs)),
  ]);
}

/**
 * Infers that a member's process was gone at a time, because the next thing that it logged is a start. The log of
 * a replaced pod has nothing of the previous process.
 */
export function explainLaterStart(logs: LogEvidence, node: NodeId, atNs: Nanoseconds): Suspect | undefined {
  const started = logs.events('node-started', atNs, Infinity, node).find(({ via }) => via === 'log');
  if (started === undefined || logs.hasLogged(node, atNs, started.atNs - 1)) return undefined;
  const timeouts = logs.warnings(UNREACHABLE_KINDS, atNs, started.atNs).filter(({ peer }) => peer === node);
  return {
    kind: 'restart',
    node,
    certainty: 'likely',
    check: `The log of the previous process of ${node} and the events of its host or pod, for why it ended.`,
    observations: [observe(started, 'It started again.'), ...describeWarnings(timeouts)],
  };
}

/** Explains why a member was down at a time. Returns an empty list if the logs do not show that it was. */
export function explainOutage(logs: LogEvidence, node: NodeId, atNs: Nanoseconds): Suspect[] {
  const outage =
    logs.outageAt(node, atNs + WINDOW_NS.reaction) ?? logs.outageAt(node, atNs - WINDOW_NS.clockError);
  const [exit] = outage
    ? logs.exits(node, outage.fromNs - WINDOW_NS.sameFailure, outage.toNs ?? Infinity)
    : [];
  if (exit) return explainExit(logs, exit);
  return explainRecentRefusals(logs, node, atNs);
}

/** Explains that a member was down at a time by the refusals around it, unless it had answered again. */
export function explainRecentRefusals(logs: LogEvidence, node: NodeId | null, atNs: Nanoseconds): Suspect[] {
  const fromNs = atNs - WINDOW_NS.probe;
  const link = logs.events('link', fromNs, atNs).findLast(({ peer }) => peer === node);
  const refused = explainRefusals(logs, node, fromNs, atNs + WINDOW_NS.electionTimeout);
  return refused && link?.state !== 'up' ? [refused] : [];
}
