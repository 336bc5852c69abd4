/** Lists the bundled timing profiles, scenarios and published measurements for the UI. */
import type { TimerProfileSummary, ScenarioSummary } from '../../api/contract.ts';
import type { PublishedLatencyCurves } from '../../experiments/model/results.ts';
import { findIncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { isArticleProfile, listProfiles } from '../../scenarios/profile.ts';
import { listScenarioMetadata, type ScenarioMetadata } from '../../scenarios/scenario.ts';
import { readPublishedCurveSet, listPublishedCurveSets } from '../../experiments/trials/published.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols/protocols.ts';

export function listProfileSummaries(): TimerProfileSummary[] {
  return listProfiles().map(({ name, title, description, options }) => ({
    name,
    title,
    description,
    isListed: !isArticleProfile({ name }),
    electionTimeoutMs: options.electionTimeoutMs,
    heartbeatMs: options.heartbeatMs,
    preVote: 'preVote' in options && options.preVote,
    checkQuorum: 'checkQuorum' in options && options.checkQuorum,
  }));
}

/**
 * Cached, because reading the scenario files blocks this process, and the Home view requests them every time
 * it is shown.
 */
let scenarios: ScenarioSummary[] | undefined;

/**
 * Lists the bundled scenarios. A scenario with an injected bug gets a title that describes the symptom,
 * because its name would reveal the bug.
 */
export function listScenarioSummaries(): ScenarioSummary[] {
  scenarios ??= [
    ...listScenarioMetadata(''),
    ...listScenarioMetadata('incidents/').filter(({ name }) => findIncidentEntry(name)?.isFixed === false),
    ...listScenarioMetadata('bugs/').sort((a, b) => protocolRank(a) - protocolRank(b)),
    ...listScenarioMetadata('stages/')
      .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
      .map((stage) => ({ ...stage, group: 'Stages' })),
  ].map(({ name, group, title, description, cluster: { nodes, profile, protocol = 'raft', system } }) => ({
    name,
    group,
    title,
    description,
    protocol,
    ...(system === undefined ? {} : { system }),
    nodes,
    profile,
    ...findFix(name),
  }));
  return scenarios;
}

function findFix(name: string): Pick<ScenarioSummary, 'fix'> {
  const entry = findIncidentEntry(name)?.entry;
  return entry === undefined ? {} : { fix: { name: entry.fixedName, title: entry.fix.title } };
}

function protocolRank({ cluster }: ScenarioMetadata): number {
  return PROTOCOL_IDS.indexOf(cluster.protocol ?? 'raft');
}

/** Lists the measurement curves from published papers, for comparison with experiment results. */
export function listPublishedResultCurves(): PublishedLatencyCurves[] {
  return listPublishedCurveSets().map((name) => {
    const { curves, ...about } = readPublishedCurveSet(name);
    return { name, ...about, curves: [...curves].map(([curve, known]) => ({ name: curve, ...known })) };
  });
}
