/** Lays out the table of incidents. */
import { getMeasuredEndNs, hasTimesOfDay } from '../../api/index.ts';
import type { Cause, CauseEvidence, Incident, IncidentSummary, TraceInfo } from '../../api/index.ts';
import { formatKnownTime, formatUnseenTime, sumOutageTime } from '../summary/leaderless-time.ts';
import { hadLeaderDuring } from '../summary/describe-claims.ts';
import { formatCount, formatList } from '../wording/format.ts';
import { listOutages } from './lane-picture.ts';

export type IncidentColumn = 'when' | 'outage' | 'what' | 'why';

interface IncidentTable {
  /** The incidents that have a row. */
  readonly rows: readonly Incident[];
  readonly columns: readonly { readonly name: IncidentColumn; readonly heading: string }[];
  /** The widths of the incident's number and of the columns, as a CSS `grid-template-columns`. */
  readonly template: string;
  /** Sentences about all rows, such as the cause that they share. Empty if there is nothing to say. */
  readonly caption: string;
}

export function layoutIncidentTable(
  { incidents: listed, incidentCount }: IncidentSummary,
  info: TraceInfo,
): IncidentTable {
  const incidents = listed.filter(({ isQuiet }) => !isQuiet);
  const causes = new Set(incidents.map(({ why }) => formatCause(why)));
  const isObvious = incidents.every(({ why }) => why.isRepetition);
  const shared = incidents.length > 1 && causes.size === 1 && !isObvious ? incidents[0]?.why : undefined;
  const headings = getColumnHeadings(incidents, info);
  const isKnown = {
    when: ({ isTimed }: Incident) => isTimed,
    outage: (incident: Incident) => hasOutageTime(incident, info),
  };
  const known = (['when', 'outage'] as const).filter((name) => incidents.some(isKnown[name]));
  const hasWhy = !shared && !isObvious;
  const names: IncidentColumn[] = [...known, 'what', ...(hasWhy ? (['why'] as const) : [])];
  // Each row is a grid of its own, so the widths cannot come from the content.
  const widths = known.map((name) => {
    const longest = Math.max(headings[name].length, ...incidents.map(({ row }) => row[name].length));
    return `minmax(0,${(Math.min(longest, 24) * (name === 'when' ? 0.62 : 0.56) + 0.4).toFixed(1)}em)`;
  });
  const numberEm = 1.3 + 0.7 * String(incidents.at(-1)?.number ?? 0).length;
  return {
    rows: incidents,
    columns: names.map((name) => ({ name, heading: headings[name] })),
    template: [
      `${numberEm.toFixed(1)}em`,
      ...widths,
      'minmax(0,3fr)',
      ...(hasWhy ? ['minmax(0,2fr)'] : []),
    ].join(' '),
    caption: [
      incidentCount > listed.length &&
        `Only ${listed.length} of the ${formatCount(incidentCount)} incidents are listed and drawn.`,
      shared &&
        (shared.certainty === 'unknown'
          ? 'The cause of every incident below is unknown.'
          : `Every incident below has the same cause: ${formatCause(shared)}.`),
    ]
      .filter(Boolean)
      .join(' '),
  };
}

export function getColumnHeadings(
  incidents: readonly Incident[],
  info: TraceInfo,
): Record<IncidentColumn, string> {
  const hadLeader = incidents.some(
    (incident) =>
      hadLeaderDuring(incident, info) || incident.claims.some(({ type }) => type === 'writes-stalled'),
  );
  return {
    when: hasTimesOfDay(info.coverage) ? 'When (UTC)' : 'When',
    outage: hadLeader ? 'Outage' : 'No leader',
    what: 'What happened',
    why: 'Why',
  };
}

function hasOutageTime({ outage, claims }: Incident, info: TraceInfo): boolean {
  const time = sumOutageTime(claims, info);
  return outage !== null && (formatUnseenTime(time) ?? formatKnownTime(time)) !== undefined;
}

/**
 * Orders incidents by the time in an outage or with a space alarm, as the headline does. Among equals, a mere
 * fault comes last, and larger slowdowns come first. A possible loss of data precedes them all.
 */
export function sortWorstFirst(incidents: readonly Incident[], info: TraceInfo): Incident[] {
  const rank = (incident: Incident): number => {
    const { kind, atNs, toNs, causes } = incident;
    const hasLostData = incident.faults.some(({ effect }) => effect.kind === 'lost-writes');
    if (causes[0]?.kind === 'diverged-data') return Infinity;
    if (hasLostData && incident.outage !== null) return Infinity;
    const spans = kind === 'space-alarm' ? [{ fromNs: atNs, toNs }] : listOutages(incident);
    return spans.reduce(
      (sum, span) => sum + (span.toNs ?? getMeasuredEndNs(info)) - span.fromNs,
      kind === 'fault' ? -1 : 0,
    );
  };
  const rankEffect = ({ slowdownRank, isQuiet }: Incident): number =>
    slowdownRank === null ? -Number(isQuiet) : 1 / slowdownRank;
  return incidents.toSorted((a, b) => rank(b) - rank(a) || rankEffect(b) - rankEffect(a));
}

/** Returns the number of the row that is open at first. That of a slowdown would only repeat the opening. */
export function chooseOpenRow([worst]: readonly Incident[]): number | undefined {
  return worst?.kind === 'fault' && worst.slowdownRank !== null ? undefined : worst?.number;
}

export function formatCell({ row, why }: Incident, column: IncidentColumn): string {
  if (column === 'why') return formatCause(getShownWhy(why));
  if (column === 'what') return `${row.what} ${row.writes}`.trim();
  return row[column] || '–';
}

/** Returns the cause for the column _Why_, which does not repeat an injected fault that the row has named. */
export function getShownWhy(why: Incident['why']): Incident['why'] {
  return why.isInjected && why.isRepetition ? { ...why, title: '' } : why;
}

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

/** Joins the lines that say the same, at the same time, about several members that were down. */
function joinAlike(evidence: readonly CauseEvidence[], down: readonly string[]): CauseEvidence[] {
  const findPeer = ({ text }: CauseEvidence): string | undefined =>
    down.find((node) => text.includes(` to ${node} `));
  const groups = Map.groupBy(evidence, (one) => {
    const peer = findPeer(one);
    return JSON.stringify([one.time, peer && one.nodes, one.text.split(` to ${peer} `)]);
  });
  return [...groups.values()].flatMap((alike) => {
    const [first, second] = alike;
    if (!first || !second) return alike;
    const peers = [...new Set(alike.flatMap((one) => findPeer(one) ?? []))];
    const nodes = [...new Set(alike.flatMap((one) => one.nodes))];
    const text = first.text.split(` to ${peers[0]} `).join(` to ${formatList(peers)} `);
    return {
      ...first,
      nodes,
      text: nodes.length > 1 ? text.replace(/^Its? /, 'Each ') : text,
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
