/** Turns the incidents and the slowdowns of a run into one row for each effect. */
import { selectClaims, type IncidentKind } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../formats/model/slowdowns.ts';
import type { Effect, Story } from '../../formats/model/story.ts';
import { formatDuration } from '../../text/time-format.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { listSlowdownFaults, sortLargestFirst } from '../slowdowns/describe-slowdowns.ts';
import { sortWorstFirst } from '../summary-layout/sort-worst-first.ts';
import { isOutage } from '../summary/describe-claims.ts';
import type { DataLoss } from '../summary/find-data-loss.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { formatRowTime, isOnlyInjected } from '../summary/incident.ts';
import {
  formatClaimedTime,
  formatUnseenTime,
  listClaimedOutages,
  sumOutageTime,
} from '../summary/leaderless-time.ts';
import {
  addPlannedOutages,
  areIncidentsMild,
  isPlanned,
  selectMainIncidents,
} from '../summary/opening/headline.ts';
import { pluralize } from '../wording/format.ts';
import {
  describeDataLoss,
  describeOutage,
  describeSlowWrites,
  listOutageFaults,
} from './effect-sentences.ts';
import { groupOtherFaults } from './other-faults.ts';
import { listSuccessors } from '../summary/row-sentence.ts';

export interface StoryFacts {
  readonly run: RunRows;
  readonly incidents: readonly Incident[];
  readonly slowdowns: readonly DescribedSlowdown[];
  readonly dataLoss: DataLoss | undefined;
  readonly isViolated: boolean;
}

/** An effect before it is compared with the others. */
type Draft = Omit<Effect, 'id' | 'rank' | 'included'>;

const TROUBLE_LABELS: Readonly<Partial<Record<IncidentKind, string>>> = {
  'space-alarm': 'Writes refused',
  'slow-syncs': 'Slow syncs',
  'crash-loop': 'Crash loop',
  'cannot-catch-up': 'Lagging node',
};

export function buildStory(facts: StoryFacts): Story {
  const { run, incidents, isViolated } = facts;
  const drafts = listDrafts(facts).sort((a, b) => a.atNs - b.atNs);
  const ranked = sortGravestFirst(drafts, facts);
  const withRow = new Set(drafts.map(({ incident }) => incident));
  const named = new Set(drafts.flatMap(({ faults }) => faults));
  const effects = drafts.map((draft, index): Effect => {
    const isFirst = drafts.findIndex(({ incident }) => incident === draft.incident) === index;
    const included = incidents.filter(
      ({ number, faults }) => !withRow.has(number) && faults.some(({ id }) => draft.faults.includes(id)),
    );
    return {
      id: draft.incident !== null && isFirst ? String(draft.incident) : `t${Math.round(draft.atNs)}`,
      rank: ranked.indexOf(draft) + 1,
      included: included.map(({ number }) => number),
      ...draft,
    };
  });
  const selectUnnamed = ({ faults }: Incident): Incident['faults'] =>
    faults.filter(({ id }) => !named.has(id));
  return { effects, otherFaults: groupOtherFaults(incidents, selectUnnamed, run, isViolated) };
}

function listDrafts({ run, incidents, slowdowns, dataLoss, isViolated }: StoryFacts): Draft[] {
  const loss = dataLoss ? [draftDataLoss(dataLoss, incidents, run)] : [];
  const others = incidents.filter(({ number }) => number !== loss[0]?.incident);
  const slow = slowdowns.map((slowdown, index) => draftSlowdown(slowdown, index, run));
  // Logs do not show that trouble was harmless, so each of their incidents keeps its row.
  if (hasServerClocks(run.info.coverage))
    return [
      ...loss,
      ...others.filter(({ isQuiet }) => isViolated || !isQuiet).map((one) => draftIncident(one, run)),
      ...slow.filter(({ incident }) => incident === null),
    ];
  const troubles = others.filter(
    (one) => !isOutage(one) && !isOnlyInjected(one) && one.slowdownRank === null,
  );
  return [
    ...loss,
    ...others.filter(isOutage).map((incident) => draftOutage(incident, run)),
    ...slow,
    ...troubles.map((incident) => draftIncident(incident, run)),
  ];
}

function draftIncident(incident: Incident, run: RunRows): Draft {
  const { number, kind, atNs, toNs, isTimed, row, faults, slowdownRank } = incident;
  const isSlow = slowdownRank !== null;
  const isTransfer = selectClaims(incident.claims, 'leader-lost')[0]?.how === 'transferred';
  const outage = isTransfer && isPlanned(incident, run.info) ? 'transfer' : 'outage';
  return {
    kind: isOutage(incident) || kind === 'space-alarm' ? outage : isSlow ? 'slowdown' : 'trouble',
    incident: number,
    // A harmless fault that merely began during an outage is listed with the other faults.
    faults: faults.filter(({ effect }) => !isOutage(incident) || effect.kind !== 'none').map(({ id }) => id),
    atNs,
    toNs,
    when: isTimed ? row.when : '',
    label: isOutage(incident)
      ? formatOutageLabel(incident, run)
      : (TROUBLE_LABELS[kind] ?? (isSlow ? 'Slow writes' : '')),
    what: `${row.what} ${row.writes}`.trim(),
  };
}

function draftOutage(incident: Incident, run: RunRows): Draft {
  const faults = listOutageFaults(incident, run);
  return {
    ...draftIncident(incident, run),
    faults: toIds(faults),
    what: describeOutage(incident, faults, run),
  };
}

function formatOutageLabel(incident: Incident, { info }: RunRows): string {
  const time = sumOutageTime(incident.claims, info);
  const unseen = formatUnseenTime(time);
  if (unseen !== undefined) return `No leader seen, ${unseen}`;
  return [nameOutage(incident, info), formatClaimedTime(incident.claims, info)].filter(Boolean).join(', ');
}

/** Counts failovers as the Latency view does: one for each leader that was lost and replaced. */
function nameOutage({ kind, claims, toNs }: Incident, info: TraceInfo): string {
  if (kind === 'writes-stalled') return 'Stalled writes';
  if (kind === 'no-leader') return 'No working leader';
  const count = listSuccessors(claims).length;
  const outages = listClaimedOutages(claims, info).length;
  const hasOther =
    toNs === null || (count > 0 && count < outages) || claims.some(({ type }) => type === 'writes-stalled');
  if (count === 0 || hasOther) return outages > 1 ? `${outages} outages` : 'Outage';
  if (count > 1) return `${count} failovers`;
  return selectClaims(claims, 'leader-lost')[0]?.how === 'transferred' ? 'Transfer' : 'Failover';
}

function draftSlowdown(slowdown: DescribedSlowdown, index: number, run: RunRows): Draft {
  const { kind, incident, fromNs, toNs, durationMs } = slowdown;
  const faults = listSlowdownFaults(slowdown, run);
  return {
    kind: 'slowdown',
    incident,
    faults: toIds(faults),
    slowdown: index,
    atNs: fromNs,
    toNs,
    when: formatRowTime(fromNs, 'nearest', run.info),
    label: `${kind === 'throughput' ? 'Fewer' : 'Slow'} writes, ${formatDuration(durationMs * 1e6)}`,
    what: describeSlowWrites(slowdown, faults, run),
  };
}

function draftDataLoss(loss: DataLoss, incidents: readonly Incident[], run: RunRows): Draft {
  const last = loss.faults.at(-1);
  const incident = incidents.find(({ faults }) => faults.some(({ id }) => id === last?.id));
  const outage = incident && isOutage(incident) ? incident : undefined;
  const atNs = outage?.atNs ?? last?.fromNs ?? loss.finding.atNs;
  return {
    kind: 'lost-data',
    incident: incident?.number ?? null,
    faults: [
      ...new Set(
        toIds([...loss.faults, ...loss.lyingDisks, ...(outage ? listOutageFaults(outage, run) : [])]),
      ),
    ],
    atNs,
    toNs: outage ? outage.toNs : atNs,
    when: run.info.coverage.times === 'none' ? '' : formatRowTime(atNs, 'nearest', run.info),
    label: loss.writes === null ? 'Lost data' : `Lost data, ${pluralize(loss.writes, 'write')}`,
    what: describeDataLoss(loss, outage, run),
  };
}

function toIds(faults: readonly FaultRow[]): string[] {
  return faults.map(({ id }) => id);
}

/** Puts first what the headline is about: lost data, or else the worst of its incidents, or else the largest slowdown. */
function sortGravestFirst(drafts: readonly Draft[], { run, incidents, slowdowns }: StoryFacts): Draft[] {
  const gravest = areIncidentsMild(incidents, run.info) ? [] : selectMainIncidents(incidents, run.info);
  const main = gravest.some(isOutage) ? addPlannedOutages(gravest, { incidents, info: run.info }) : gravest;
  const worstFirst = sortWorstFirst(incidents, run.info);
  const largestFirst = sortLargestFirst(slowdowns);
  const score = ({ kind, incident, slowdown }: Draft): [group: number, place: number] => {
    if (kind === 'lost-data') return [0, 0];
    if (slowdown !== undefined) return [2, largestFirst.findIndex((one) => one === slowdowns[slowdown])];
    const place = worstFirst.findIndex(({ number }) => number === incident);
    return [main.some(({ number }) => number === incident) ? 1 : kind === 'slowdown' ? 2 : 3, place];
  };
  return drafts
    .map((draft) => ({ draft, score: score(draft) }))
    .sort(({ score: a }, { score: b }) => a[0] - b[0] || a[1] - b[1])
    .map(({ draft }) => draft);
}
