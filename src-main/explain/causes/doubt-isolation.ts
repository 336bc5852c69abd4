/** Recognises a member without a quorum whose log alone cannot show where the fault is. */
import type { NodeId } from '../../consensus/replica.ts';
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { formatList } from '../wording/format.ts';
import { describeWarnings } from './describe-warnings.ts';
import { UNREACHABLE_KINDS } from './link-causes.ts';
import type { LogEvidence } from './log-evidence.ts';
import type { Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';
import { createUnknown } from './unknown-cause.ts';
import { isQuorumAt } from './voter-history.ts';

/**
 * A member logs the same errors whether its peers' machines are off or it is cut off. If only its own errors support
 * the suspects, and it had no quorum, this replaces them with a cause that names both possibilities.
 */
export function doubtIsolation(logs: LogEvidence, incident: ClaimedIncident, suspects: Suspect[]): Suspect[] {
  if (!suspects.every(({ kind }) => kind === 'network' || kind === 'unknown')) return suspects;
  const cited = suspects.flatMap(({ observations }) => observations.flatMap(({ events }) => events));
  const timeouts = cited.filter((one) => one.kind === 'complaint' && UNREACHABLE_KINDS.includes(one.about));
  const [node, otherWitness] = new Set(timeouts.map(({ source }) => source));
  if (node === undefined || otherWitness !== undefined) return suspects;

  const firstNs = Math.min(...timeouts.map(({ atNs }) => atNs));
  const untilNs = Math.max(firstNs, incident.toNs ?? Infinity);
  const errors = logs.warnings(
    [...UNREACHABLE_KINDS, 'peer-refused'],
    incident.atNs - WINDOW_NS.probe,
    untilNs,
    node,
  );
  const peers = logs.run.info.nodes.filter((peer) => peer !== node);
  const unreached = peers.filter((peer) => errors.some((one) => one.peer === peer));
  const hadNoQuorum =
    unreached.filter((peer) => logs.voters.includes(peer)).length > logs.tolerated ||
    selectClaims(incident.claims, 'failed-elections').some(
      (claim) => claim.node === node && incident.kind === 'no-leader',
    ) ||
    selectClaims(incident.claims, 'leader-lost').some(
      (loss) => loss.node === node && loss.how === 'lost-quorum',
    );
  if (!hadNoQuorum || werePeersRunning(logs, incident, node, firstNs)) return suspects;

  const others = logs.run.info.coverage.clusterSize === undefined ? formatList(peers) : 'the other nodes';
  const check = `Whether ${others} are running. If they are, the firewalls, routes and DNS between them and ${node}. One log cannot tell the two cases apart, so add theirs.`;
  const rest = suspects
    .flatMap(({ observations }) => observations)
    .filter(({ events }) => !events.some((one) => timeouts.includes(one)));
  return [
    {
      ...createUnknown(check, [...describeWarnings(errors), ...rest]),
      withoutQuorum: node,
      title: `No quorum: peers down, or ${node} cut off`,
    },
  ];
}

/** True if the logs suggest that enough peers for a quorum were running when `node` first failed to connect. */
function werePeersRunning(
  logs: LogEvidence,
  { kind, atNs, toNs }: ClaimedIncident,
  node: NodeId,
  firstErrorNs: Nanoseconds,
): boolean {
  const { elections, info } = logs.run;
  const next = elections.find(({ electedNs }) => electedNs >= atNs);
  // The peers kept their leader, or elected one without this member. hashicorp/raft does not log its votes.
  if (next === undefined && kind === 'no-leader' && toNs !== null) return true;
  if (next !== undefined && logs.family !== 'hashicorp' && !next.voters.includes(node)) return true;
  const untilNs = Math.min(firstErrorNs + WINDOW_NS.probe, next?.firstCandidacyNs ?? Infinity);
  // Only the loss of a leader shows when the trouble began.
  const links =
    kind === 'leader-lost' ? logs.events('link', firstErrorNs, atNs + WINDOW_NS.reboot, node) : [];
  const running = info.nodes.filter(
    (member) =>
      member === node ||
      logs.showsRoles(member, firstErrorNs) ||
      logs.hasLogged(member, firstErrorNs, untilNs) ||
      logs.events('refuse', firstErrorNs, untilNs, member).length > 0 ||
      links.some(({ peer, state }) => peer === member && state === 'up'),
  );
  return isQuorumAt(logs.run, atNs, 'elect', running);
}
