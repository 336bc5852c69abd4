/** Lays out the causes of an incident and their evidence. */
import { selectClaims, type Cause, type CauseEvidence } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { EventId } from '../../trace/model/events.ts';
import { describeConnections } from '../causes/describe-connections.ts';

const ROLE_LABELS: Readonly<Record<Cause['role'], string>> = {
  began: 'Together with',
  prolonged: 'Prolonged by',
  alternative: 'Also possible',
};

/**
 * Returns the causes of an incident, each with a label for its role. Advice is given only once, after the last cause
 * to which it applies, and not for a fault that the user injected. The row names such a fault, so it is listed only if it
 * has further evidence.
 */
export function listCauses(incident: Incident): (Cause & { readonly label: string })[] {
  const causes = joinLostMajority(incident);
  const listed = causes.map((cause, index) => {
    const isLast = causes.findLastIndex(({ check }) => check === cause.check) === index;
    return {
      ...cause,
      evidence: cause.evidence.filter(({ isInjection }) => !isInjection || !isInRow(cause, incident)),
      label: index === 0 ? 'Cause' : ROLE_LABELS[cause.role],
      check: isLast && cause.injected.length === 0 ? cause.check : '',
    };
  });
  return listed.filter(
    ({ evidence, kind }) => !incident.why.isInjected || (evidence.length > 0 && kind !== 'transfer'),
  );
}

/** Returns the events that show how long a cause lasted. A slow disk includes the syncs that followed the outage. */
export function listCauseEvents({ kind, node, evidence }: Cause, { claims }: Incident): EventId[] {
  const syncs = selectClaims(claims, 'slow-syncs').filter(
    (claim) => kind === 'slow-disk' && claim.node === node,
  );
  return [
    ...new Set([...evidence.flatMap(({ events }) => events), ...syncs.flatMap((claim) => claim.evidence)]),
  ];
}

/** True if the row already names the injected fault. */
function isInRow({ injected, evidence }: Cause, { why, atNs, faults }: Incident): boolean {
  if (why.isInjected) return true;
  const isInjected = faults.some(
    ({ id, type, inferred }) => injected.includes(id) && !inferred && type !== 'crash',
  );
  return why.isRepetition && isInjected && evidence.length === 1 && evidence[0]?.atNs === atNs;
}

/** Nodes that went down together for the same reason are one cause, with each observation listed once. */
function joinLostMajority({ causes, lostMajority, why }: Incident): readonly Cause[] {
  const [first] = causes;
  if (!lostMajority || !first || causes.some(({ role, check }) => role !== 'began' || check !== first.check))
    return causes;
  const observations = causes.flatMap(({ evidence }) => evidence);
  const distinct = new Map(observations.map((one) => [`${one.events.join()} ${one.text}`, one]));
  return [
    {
      ...first,
      node: null,
      title: why.title,
      certainty: why.certainty,
      injected: causes.flatMap(({ injected }) => injected),
      evidence: joinAlike(
        [...distinct.values()].sort((a, b) => a.atNs - b.atNs),
        lostMajority.nodes,
      ),
    },
  ];
}

/** Joins the lines that say the same, at the same time, about several nodes that were down. */
function joinAlike(evidence: readonly CauseEvidence[], down: readonly string[]): CauseEvidence[] {
  const groups = Map.groupBy(evidence, ({ time, nodes, text, connections }) => {
    const isAboutDown = connections?.peers.some((peer) => down.includes(peer));
    return JSON.stringify([time, isAboutDown ? [nodes, connections?.how] : text]);
  });
  return [...groups.values()].flatMap((alike) => {
    const [first, second] = alike;
    if (!first || !second) return alike;
    const peers = [...new Set(alike.flatMap(({ connections }) => connections?.peers ?? []))];
    const connections = first.connections && { ...first.connections, peers };
    return {
      ...first,
      ...(connections && { connections, text: describeConnections(connections) }),
      nodes: [...new Set(alike.flatMap(({ nodes }) => nodes))],
      events: alike.flatMap(({ events }) => events),
      sourceLines: alike.flatMap(({ sourceLines }) => sourceLines),
    };
  });
}

type Certainty = Pick<Incident['why'], 'certainty' | 'isInjected'>;

export function formatCause(cause: Certainty & Pick<Cause, 'title'>): string {
  return `${cause.title} ${formatCertainty(cause)}`.trim();
}

/** Returns a text such as `(likely)`, or nothing for an unknown or an injected cause. */
export function formatCertainty({ certainty, isInjected }: Certainty): string {
  return certainty === 'unknown' || isInjected ? '' : `(${certainty})`;
}

/** Shortens the time of a piece of evidence, because the heading above it names the time zone. */
export function dropTimeZone(time: string): string {
  return time.replace(/ UTC$/, '');
}
