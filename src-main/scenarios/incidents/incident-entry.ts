/** The entries of the incident gallery: the format of `resources/scenarios/incidents/NAME.yaml`, and its loader. */
import { z } from 'zod';
import { commonEntrySchema, prose, EntryFolder, title, toFixedName, variantSchema } from './entry-parts.ts';

/** The start of every scenario name in the gallery. */
export const INCIDENT_PREFIX = 'incidents/';

const entrySchema = commonEntrySchema.extend({
  /** When the incident happened or was reported, such as "November 2020". */
  date: title.optional(),
  /** What happened, in a few sentences. */
  story: prose,
  /** The point of the scenario, in one or two sentences. */
  mechanism: prose,
  /** What the sources establish. */
  established: z.array(prose).min(1),
  /** What the scenario assumes or simplifies. */
  model: z.array(prose).min(1),
  /** The ids of the real systems on which both scenarios also meet their expectations. */
  realSystems: z.array(z.string()).default([]),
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

export const INCIDENT_FOLDER: EntryFolder<z.infer<typeof entrySchema>> = new EntryFolder(
  INCIDENT_PREFIX,
  entrySchema,
);

/** Returns the entry that a scenario name belongs to, or undefined if the name is not in the gallery. */
export function findIncidentEntry(scenarioName: string): IncidentScenario | undefined {
  const entry = INCIDENT_FOLDER.find(scenarioName);
  return (
    entry && { entry: { ...entry, fixedName: toFixedName(entry.name) }, isFixed: entry.name !== scenarioName }
  );
}
