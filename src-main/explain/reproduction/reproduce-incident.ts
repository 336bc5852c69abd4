/** Turns a diagnosed incident into a scenario. */
import type { NodeId } from '../../consensus/replica.ts';
import { readLoggingSystems } from '../../formats/model/import-summary.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type {
  ModelEvidence,
  ModelInput,
  ReproducingScenario,
  Reproduction,
} from '../../formats/model/reproduction.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { loadLogEvidence, type DiagnosedRun } from '../causes/log-evidence.ts';
import { listLoggedSetting } from '../causes/run-timers.ts';
import { getSystemFamily } from '../causes/system-family.ts';
import { formatList } from '../wording/format.ts';
import { boundFaults, measureFaults } from './bound-faults.ts';
import { toFaults, planOtherOutages, type IncidentContext, type PlannedFault } from './cause-faults.ts';
import { chooseProfile, chooseSettings, createKnown, toSettings } from './cluster-settings.ts';
import type { Estimate, Notes, ProfileDefaults, Timers } from './cluster-settings.ts';
import { formatScenario, WORKLOAD } from './format-scenario.ts';
import { chooseConsulLogStore, chooseTransferOnStop, readLoggedOptions } from './other-options.ts';
import { timeFaults, type ModelStyle } from './time-faults.ts';

const NODES_MAX = 9;
/** The size of a cluster whose members no log lists. */
const USUAL_SIZE = 3;

interface ModelOptions extends ModelStyle {
  /** Returns the timers that the user states, whose form depends on the profile. */
  readonly readTimers?: (profile: string) => Timers | undefined;
}

interface LoggedIncidentModel {
  readonly scenario: ReproducingScenario;
  readonly evidence: ModelEvidence;
  readonly profile: string;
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
  options: ModelOptions,
): Promise<LoggedIncidentModel | { reason: string }> {
  const { coverage } = run.info;
  if (!hasServerClocks(coverage))
    return { reason: 'This run is not from server logs. To repeat a run of the lab, use "trace scenario".' };
  if (coverage.roles === 'none')
    return { reason: 'The lab found no Raft role in these logs, so the leader is unknown.' };
  const logs = await loadLogEvidence(ask, run, incident.atNs);
  const { usesNames } = options;
  const notes = createNotes();
  const profile = chooseProfile(logs, profiles, notes);
  const inputs = chooseSettings(logs, incident, profile, options.readTimers?.(profile.name), notes);
  const { electionTimeoutMs, preVote } = inputs;
  const settings = toSettings(inputs, 'value');
  const context = { logs, incident, settings };
  const planned = planFaults(context, notes);
  if ('reason' in planned) {
    const isCertain =
      'reason' in planFaults({ ...context, settings: toSettings(inputs, 'min') }, createNotes());
    return isCertain
      ? planned
      : { reason: `${planned.reason} The timers are only assumed, so give yours to what-if with --timers.` };
  }

  const otherOptions = {
    ...readLoggedOptions(logs, incident, notes),
    ...(profile.name === 'consul' && chooseConsulLogStore(logs, preVote, notes)),
    ...(profile.name === 'etcd' && chooseTransferOnStop(planned, incident, notes)),
  };

  const leader = incident.lostLeader ?? findLeader(run, incident);
  const involved = [...(leader === undefined ? [] : [leader]), ...planned.map(({ server }) => server)];
  const { servers, size } = await listServers(ask, run, incident, involved, notes);
  const reason = findSizeObstacle(planned, size.value, incident);
  if (reason !== undefined) return { reason };
  const nodes = servers.map((server, at) => ({ node: `n${at + 1}`, server }));
  const toNode = (server: NodeId): NodeId => `n${servers.indexOf(server) + 1}`;
  const unharmed = nodes.find(({ server }) => server === null || !involved.includes(server))?.node ?? 'n1';
  const first = leader === undefined ? unharmed : toNode(leader);
  const firstName = (usesNames && nodes.find(({ node }) => node === first)?.server) || first;
  if (leader === undefined)
    notes.assumptions.push(`${firstName} was the leader. The logs do not show the leader.`);
  const names = nodes.map(({ node, server }) => `${node} is ${server ?? 'an unnamed node'}`);
  notes.model.unshift(
    `${usesNames ? 'The nodes' : `${formatList(names)}. They`} use the profile ${profile.name}, and ${firstName} leads first.`,
  );

  const timeoutNs = settings.electionTimeoutMs.max * 1e6;
  const bounded = boundFaults(planned, size.value, context, 'value');
  const { faults, skippedMs } = timeFaults(bounded, toNode, context, options, notes);
  const faultsMs = measureFaults(planned, size.value, context, notes);
  const { model, caveats } = notes;
  const assumptions = [
    ...notes.assumptions,
    ...caveats,
    `Clients send ${WORKLOAD.perSecond} writes per second, the network is fast, and nothing else goes wrong.`,
  ];
  const title = `${usesNames ? '' : 'Reproduction: '}${incident.why.title}`;
  const outline = {
    model,
    assumptions,
    title,
    size: size.value,
    profile: profile.name,
    settings,
    otherOptions,
    leader: first,
    faults,
  };
  const text = formatScenario(outline);
  const formatBound = (estimate: Estimate): string => {
    // A setting with which the cause is impossible is no bound. PreVote, for example, rules out a disruptive member.
    const extreme = toSettings(inputs, estimate);
    const [bound = { ...context, planned }] = [extreme, { ...extreme, preVote: settings.preVote }].flatMap(
      (one) => {
        const found = planFaults({ ...context, settings: one }, createNotes());
        return 'reason' in found
          ? []
          : { ...context, settings: one, planned: found.filter(({ server }) => servers.includes(server)) };
      },
    );
    const timed = timeFaults(
      boundFaults(bound.planned, size.value, bound, estimate),
      toNode,
      bound,
      options,
      createNotes(),
    );
    return formatScenario({ ...outline, settings: bound.settings, faults: timed.faults });
  };
  const bounds = [
    { name: 'lower', text: formatBound('min') },
    { name: 'upper', text: formatBound('max') },
  ] as const;
  const isOwnProfile = readLoggingSystems(run.info.options).some((one) =>
    one.toLowerCase().startsWith(profile.name),
  );
  return {
    scenario: {
      text,
      nodes,
      settings,
      inputs: { size, electionTimeoutMs, preVote, faultsMs },
      model,
      assumptions,
    },
    evidence: {
      bounds: bounds.filter((one) => one.text !== text),
      caveats,
      isFitted: bounded.some(({ end }) => end === 'recovery' || end === 'open'),
      isOpenEnded: bounded.some(({ end }) => end === 'open'),
      laterTimeoutMs:
        listLoggedSetting(logs, 'electionTimeoutMs', Infinity).find((ms) => ms !== electionTimeoutMs.value) ??
        null,
      timersLogged: inputs.timersLogged,
      isLeaderAssumed: leader === undefined && nodes.length > new Set(involved).size,
    },
    profile: profile.name,
    system: isOwnProfile ? profile.name : 'other',
    skippedMs,
    includes: (other) =>
      other.atNs > incident.atNs && planned.some((one) => isEffectOf(one, other, timeoutNs)),
  };
}

function createNotes(): Notes {
  return { model: [], assumptions: [], caveats: [] };
}

function findSizeObstacle(
  planned: readonly PlannedFault[],
  size: number,
  { lostLeader, causes }: Incident,
): string | undefined {
  if (size > NODES_MAX) return `The logs name ${size} nodes, and the lab runs at most ${NODES_MAX}.`;
  const faulty = [...new Set(planned.map(({ server }) => server))];
  const isDeposed = causes.some(({ kind }) => kind === 'transfer' || kind === 'disruptive-member');
  const onlyHalts = planned.every(({ type }) => type === 'kill' || type === 'stop');
  return lostLeader === null ||
    faulty.includes(lostLeader) ||
    isDeposed ||
    !onlyHalts ||
    size - faulty.length < getQuorumSize(size, MAJORITY)
    ? undefined
    : `The logs show an outage only of ${formatList(faulty)}, which cannot cost ${size} nodes their quorum. Add the logs of the other nodes.`;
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
      if (cause.kind === 'unknown' && cause.role === 'began')
        return {
          reason: 'The known faults are too few to explain this outage. Add the logs of the other nodes.',
        };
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
  { info, logs = [] }: DiagnosedRun,
  { atNs }: Incident,
  involved: readonly NodeId[],
  { assumptions }: Notes,
): Promise<{ servers: (NodeId | null)[]; size: ModelInput }> {
  const range = { fromNs: 0, toNs: Math.max(Math.round(atNs), 1), limit: 2 * NODES_MAX, newestFirst: true };
  const { events } = await ask('events', { ...range, filter: { kinds: ['configuration'] } });
  // The latest configuration lacks a member whose removal began the incident.
  const { voters = [], learners = [] } =
    events
      .flatMap(({ event }) => (event.kind === 'configuration' ? event.configuration : []))
      .find((one) => involved.every((server) => one.voters.includes(server))) ?? {};
  const isComplete = info.coverage.clusterSize === undefined;
  // A follower of hashicorp/raft logs only the configuration that it starts with, when the cluster may be forming.
  const mayBeStale =
    getSystemFamily(info) === 'hashicorp' &&
    (!isComplete || learners.length > 0 || voters.length < Math.min(info.nodes.length, USUAL_SIZE));
  if (voters.length > 0 && !mayBeStale)
    return { servers: voters.toSorted(), size: createKnown(voters.length) };
  // A member without a log may be another one under a second name.
  const distinct = info.coverage.clusterSize === 'unknown' ? logs.map(({ node }) => node) : info.nodes;
  const named = [...new Set([...distinct, ...involved])].sort();
  const size = isComplete ? named.length : Math.max(named.length, USUAL_SIZE);
  assumptions.push(
    isComplete
      ? 'Every node that the logs name was a voter at that time.'
      : `The cluster had ${size} voters. No log lists its members.`,
  );
  return {
    servers: Array.from({ length: size }, (_, at) => named[at] ?? null),
    size: { ...createKnown(size), certainty: isComplete && events.length === 0 ? 'known' : 'assumed' },
  };
}
