/** The entries of the incident gallery: the format of `resources/scenarios/incidents/NAME.yaml`, and its loader. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { getResourceFolder } from '../../runtime/resources.ts';
import { readYamlFile } from '../yaml-file.ts';

/** The start of every scenario name in the gallery. */
export const INCIDENT_PREFIX = 'incidents/';

const title = z.string().trim().min(1).max(120);
const prose = z.string().trim().min(1).max(1_000);
/** Part of a scenario. It is validated after the scenario has been composed. */
const mapping = z.record(z.string(), z.unknown());

/** Selects a top-level step by some of its fields, as they are written. Exactly one step must match. */
const anchorSchema = mapping;
export type StepAnchor = z.infer<typeof anchorSchema>;

const noteSchema = z.strictObject({
  /** The note's time is the time at which this step finishes. */
  after: anchorSchema,
  /** Defines aliases at that time, like a `let` step. */
  let: z.record(z.string(), z.string()).optional(),
  /** In the title, the text and the highlights, aliases such as `$old` are replaced with the run's nodes. */
  title,
  text: prose,
  /** What to highlight, as in a tour. */
  highlight: z.array(z.string()).default([]),
  view: z.enum(['cluster', 'timeline']).default('cluster'),
});
export type IncidentNote = z.infer<typeof noteSchema>;

const editSchema = z.union([
  z.strictObject({ after: anchorSchema, insert: z.array(mapping).min(1) }),
  z.strictObject({ replace: anchorSchema, with: z.array(mapping) }),
]);

const variantSchema = z.strictObject({
  /** Deep-merged into the scenario. */
  with: mapping.default({}),
  /** Changes to the steps, applied in order after `with`. */
  edits: z.array(editSchema).default([]),
  notes: z.array(noteSchema).min(1),
});
/** The overrides and notes of the incident or of its fix. */
export type IncidentVariant = z.infer<typeof variantSchema>;

const entrySchema = variantSchema.extend({
  format: z.literal('quorum-lab/incident', 'an incident must start with "format: quorum-lab/incident"'),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 incidents'),
  title,
  /** When the incident happened or was reported, such as "November 2020". */
  date: title.optional(),
  /** What happened, in a few sentences. */
  story: prose,
  /** The point of the scenario, in one or two sentences. */
  mechanism: prose,
  sources: z.array(z.strictObject({ title: prose, url: z.url({ protocol: /^https$/ }).optional() })).min(1),
  /** What the sources establish. */
  established: z.array(prose).min(1),
  /** What the scenario assumes or simplifies. */
  model: z.array(prose).min(1),
  /** The ids of the real systems on which both scenarios also meet their expectations. */
  realSystems: z.array(z.string()).default([]),
  /** The name of a shipped scenario, or the fields of a scenario. */
  scenario: z.union([z.string().regex(/^(bugs\/)?[a-z0-9-]+$/), mapping]),
  /** The fix's overrides apply on top of the incident's. Its notes replace the incident's. */
  fix: variantSchema.extend({
    title,
    text: prose,
    /** What the fix costs, unless that follows from its timers, PreVote and CheckQuorum. */
    price: prose.optional(),
  }),
});

export interface IncidentEntry extends z.infer<typeof entrySchema> {
  /** The name of the scenario that shows the failure, such as `incidents/cloudflare-2020`. */
  readonly name: string;
  /** The name of the scenario with the fix. */
  readonly fixedName: string;
}

/** One of the two scenarios of an entry. */
export interface IncidentScenario {
  readonly entry: IncidentEntry;
  readonly isFixed: boolean;
}

/** Cached, because the files ship with the lab. */
let entries: readonly IncidentEntry[] | undefined;

/** Returns the entries, sorted by name. Throws `FileError` if a file is invalid. */
export function listIncidentEntries(): readonly IncidentEntry[] {
  const folder = path.join(getResourceFolder(), 'scenarios', INCIDENT_PREFIX);
  entries ??= readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .sort()
    .map((file) => {
      const name = `${INCIDENT_PREFIX}${path.basename(file, '.yaml')}`;
      const { value } = readYamlFile(path.join(folder, file), entrySchema);
      return { ...value, name, fixedName: `${name}-fixed` };
    });
  return entries;
}

/** Returns the entry that a scenario name belongs to, or undefined if the name is not in the gallery. */
export function findIncidentEntry(scenarioName: string): IncidentScenario | undefined {
  if (!scenarioName.startsWith(INCIDENT_PREFIX)) return undefined;
  const entry = listIncidentEntries().find(({ name, fixedName }) => [name, fixedName].includes(scenarioName));
  return entry && { entry, isFixed: entry.fixedName === scenarioName };
}
