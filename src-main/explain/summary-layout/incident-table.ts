/** Lays out the table of incidents. */
import { hasServerClocks } from '../../api/index.ts';
import type { Cause, Incident, IncidentSummary, TraceInfo } from '../../api/index.ts';
import { formatCount } from '../wording/format.ts';
import { listOutages } from './lane-picture.ts';

export type IncidentColumn = 'when' | 'noLeader' | 'what' | 'why';

interface IncidentTable {
  readonly columns: readonly { readonly name: IncidentColumn; readonly heading: string }[];
  /** The widths of the incident's number and of the columns, as a CSS `grid-template-columns`. */
  readonly template: string;
  /** Sentences about all rows, such as the cause that they share. Empty if there is nothing to say. */
  readonly caption: string;
}

export function layoutIncidentTable(
  { incidents, incidentCount }: IncidentSummary,
  info: TraceInfo,
): IncidentTable {
  const causes = new Set(incidents.map((incident) => formatCell(incident, 'why')));
  const shared = incidents.length > 1 && causes.size === 1 ? incidents[0]?.causes[0] : undefined;
  const headings = {
    when: hasServerClocks(info.coverage) ? 'When (UTC)' : 'When',
    noLeader: 'No leader',
    what: 'What happened',
    why: 'Why',
  };
  const known = (['when', 'noLeader'] as const).filter((name) =>
    incidents.some(({ row }) => row[name] !== '' && row[name] !== 'unknown'),
  );
  const names: IncidentColumn[] = [...known, 'what', ...(shared ? [] : (['why'] as const))];
  // Each row is a grid of its own, so the widths cannot come from the content.
  const widths = known.map((name) => {
    const longest = Math.max(headings[name].length, ...incidents.map(({ row }) => row[name].length));
    return `minmax(0,${(Math.min(longest, 24) * (name === 'when' ? 0.62 : 0.56) + 0.4).toFixed(1)}em)`;
  });
  const numberEm = 1.3 + 0.7 * String(incidents.at(-1)?.number ?? 0).length;
  return {
    columns: names.map((name) => ({ name, heading: headings[name] })),
    template: [
      `${numberEm.toFixed(1)}em`,
      ...widths,
      'minmax(0,3fr)',
      ...(shared ? [] : ['minmax(0,2fr)']),
    ].join(' '),
    caption: [
      incidentCount > incidents.length &&
        `Only ${incidents.length} of the ${formatCount(incidentCount)} incidents are listed and drawn.`,
      shared &&
        (shared.kind === 'unknown'
          ? 'The cause of every incident below is unknown.'
          : `Every incident below has the same cause: ${formatCause(shared)}.`),
    ]
      .filter(Boolean)
      .join(' '),
  };
}

/**
 * Orders incidents by the time without a leader or with a space alarm, as the headline does. Among equals, a mere
 * fault comes last. The first one is open when a reader arrives.
 */
export function sortWorstFirst(incidents: readonly Incident[], { durationNs }: TraceInfo): Incident[] {
  const rank = (incident: Incident): number => {
    const { kind, atNs, toNs } = incident;
    const spans = kind === 'space-alarm' ? [{ fromNs: atNs, toNs }] : listOutages(incident);
    return spans.reduce(
      (sum, span) => sum + (span.toNs ?? durationNs) - span.fromNs,
      kind === 'fault' ? -1 : 0,
    );
  };
  return incidents.toSorted((a, b) => rank(b) - rank(a));
}

export function formatCell({ row, causes: [cause] }: Incident, column: IncidentColumn): string {
  if (column === 'why') return cause ? formatCause(cause) : '';
  return row[column] || '–';
}

/** Returns the causes of an incident, without the advice that an earlier cause already gave. */
export function listCauses({ causes }: Incident): Cause[] {
  return causes.map((cause, at) =>
    causes.findIndex(({ check }) => check === cause.check) < at ? { ...cause, check: '' } : cause,
  );
}

export function formatCause(cause: Cause): string {
  return `${cause.title} ${formatCertainty(cause)}`.trim();
}

/** Returns a text such as `(likely)`, or nothing for an unknown cause. */
export function formatCertainty({ certainty }: Cause): string {
  return certainty === 'unknown' ? '' : `(${certainty})`;
}

/** Shortens the time of a piece of evidence, because the heading above it names the time zone. */
export function dropTimeZone(time: string): string {
  return time.replace(/ UTC$/, '');
}
