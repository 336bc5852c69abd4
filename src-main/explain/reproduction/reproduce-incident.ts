/** Turns a diagnosed incident into a scenario. */
import { formatDuration, hasServerClocks, readLoggingSystems } from '../../api/index.ts';
import type { Incident, NodeId, TraceQueryFunction } from '../../api/index.ts';
import type { ReproducingScenario, Reproduction } from '../../formats/model/reproduction.ts';
import { loadLogEvidence, type DiagnosedRun } from '../causes/log-evidence.ts';
import { formatList } from '../wording/format.ts';
import { toFaults, planOtherOutages, type IncidentContext, type PlannedFault } from './cause-faults.ts';
import { chooseProfile, chooseSettings, type Notes, type ProfileDefaults } from './cluster-settings.ts';
import { formatScenario, WORKLOAD, type TimedFault } from './format-scenario.ts';
import { getModelledLengthNs, INTERVAL_MS_MAX, sumOverlapsNs } from './shorten-intervals.ts';

const NODES_MAX = 9;
/** The size of a cluster whose members no log lists. */
const USUAL_SIZE = 3;
/** A fault whose end is unknown lasts this many of the longest election timeouts. */
const OPEN_FAULT_TIMEOUTS = 5;

interface ModelStyle {
  /** True if the sentences use the servers' names alone, because the reader does not see the scenario's node ids. */
  readonly usesNames: boolean;
  /** True to skip most of the time in which the cluster worked. The model then suits only similar timeouts. */
  readonly isBrief: boolean;
}

interface LoggedIncidentModel {
  readonly scenario: ReproducingScenario;
  /** The name of the system's own profile, or `other`. */
  readonly system: string;
  /** The part of the incident that the scenario skips. */
  readonly skippedMs: number;
  /** True if a fault of the scenario also caused this later incident. */
  includes(other: Incident): boolean;
}

/**
 * Returns the scenario for an incident, or the reason why there is none.
 *
 * @param run The run from which the incident was loaded.
 * @param profiles The built-in profiles.
 */
export async function reproduceIncident(
  ask: TraceQueryFunction,
  run: DiagnosedRun,
  incident: Incident,
  profiles: readonly ProfileDefaults[],
): Promise<Reproduction> {
  const found = await modelIncident(ask, run, incident, profiles, { usesNames: false, isBrief: false });
  return { incident: incident.number, ...('reason' in found ? found : found.scenario) };
}

/** Like {@link reproduceIncident}, with what is needed to compare the scenario with the logs. */
export async function modelIncident(
  ask: TraceQueryFunction,
  run: DiagnosedRun,
  incident: Incident,
  profiles: readonly ProfileDefaults[],
  { usesNames, isBrief }: ModelStyle,
): Promise<LoggedIncidentModel | { reason: string }> {
  const { coverage } = run.info;
  if (!hasServerClocks(coverage))
    return { reason: 'This run is not from server logs. To repeat a run of the lab, use "trace scenario".' };
  if (coverage.roles === 'none')
    return { reason: 'The lab found no Raft role in these logs, so the leader is unknown.' };
  const logs = await loadLogEvidence(ask, run, incident.atNs);
  const notes: Notes = { model: [], assumptions: [] };
  const profile = chooseProfile(logs, profiles, notes);
  const settings = chooseSettings(logs, incident.atNs, profile, notes);
  const planned = planFaults({ logs, incident, settings }, notes);
  if ('reason' in planned) return planned;

  const leader = incident.lostLeader ?? findLeader(run, incident);
  const involved = [...(leader === undefined ? [] : [leader]), ...planned.map(({ server }) => server)];
  const servers = await listServers(ask, run, incident, involved, notes);
  if (servers.length > NODES_MAX)
    return { reason: `The logs name ${servers.length} members, and the lab runs at most ${NODES_MAX}.` };
  const nodes = servers.map((server, at) => ({ node: `n${at + 1}`, server }));
  const toNode = (server: NodeId): NodeId => `n${servers.indexOf(server) + 1}`;
  const unharmed = nodes.find(({ server }) => server === null || !involved.includes(server))?.node ?? 'n1';
  const first = leader === undefined ? unharmed : toNode(leader);
  const firstName = (usesNames && nodes.find(({ node }) => node === first)?.server) || first;
  if (leader === undefined)
    notes.assumptions.push(`${firstName} was the leader. The logs do not show the leader.`);
  const names = nodes.map(({ node, server }) => `${node} is ${server ?? 'an unnamed member'}`);
  notes.model.unshift(
    `${usesNames ? 'The members' : `${formatList(names)}. They`} use the profile ${profile.name}, and ${firstName} leads first.`,
  );

  const timeoutNs = settings.electionTimeoutMs.max * 1e6;
  const { faults, skippedMs } = timeFaults(
    planned,
    toNode,
    { logs, incident, settings },
    { usesNames, isBrief },
    notes,
  );
  notes.assumptions.push(
    `Clients send ${WORKLOAD.perSecond} writes per second, the network is fast, and nothing else goes wrong.`,
  );
  const title = `${usesNames ? '' : 'Reproduction: '}${incident.why.title}`;
  const outline = {
    ...notes,
    title,
    size: nodes.length,
    profile: profile.name,
    settings,
    leader: first,
    faults,
  };
  const isOwnProfile = readLoggingSystems(run.info.options).some((one) =>
    one.toLowerCase().startsWith(profile.name),
  );
  return {
    scenario: { text: formatScenario(outline), nodes, settings, ...notes },
    system: isOwnProfile ? profile.name : 'other',
    skippedMs,
    includes: (other) =>
      other.atNs > incident.atNs && planned.some((one) => isEffectOf(one, other, timeoutNs)),
  };
}

/** A slow disk can cost several leaders, and the end of a partition can cause an election. */
function isEffectOf(
  { type, server, toNs }: PlannedFault,
  { atNs, causes: [cause] }: Incident,
  timeoutNs: number,
): boolean {
  if (cause?.node !== server || toNs === null || atNs > toNs + timeoutNs) return false;
  return type === 'isolate'
    ? cause.kind === 'disruptive-member'
    : type === 'slow-disk' && cause.kind === type;
}

/** Plans the causes, and every other member outage that overlaps the incident. */
function planFaults(context: IncidentContext, { assumptions }: Notes): PlannedFault[] | { reason: string } {
  const { causes, lostLeader } = context.incident;
  const faults: PlannedFault[] = [];
  for (const [at, cause] of causes.entries()) {
    // Another cause on the same member is an alternative, or the reason for the first. A transfer precedes a shutdown.
    const isCovered = causes.slice(0, at).some(({ node }) => node === cause.node);
    if (isCovered && cause.kind !== 'transfer') continue;
    const found = toFaults(cause, context);
    if ('reason' in found) {
      if (at === 0) return found;
      assumptions.push(`Another cause does not matter: ${cause.title}. ${found.reason}`);
      continue;
    }
    if (at === 0 && cause.certainty === 'likely')
      assumptions.unshift(
        `The diagnosis is right: ${context.incident.why.title}. It is likely, but no line states it.`,
      );
    faults.push(...found.faults);
    assumptions.push(...found.assumptions);
  }
  faults.push(...planOtherOutages(faults, context));
  // A leader that shuts down ends its process only after it has transferred its leadership.
  const transferNs = faults.find(({ type }) => type === 'transfer')?.fromNs ?? -Infinity;
  return faults
    .map((one) =>
      one.server === lostLeader ? { ...one, fromNs: Math.max(one.fromNs, transferNs + 1) } : one,
    )
    .sort((a, b) => a.fromNs - b.fromNs);
}

function findLeader({ elections }: DiagnosedRun, { atNs }: Incident): NodeId | undefined {
  return elections.findLast(({ electedNs }) => electedNs <= atNs)?.leader;
}

/** Returns the voters at the time of the incident. Null stands for a member that no log names. */
async function listServers(
  ask: TraceQueryFunction,
  { info }: DiagnosedRun,
  { atNs }: Incident,
  involved: readonly NodeId[],
  { assumptions }: Notes,
): Promise<(NodeId | null)[]> {
  const range = { fromNs: 0, toNs: Math.max(Math.round(atNs), 1), limit: 1, newestFirst: true };
  const event = (await ask('events', { ...range, filter: { kinds: ['configuration'] } })).events[0]?.event;
  const voters = event?.kind === 'configuration' ? event.configuration.voters : [];
  if (voters.length > 0 && involved.every((one) => voters.includes(one))) return voters.toSorted();
  const servers = [...new Set([...info.nodes, ...involved])].sort();
  if (info.coverage.clusterSize === undefined) {
    assumptions.push('Every member that the logs name was a voter at that time.');
    return servers;
  }
  const size = Math.max(servers.length, USUAL_SIZE);
  assumptions.push(`The cluster had ${size} voters. No log lists its members.`);
  return Array.from({ length: size }, (_, at) => servers[at] ?? null);
}

/** Converts the times of the logs to those of the scenario, and describes each fault. */
function timeFaults(
  planned: readonly PlannedFault[],
  toNode: (server: NodeId) => NodeId,
  { logs, incident, settings }: IncidentContext,
  { usesNames, isBrief }: ModelStyle,
  { model, assumptions }: Notes,
): { faults: TimedFault[]; skippedMs: number } {
  const timeoutNs = settings.electionTimeoutMs.max * 1e6;
  const toMs = (ns: number): number => Math.max(Math.round(ns / 1e6), 0);
  // Shortening the intervals between all starts and ends keeps their order, and so which faults overlap.
  const lastNs = Math.max(...planned.map(({ fromNs }) => fromNs));
  const getEndNs = ({ fromNs, toNs }: PlannedFault): number =>
    Math.max(toNs ?? lastNs + OPEN_FAULT_TIMEOUTS * timeoutNs, fromNs);
  const times = planned.flatMap((one) => [one.fromNs, getEndNs(one)]).sort((a, b) => a - b);
  const outage = { fromNs: incident.atNs, toNs: incident.toNs ?? logs.run.info.durationNs };
  const outages = incident.outage === null ? [] : [outage];
  const intervals = times.map((toNs, at) => {
    const fromNs = times[at - 1] ?? toNs;
    return {
      fromNs,
      toNs,
      keptNs: getModelledLengthNs({ fromNs, toNs }, outages, isBrief ? timeoutNs : Infinity),
    };
  });
  const place = (ns: number): number =>
    intervals.slice(0, times.indexOf(ns) + 1).reduce((sum, { keptNs }) => sum + toMs(keptNs), 0);
  const cuts = intervals
    .map(({ fromNs, toNs, keptNs }) => ({ fromNs: fromNs + keptNs, toNs }))
    .filter(({ fromNs, toNs }) => toMs(toNs - fromNs) > 0);
  if (cuts.length > 0)
    assumptions.push(
      isBrief
        ? 'Long intervals in which no fault begins or ends are shortened.'
        : `Nothing changes after ${format(INTERVAL_MS_MAX)}, so longer intervals are cut to that length.`,
    );
  // Only a lost majority is known to last as long as its faults do.
  if (incident.lostMajority !== null && incident.toNs === null && planned.some(({ toNs }) => toNs === null))
    cuts.push({ fromNs: Math.max(...times), toNs: Infinity });
  const faults = planned.map((one) => {
    const atMs = place(one.fromNs);
    const writeMs = Math.min(toMs(one.writeNs ?? 0), INTERVAL_MS_MAX);
    const fault = {
      type: one.type,
      node: toNode(one.server),
      atMs,
      forMs: place(getEndNs(one)) - atMs,
      writeMs,
      // The member's return could cause an election that the logs do not show.
      isLasting: one.type === 'isolate' && one.toNs === null && incident.toNs !== null,
    };
    model.push(describeFault(fault, usesNames ? one.server : `${fault.node} (${one.server})`));
    if (one.toNs === null)
      assumptions.push(
        `The fault of ${one.server} ${fault.isLasting ? 'did not end' : `lasted ${format(fault.forMs)}`}. The logs do not show its end.`,
      );
    return fault;
  });
  return { faults, skippedMs: outages.length === 0 ? 0 : sumOverlapsNs(outage, cuts) / 1e6 };
}

function describeFault({ type, atMs, forMs, writeMs, isLasting }: TimedFault, who: string): string {
  const time = format(forMs);
  const text = {
    kill: `${who} is killed, and restarts after ${time}`,
    stop: `${who} shuts down, and restarts after ${time}`,
    pause: `${who} is paused for ${time}`,
    isolate: `${who} is cut off${isLasting ? '' : ` for ${time}`}`,
    'slow-disk': `${who} needs ${format(writeMs)} for each disk write, for ${time}`,
    transfer: `${who} receives the leadership by a transfer`,
  }[type];
  return atMs === 0 ? `${text}.` : `${format(atMs)} after the first fault, ${text}.`;
}

function format(ms: number): string {
  return formatDuration(ms * 1e6);
}
