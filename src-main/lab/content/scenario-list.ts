/** Lists the user's scenarios and the bundled ones for the UI. */
import type { MethodResult, ScenarioSummary } from '../../api/contract.ts';
import { toFixedName } from '../../scenarios/incidents/entry-parts.ts';
import {
  listIncidentEntries,
  listWhyEntries,
} from '../../scenarios/catalogue/gallery-entries.precomputed.ts';
import {
  listRunnableMetadata,
  listStageMetadata,
} from '../../scenarios/catalogue/scenario-metadata.precomputed.ts';
import type { ScenarioMetadata } from '../../scenarios/scenario.ts';
import { listUserScenarios } from '../../scenarios/user-scenarios.ts';
import { PROTOCOL_IDS } from '../../trace/model/protocols/protocols.ts';

/** Cached, because reading the files blocks this process, and Home requests them every time it is shown. */
let bundled: ScenarioSummary[] | undefined;

export function listScenarioSummaries(): MethodResult<'listScenarios'> {
  bundled ??= listBundledSummaries();
  const files = listUserScenarios();
  const own = files
    .filter((one) => 'scenario' in one)
    .map(({ name, scenario }) => ({
      ...summarize({ ...scenario, name, group: 'My scenarios' }),
      isOwn: true as const,
    }));
  return { scenarios: [...own, ...bundled], invalid: files.filter((one) => 'problem' in one) };
}

function listBundledSummaries(): ScenarioSummary[] {
  const all = listRunnableMetadata().map(summarize);
  const extend = (name: string, fields: Partial<ScenarioSummary>): ScenarioSummary[] =>
    all.filter((one) => one.name === name).map((one) => ({ ...one, ...fields }));
  return [
    ...all.filter(({ name }) => !name.includes('/')),
    ...listIncidentEntries().flatMap(({ name, fixedName, fix }) =>
      extend(name, { fix: { name: fixedName, title: fix.title } }),
    ),
    ...listWhyEntries().flatMap(({ name, fix, conclusion, wordings }) =>
      extend(name, {
        ...(fix && { fix: { name: toFixedName(name), title: fix.label } }),
        wordings: [conclusion, ...wordings],
      }),
    ),
    ...all.filter(({ name }) => name.startsWith('bugs/')).sort((a, b) => protocolRank(a) - protocolRank(b)),
    ...listStageMetadata().map((stage) => summarize({ ...stage, group: 'Stages' })),
  ];
}

function summarize({ name, group, title, description, cluster }: ScenarioMetadata): ScenarioSummary {
  const { nodes, profile, protocol = 'raft', system } = cluster;
  return {
    name,
    group,
    title,
    description,
    protocol,
    ...(system === undefined ? {} : { system }),
    nodes,
    profile,
  };
}

function protocolRank({ protocol }: ScenarioSummary): number {
  return PROTOCOL_IDS.indexOf(protocol);
}
