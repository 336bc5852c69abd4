/** What comes with the lab, as a window lists it. */
import type { ProfileSummary, ScenarioSummary } from '../api/contract.ts';
import type { PublishedCurves } from '../experiments/model/results.ts';
import { listProfiles } from '../scenarios/profile.ts';
import { shippedHeads, type ScenarioHead } from '../scenarios/scenario.ts';
import { publication, publications } from '../experiments/trials/published.ts';
import { PROTOCOL_IDS } from '../trace/model/protocols.ts';

export function profileSummaries(): ProfileSummary[] {
  return listProfiles().map(({ name, title, description, options }) => ({
    name,
    title,
    description,
    electionTimeoutMs: options.electionTimeoutMs,
    heartbeatMs: options.heartbeatMs,
  }));
}

/** Read once: the lab answers nobody meanwhile, and Home asks each time that it is shown. */
let scenarios: ScenarioSummary[] | undefined;

/** Scenarios of planted bugs are titled by what happens in them: their names would say what there is to find. */
export function scenarioSummaries(): ScenarioSummary[] {
  scenarios ??= [
    ...shippedHeads(''),
    ...shippedHeads('bugs/').sort((a, b) => protocolRank(a) - protocolRank(b)),
  ].map(({ name, group, title, description, cluster: { nodes, profile } }) => ({
    name,
    group,
    title,
    description,
    nodes,
    profile,
  }));
  return scenarios;
}

function protocolRank({ cluster }: ScenarioHead): number {
  return PROTOCOL_IDS.indexOf(cluster.protocol ?? 'raft');
}

/** Curves that others have published. */
export function publishedCurves(): PublishedCurves[] {
  return publications().map((name) => {
    const { curves, ...about } = publication(name);
    return { name, ...about, curves: [...curves].map(([curve, known]) => ({ name: curve, ...known })) };
  });
}
