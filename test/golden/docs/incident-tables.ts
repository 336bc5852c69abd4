/** Generates the manual's table and sections on the incident gallery. */
import type { IncidentEntry } from '../../../src-main/scenarios/incidents/incident-entry.ts';
import { listIncidentEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

function overview(): string {
  const rows = listIncidentEntries().map(({ name, title, fix, realSystems }) => {
    const canSimulate = loadBuiltInScenario(name).scenario.engines.includes('simulation');
    const engines = [...(canSimulate ? ['simulation'] : []), 'processes', ...realSystems];
    return [code(name), title, fix.title, engines.join(', ')];
  });
  return table(['scenario', 'incident', 'fix', 'runs on'], rows);
}

function bullets(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}

function sectionOf({ title, story, mechanism, sources, model, fix }: IncidentEntry): string {
  const cited = sources.map((source) => (source.url ? `[${source.title}](${source.url})` : source.title));
  return [
    `### ${title}`,
    story,
    `**Sources.** ${cited.join('; ')}.`,
    `**Our model.** ${mechanism}`,
    bullets(model),
    `**Fix.** ${fix.text}`,
  ].join('\n\n');
}

export const incidentTables: Readonly<Record<string, TableMaker>> = {
  incidents: overview,
  'incident-stories': () => listIncidentEntries().map(sectionOf).join('\n\n'),
};
