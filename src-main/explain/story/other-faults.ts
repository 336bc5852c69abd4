/** Names the faults that have no row, grouped by what is known about their effect. */
import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { UnknownEffectReason } from '../../formats/model/slowdowns.ts';
import type { OtherFaults } from '../../formats/model/story.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { formatFaultTitle } from '../wording/faults.ts';

type Fault = Incident['faults'][number];

const NAMED_MAX = 6;
const UNKNOWN_LABELS: Readonly<Record<UnknownEffectReason, string>> = {
  'not-recorded': 'Effect on writes not recorded',
  'no-writes': 'Effect unknown, because no client was writing',
  'few-writes': 'Effect unknown, because there were too few writes',
  'no-baseline': 'Effect unknown, because the run has no comparable time',
  overlap: 'Effect unknown, because it overlapped a slowdown or an outage',
  'outage-suspect': 'May have contributed to an outage',
  'slowdown-suspect': 'May have contributed to a slowdown',
  inconclusive: 'Writes were worse, but not enough to count as a slowdown',
};

/**
 * @param select Returns those faults of an incident that are to be listed.
 * @param isViolated True if the run has a violation, which a fault that slowed no write may still have caused.
 */
export function groupOtherFaults(
  incidents: readonly Incident[],
  select: (incident: Incident) => readonly Fault[],
  run: RunRows,
  isViolated = false,
): OtherFaults[] {
  const rows = new Map(run.faults.map((fault) => [fault.id, fault]));
  const named = incidents.flatMap((incident) => {
    const own = select(incident).flatMap(({ id, effect }) => {
      const row = rows.get(id);
      return row ? { row, label: getLabel(row, effect, incident, isViolated) } : [];
    });
    return [...Map.groupBy(own, ({ label }) => label)].flatMap(([label, alike]) =>
      mergeAlikeFaults(alike.map(({ row }) => row)).map((fault) => ({
        label,
        title: formatFaultTitle(fault),
        incident: incident.number,
      })),
    );
  });
  return [...Map.groupBy(named, ({ label }) => label)].map(([label, alike]) => ({
    label,
    faults: alike.map(({ title, incident }) => ({ title, incident })),
  }));
}

function getLabel(row: FaultRow, effect: Fault['effect'], { claims }: Incident, isViolated: boolean): string {
  const claim = selectClaims(claims, 'fault-active').find(({ evidence }) => evidence.includes(row.event));
  if (claim?.isPending) return 'Did not take effect';
  if (isViolated) return 'May have contributed to the violation';
  if (effect.kind === 'none') return `No measured effect on writes${effect.isAloneOnly ? ' by itself' : ''}`;
  if (effect.kind === 'unknown' && effect.medians) {
    const [during, before] = [effect.medians.duringMs, effect.medians.beforeMs].map((ms) =>
      formatDuration(ms * 1e6),
    );
    return `Effect unclear (a typical write took ${during} instead of ${before}, which may have other reasons)`;
  }
  if (effect.kind === 'unknown') return UNKNOWN_LABELS[effect.reason];
  // The run has too many effects to list them all.
  return 'Contributed to an effect that is not listed';
}

/** Returns one line, which is empty if there are no such faults. */
export function formatOtherFaults(groups: readonly OtherFaults[], { isNumbered = false } = {}): string {
  return groups
    .map(({ label, faults }) => {
      const names = faults.map(({ title, incident }) =>
        isNumbered ? `${title} (incident ${incident})` : title,
      );
      const counted = [...Map.groupBy(names, String)].map(([name, { length }]) =>
        length > 1 ? `${name} (${length} times)` : name,
      );
      const more = counted.length - NAMED_MAX;
      // A title can have commas of its own.
      return `${label}: ${[...counted.slice(0, NAMED_MAX), ...(more > 0 ? [`and ${more} more`] : [])].join('; ')}.`;
    })
    .join(' ');
}

/** Returns the line about the injected faults that showed no effect. */
export function describeQuietFaults(
  incidents: readonly Incident[],
  run: RunRows,
  { isNumbered = true } = {},
): string {
  return formatOtherFaults(groupOtherFaults(incidents, selectQuietFaults, run), { isNumbered });
}

function selectQuietFaults({ isQuiet, kind, faults }: Incident): readonly Fault[] {
  if (isQuiet || faults.length < 2) return isQuiet ? faults : [];
  return faults.filter(
    ({ effect }) =>
      effect.kind === 'none' ||
      (kind === 'fault' && effect.kind === 'unknown' && effect.reason === 'overlap'),
  );
}
