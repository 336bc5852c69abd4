/** Changes the number of members in a scenario, so that each fault keeps its role. */
import type { NodeId } from '../../consensus/replica.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { changesMembership, flattenSteps } from '../../scenarios/language/step.ts';
import { listNodesInStep, mapNodesInStep } from '../../scenarios/language/step-nodes.ts';
import { resolveZones } from '../../scenarios/language/zones.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { formatList } from '../../text/words.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import { NODE_NAME_PATTERN } from '../../trace/model/node-names.ts';
import { describeTolerance } from '../plan/layout-advice.ts';
import { countMembers, getZoneMembers, growLayout } from '../plan/layouts.ts';
import {
  copyFaults,
  findCommonFaults,
  findZoneFaults,
  omitFaults,
  type CommonFault,
} from './common-faults.ts';
import { InvalidChangeError, type IncidentModel } from './incident-model.ts';
import type { StepFault } from './record-step-faults.ts';
import { mapSteps, validateDraft, type DraftStep, type ScenarioDraft } from './scenario-draft.ts';
import { mapActionField, mapLinks, readLinks, type Link } from './step-links.ts';
import { toPlanZones, type PlanZones } from './system-settings.ts';

export interface ResizedCluster {
  readonly draft: ScenarioDraft;
  readonly names: IncidentModel['names'];
  /** Sentences about what was assumed for the added or removed members. */
  readonly notes: readonly string[];
  /** True if a fault of the old members is assumed to spare the added ones. */
  readonly sparesAdded?: boolean;
}

/** Faults that begin within this time are parts of one fault, such as the delays between regions. */
const SIMULTANEOUS_MS = 200;

/**
 * @param faults Those of one run of the draft.
 * @throws InvalidChangeError if the faults have no meaning in a cluster of this size.
 */
export function resizeCluster(
  draft: ScenarioDraft,
  names: IncidentModel['names'],
  size: number,
  faults: readonly StepFault[],
): ResizedCluster {
  if (size === draft.cluster.nodes) return { draft, names, notes: [] };
  const scenario = validateDraft(draft);
  if (flattenSteps(scenario.steps).some(changesMembership))
    throw new InvalidChangeError('The incident changes the membership, so its size cannot be changed.');
  return (size > draft.cluster.nodes ? addMembers : removeMembers)(draft, scenario, names, size, faults);
}

function addMembers(
  draft: ScenarioDraft,
  scenario: Scenario,
  names: IncidentModel['names'],
  size: number,
  faults: readonly StepFault[],
): ResizedCluster {
  const all = createInitialNodeIds(size);
  const [nodes, added] = [all.slice(0, draft.cluster.nodes), all.slice(draft.cluster.nodes)];
  const notes = new Set<string>();
  const common = findCommonFaults(faults, nodes);
  const isCommon = (at: number): boolean =>
    common.some((one) => one.all.some(({ startStep }) => startStep === at));
  const zones = resolveZones(scenario.cluster)?.all.filter((zone) => zone.nodes.length > 0) ?? [];
  const placed = placeMembers(toPlanZones(draft), added);
  // The fault of a zone's only member says nothing about the zone.
  const shared = zones
    .filter((zone) => zones.length > 1 && zone.nodes.length > 1)
    .map((zone) => ({ ...zone, added: added.filter((node) => placed[node] === zone.name) }))
    .filter((zone) => zone.added.length > 0);
  const findZoneMembers = (node: NodeId): readonly NodeId[] | undefined =>
    shared.find((zone) => zone.added.includes(node))?.nodes;
  const unlessZoned = shared.length > 0 ? ', unless the fault hit their whole zone' : '';

  const extendLinks = (at: number, links: readonly Link[]): Link[] => {
    const startMs = faults.find(({ startStep }) => startStep === at)?.fromMs ?? Number.NaN;
    const together = faults.filter(({ fromMs }) => Math.abs(fromMs - startMs) < SIMULTANEOUS_MS);
    const affected = (together.length > 0 && !isCommon(at) ? listNamedLinks(together) : links).flat();
    const toOld = (node: NodeId): NodeId =>
      added.includes(node)
        ? (sortLeastAffectedFirst(findZoneMembers(node) ?? nodes, affected)[0] ?? node)
        : node;
    const models = [...new Set(added.map(toOld))].map((node) => names[node] ?? node);
    const isEveryLink = links.length === nodes.length * (nodes.length - 1);
    if (!isEveryLink && !isCommon(at))
      notes.add(`The new nodes have the same links as ${formatList(models)}.`);
    return all
      .flatMap((from) => all.filter((to) => to !== from).map((to) => [from, to] as const))
      .filter(([from, to]) => isEveryLink || links.some(([a, b]) => a === toOld(from) && b === toOld(to)));
  };
  const extendGroups = (at: number, groups: string[][]): string[][] => {
    const join = (fallback?: string[]): string[][] => {
      const findGroup = (node: NodeId): string[] | undefined =>
        groups.find((group) => findZoneMembers(node)?.every((one) => group.includes(one))) ?? fallback;
      return groups.map((group) => [...group, ...added.filter((node) => findGroup(node) === group)]);
    };
    if (groups.flat().includes('followers')) return groups;
    if (groups.flat().includes('rest')) return join();
    const largest = groups.reduce((best, group) => (group.length >= best.length ? group : best));
    if (largest.length === 1 && nodes.length > 2) {
      notes.add('The partition cuts every link, so it also isolates the new nodes.');
      return groups;
    }
    if (!isCommon(at)) notes.add(`The new nodes are on the larger side of the partition${unlessZoned}.`);
    return join(largest);
  };
  const extendRegions = (regions: Record<NodeId, string>): Record<NodeId, string> => {
    const layout = [...Map.groupBy(Object.values(regions), (name) => name)].map(([name, { length }]) => ({
      name,
      members: length,
    }));
    const places = placeMembers({ zones: layout, roundTrips: [] }, added);
    notes.add(describePlaces(places));
    return { ...regions, ...places };
  };

  const linked = mapSteps(draft.steps, (step, at) =>
    readLinks(step).length > 0
      ? mapLinks(step, (links) => extendLinks(at, links))
      : mapActionField(
          mapActionField(step, 'groups', (groups: string[][]) => extendGroups(at, groups)),
          'wan',
          extendRegions,
        ),
  );
  const inZones = shared.flatMap((zone) =>
    findZoneFaults(faults, nodes, zone.nodes).map((one) => ({ ...one, zone: zone.name, added: zone.added })),
  );
  const steps = copyFaults(linked, [...common.map((one) => ({ ...one, added })), ...inZones], all);
  if (zones.length > 0) notes.add(describePlaces(placed));
  const cluster = resizeZones(draft, scenario, size, (members, zone) => [
    ...members,
    ...added.filter((node) => placed[node] === zone),
  ]);
  if (zones.length > 1)
    notes.add(
      describeTolerance(toPlanZones(draft).zones, toPlanZones({ ...draft, cluster, steps }).zones).join(' '),
    );
  const lost = [...new Set(inZones.map(({ zone }) => zone))];
  const spared =
    lost.length > 0
      ? `All members of zone ${formatList(lost)} had a fault at once, so the new nodes there get it too.`
      : describeSpared(scenario, names, faults, common);
  const sparesAdded = faults.some(
    ({ startStep, draft: fault }) =>
      !isCommon(startStep) &&
      listNodesInFault(fault).some((one) => !['all', 'followers', 'random'].includes(one)),
  );
  return { draft: { ...draft, cluster, steps }, names, notes: [spared, ...notes], sparesAdded };
}

function describeSpared(
  scenario: Scenario,
  names: IncidentModel['names'],
  faults: readonly StepFault[],
  common: readonly CommonFault[],
): string {
  const named = faults.map(({ draft }) => listNodesInFault(draft));
  const targets = [...new Set(named.flat())].sort();
  if (flattenSteps(scenario.steps).some(({ nemesis }) => nemesis !== undefined) || targets.includes('random'))
    return 'Random faults can also hit the new nodes.';
  const copied = [...new Set(common.map(({ typical: { node } }) => names[node] ?? node))];
  if (copied.length > 0)
    return `All members had a fault at once. This assumes that the new nodes would have had the same as ${formatList(copied)}.`;
  if (targets.includes('all') || targets.includes('followers'))
    return `This assumes that a fault that hit all ${targets.includes('followers') ? 'followers' : 'nodes'} would also have hit the new nodes.`;
  const isNamed = targets.length > 0 && named.every(({ length }) => length === 1) && targets.every(isNodeId);
  return isNamed
    ? `This assumes that whatever hit ${formatList(targets.map((node) => names[node] ?? node))} would have spared the new nodes.`
    : 'This assumes that the new nodes would have had no fault of their own.';
}

/** Returns the zone that the planner chooses for each added member. */
function placeMembers(
  { zones, roundTrips, clientsIn }: PlanZones,
  added: readonly NodeId[],
): Record<NodeId, string> {
  const places = growLayout(zones, countMembers(zones) + added.length, roundTrips, clientsIn).flatMap(
    ({ name, members }) => Array.from({ length: members - getZoneMembers(zones, name) }, () => name),
  );
  return Object.fromEntries(added.map((node, at) => [node, places[at] ?? '']));
}

function describePlaces(placed: Readonly<Record<NodeId, string>>): string {
  return `The new nodes are in ${formatList([...new Set(Object.values(placed))])}.`;
}

/** Removes the members that the faults affect least. The last members take their ids, because ids have no gaps. */
function removeMembers(
  draft: ScenarioDraft,
  scenario: Scenario,
  names: IncidentModel['names'],
  size: number,
  faults: readonly StepFault[],
): ResizedCluster {
  const nodes = createInitialNodeIds(draft.cluster.nodes);
  const common = findCommonFaults(faults, nodes);
  const omit = (steps: readonly DraftStep[], node: NodeId): DraftStep[] =>
    mapSteps(omitFaults(steps, common, node), (step) =>
      mapActionField<string[][]>(
        mapLinks(step, (links) => links.filter((link) => !link.includes(node))),
        'groups',
        (groups) => groups.map((group) => group.filter((one) => one !== node)),
      ),
    );
  const unnamed = nodes.filter((node) => !omit(draft.steps, node).flatMap(listNodesInStep).includes(node));
  const involved = nodes.length - unnamed.length;
  if (involved > size)
    throw new InvalidChangeError(`The incident involves ${involved} nodes, so it needs at least as many.`);
  // A member counts once for each other member that had a milder form of the same fault.
  const worse = common.flatMap(({ all }) =>
    all.flatMap((one) => all.filter(({ severity }) => severity > one.severity).map(({ node }) => node)),
  );
  const removed: NodeId[] = [];
  const isKept = (node: NodeId): boolean => !removed.includes(node);
  while (nodes.length - removed.length > size) {
    const links = listNamedLinks(faults).filter((link) => link.every(isKept));
    removed.push(sortLeastAffectedFirst(unnamed.filter(isKept), [...links.flat(), ...worse])[0] ?? '');
  }
  removed.sort();
  const moved = nodes.slice(size).filter(isKept);
  const rename = (node: NodeId): NodeId => removed[moved.indexOf(node)] ?? node;
  const cluster = resizeZones(draft, scenario, size, (members) => members.filter(isKept).map(rename));
  const named = nodes.filter((node) => isKept(node) && (node in names || moved.includes(node)));
  return {
    draft: {
      ...draft,
      cluster: { ...cluster, ...mapNodesInStep({ options: cluster.options ?? {} }, rename) },
      steps: removed.reduce(omit, draft.steps).map((step) => mapNodesInStep(step, rename)),
    },
    names: Object.fromEntries(named.map((node) => [rename(node), names[node] ?? node])),
    notes: ['This assumes that the missing nodes are those that the faults affected least.'],
  };
}

function isNodeId(target: string): boolean {
  return NODE_NAME_PATTERN.test(target);
}

/** Returns the faulty links, except those of a fault that names only roles, which hits other members in each run. */
function listNamedLinks(faults: readonly StepFault[]): NodeId[][] {
  return faults
    .filter(({ draft }) => listNodesInFault(draft).some(isNodeId))
    .flatMap(({ targets }) => targets.filter((target) => !isNodeId(target)))
    .map((link) => Object.values(parseLinkName(link)));
}

/** @param affected Lists each node once for each way in which it is affected. */
function sortLeastAffectedFirst(nodes: readonly NodeId[], affected: readonly NodeId[]): NodeId[] {
  const count = (node: NodeId): number => affected.filter((one) => one === node).length;
  return nodes.toReversed().sort((a, b) => count(a) - count(b));
}

function resizeZones(
  { cluster }: ScenarioDraft,
  scenario: Scenario,
  size: number,
  resize: (members: readonly NodeId[], zone: string) => NodeId[],
): ScenarioDraft['cluster'] {
  const zones = resolveZones(scenario.cluster)?.all.map(({ name, nodes }) => [name, resize(nodes, name)]);
  const resized = zones && { zones: { ...(cluster['zones'] as object), nodes: Object.fromEntries(zones) } };
  return { ...cluster, nodes: size, ...resized };
}
