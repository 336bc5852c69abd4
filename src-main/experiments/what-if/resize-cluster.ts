/** Changes the number of members in a scenario, so that each fault keeps its role. */
import type { NodeId } from '../../consensus/replica.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { changesMembership, flattenSteps, getStepFault } from '../../scenarios/language/step.ts';
import { resolveZones } from '../../scenarios/language/zones.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { formatList } from '../../text/words.ts';
import { copyFaults, estimateStartsMs, findCommonFaults, type MemberFault } from './common-faults.ts';
import { InvalidChangeError, type IncidentModel } from './incident-model.ts';
import { mapSteps, renameNode, validateDraft, type DraftStep, type ScenarioDraft } from './scenario-draft.ts';
import { countAffectedLinks, mapActionField, mapLinks, readLinks, type Link } from './step-links.ts';

export interface ResizedCluster {
  readonly draft: ScenarioDraft;
  readonly names: IncidentModel['names'];
  /** Sentences about what was assumed for the added or removed members. */
  readonly notes: readonly string[];
}

/** Faults that begin within this time are parts of one fault, such as the delays between regions. */
const SIMULTANEOUS_MS = 200;

/** @throws InvalidChangeError if the faults have no meaning in a cluster of this size. */
export function resizeCluster(
  draft: ScenarioDraft,
  names: IncidentModel['names'],
  size: number,
): ResizedCluster {
  if (size === draft.cluster.nodes) return { draft, names, notes: [] };
  const scenario = validateDraft(draft);
  if (flattenSteps(scenario.steps).some(changesMembership))
    throw new InvalidChangeError('The incident changes the membership, so its size cannot be changed.');
  if (size > draft.cluster.nodes) return addMembers(draft, scenario, names, size);
  const smaller = removeMember(draft, scenario, names);
  return { ...resizeCluster(smaller.draft, smaller.names, size), notes: smaller.notes };
}

function addMembers(
  draft: ScenarioDraft,
  scenario: Scenario,
  names: IncidentModel['names'],
  size: number,
): ResizedCluster {
  const all = createInitialNodeIds(size);
  const [nodes, added] = [all.slice(0, draft.cluster.nodes), all.slice(draft.cluster.nodes)];
  const notes = new Set<string>();
  const startsMs = estimateStartsMs(scenario);
  const getStartMs = (step: DraftStep): number => startsMs[draft.steps.indexOf(step)] ?? Number.NaN;

  const extendLinks = (step: DraftStep, links: readonly Link[]): Link[] => {
    const together = draft.steps.filter(
      (one) => Math.abs(getStartMs(one) - getStartMs(step)) < SIMULTANEOUS_MS,
    );
    const model = findLeastAffected(nodes, nodes.length, together.length > 0 ? together : [step]) ?? '';
    const isEveryLink = links.length === nodes.length * (nodes.length - 1);
    if (!isEveryLink) notes.add(`The new members have the same links as ${names[model] ?? model}.`);
    const toOld = (node: NodeId): NodeId => (added.includes(node) ? model : node);
    return all
      .flatMap((from) => all.filter((to) => to !== from).map((to) => [from, to] as const))
      .filter(([from, to]) => isEveryLink || links.some(([a, b]) => a === toOld(from) && b === toOld(to)));
  };
  const extendGroups = (groups: string[][]): string[][] => {
    if (groups.flat().some((one) => one === 'rest' || one === 'followers')) return groups;
    const largest = groups.reduce((best, group) => (group.length >= best.length ? group : best));
    if (largest.length === 1 && nodes.length > 2) {
      notes.add('The partition cuts every link, so it also isolates the new members.');
      return groups;
    }
    notes.add('The new members are on the larger side of the partition.');
    return groups.map((group) => (group === largest ? [...group, ...added] : group));
  };
  const extendRegions = (regions: Record<NodeId, string>): Record<NodeId, string> => {
    const placed = placeEvenly(Object.values(regions), added);
    notes.add(describePlaces(placed));
    return { ...regions, ...placed };
  };

  const linked = mapSteps(draft.steps, (step) =>
    readLinks(step).length > 0
      ? mapLinks(step, (links) => extendLinks(step, links))
      : mapActionField(mapActionField(step, 'groups', extendGroups), 'wan', extendRegions),
  );
  const common = findCommonFaults(linked, scenario);
  const steps = copyFaults(linked, common, added);
  const zones = resolveZones(scenario.cluster)?.all ?? [];
  const placed = placeEvenly(
    zones.flatMap((zone) => zone.nodes.map(() => zone.name)),
    added,
  );
  if (zones.length > 0) notes.add(describePlaces(placed));
  const cluster = resizeZones(draft, scenario, size, (members, zone) => [
    ...members,
    ...added.filter((node) => placed[node] === zone),
  ]);
  const spared = describeSpared(scenario, names, common);
  return { draft: { ...draft, cluster, steps }, names, notes: [spared, ...notes] };
}

function describeSpared(
  scenario: Scenario,
  names: IncidentModel['names'],
  common: readonly MemberFault[],
): string {
  const steps = flattenSteps(scenario.steps);
  const faults = steps.flatMap((step) => getStepFault(step)?.draft ?? []);
  const targets = [...new Set(faults.flatMap(listNodesInFault))];
  if (steps.some(({ nemesis }) => nemesis !== undefined) || targets.includes('random'))
    return 'Random faults can also hit the new members.';
  const copied = [...new Set(common.map(({ node }) => names[node] ?? node))];
  if (copied.length > 0)
    return `All members had a fault at once. This assumes that the new members would have had the same as ${formatList(copied)}.`;
  if (targets.includes('all') || targets.includes('followers'))
    return `This assumes that a fault that hit all ${targets.includes('followers') ? 'followers' : 'members'} would also have hit the new members.`;
  const isNamed =
    faults.every((one) => listNodesInFault(one).length === 1) && /^(n\d)+$/.test(targets.join(''));
  return isNamed
    ? `This assumes that whatever hit ${formatList(targets.map((node) => names[node] ?? node))} would have spared the new members.`
    : 'This assumes that the new members would have had no fault of their own.';
}

/** Puts each added node into the place that has the fewest nodes. `places` has one item for each existing node. */
function placeEvenly(places: readonly string[], added: readonly NodeId[]): Record<NodeId, string> {
  const placed: Record<NodeId, string> = {};
  const count = (place: string): number =>
    [...places, ...Object.values(placed)].filter((one) => one === place).length;
  for (const node of added) placed[node] = places.toSorted((a, b) => count(a) - count(b))[0] ?? '';
  return placed;
}

function describePlaces(placed: Readonly<Record<NodeId, string>>): string {
  return `The new members are in ${formatList([...new Set(Object.values(placed))])}.`;
}

/** Removes the member that the faults affect least. The last member takes its id, because ids have no gaps. */
function removeMember(
  draft: ScenarioDraft,
  scenario: Scenario,
  names: IncidentModel['names'],
): ResizedCluster {
  const nodes = createInitialNodeIds(draft.cluster.nodes);
  const omit = (node: NodeId): DraftStep[] =>
    mapSteps(draft.steps, (step) =>
      mapActionField<string[][]>(
        mapLinks(step, (links) => links.filter((link) => !link.includes(node))),
        'groups',
        (groups) => groups.map((group) => group.filter((one) => one !== node)),
      ),
    );
  const unnamed = nodes.filter((node) => !new RegExp(`\\b${node}\\b`).test(JSON.stringify(omit(node))));
  const removed = findLeastAffected(unnamed, nodes.length, draft.steps);
  if (removed === undefined)
    throw new InvalidChangeError(
      `The incident involves ${nodes.length} members, so it needs at least as many.`,
    );
  const last = nodes.at(-1) ?? '';
  const cluster = resizeZones(draft, scenario, nodes.length - 1, (members) =>
    members.filter((node) => node !== removed),
  );
  const { [last]: lastName = last, ...others } = names;
  return {
    draft: { ...draft, ...renameNode({ cluster, steps: omit(removed) }, last, removed) },
    names: removed === last ? others : { ...others, [removed]: lastName },
    notes: ['This assumes that the missing members are those that the faults affected least.'],
  };
}

function findLeastAffected(
  candidates: readonly NodeId[],
  size: number,
  steps: readonly DraftStep[],
): NodeId | undefined {
  const count = (node: NodeId): number =>
    steps.reduce((sum, step) => sum + countAffectedLinks(step, node, size), 0);
  return candidates.toReversed().sort((a, b) => count(a) - count(b))[0];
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
