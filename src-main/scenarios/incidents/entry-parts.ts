/** What the two kinds of gallery entry, incidents and questions, have in common. */
import path from 'node:path';
import { z } from 'zod';
import { getResourceFolder, listResourceNames } from '../../runtime/resources.ts';
import { readYamlFile } from '../yaml-file.ts';

export const title = z.string().trim().min(1).max(120);
export const prose = z.string().trim().min(1).max(1_000);
/** Part of a scenario. It is validated after the scenario has been composed. */
const mapping = z.record(z.string(), z.unknown());

/** Selects a top-level step by some of its fields, as they are written. Exactly one step must match. */
const anchorSchema = mapping;
export type StepAnchor = z.infer<typeof anchorSchema>;

export const noteSchema = z.strictObject({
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

export const variantSchema = z.strictObject({
  /** Deep-merged into the scenario. */
  with: mapping.default({}),
  /** Changes to the steps, applied in order after `with`. */
  edits: z.array(editSchema).default([]),
  notes: z.array(noteSchema).min(1),
});
/** The overrides and notes of an entry or of its fix. */
export type IncidentVariant = z.infer<typeof variantSchema>;

export const commonEntrySchema = variantSchema.extend({
  format: z.literal('quorum-lab/incident', 'an incident must start with "format: quorum-lab/incident"'),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 incidents'),
  title,
  sources: z.array(z.strictObject({ title: prose, url: z.url({ protocol: /^https$/ }).optional() })).min(1),
  /** The name of a shipped scenario, or the fields of a scenario. */
  scenario: z.union([z.string().regex(/^(bugs\/)?[a-z0-9-]+$/), mapping]),
});

/** Reads the files of a folder in `resources/scenarios`, each at most once. */
export class EntryFolder<Fields> {
  readonly #prefix: string;
  readonly #schema: z.ZodType<Fields>;
  readonly #entries = new Map<string, Fields & { name: string }>();

  /** @param prefix The folder with a slash, which is also the start of each name. */
  constructor(prefix: string, schema: z.ZodType<Fields>) {
    this.#prefix = prefix;
    this.#schema = schema;
  }

  /** Returns all entries, sorted by name. Throws `FileError` if a file is invalid. */
  list(): (Fields & { name: string })[] {
    return this.#listNames().map((name) => this.#read(name));
  }

  /** Returns the entry that has this name, or whose fix would have it. Reads no other file. */
  find(scenarioName: string): (Fields & { name: string }) | undefined {
    if (!scenarioName.startsWith(this.#prefix)) return undefined;
    const name = this.#listNames().find((one) => [one, toFixedName(one)].includes(scenarioName));
    return name === undefined ? undefined : this.#read(name);
  }

  #listNames(): string[] {
    return listResourceNames(`scenarios/${this.#prefix}`).map((name) => `${this.#prefix}${name}`);
  }

  #read(name: string): Fields & { name: string } {
    const file = path.join(getResourceFolder(), 'scenarios', `${name}.yaml`);
    const entry = this.#entries.get(name) ?? { ...readYamlFile(file, this.#schema).value, name };
    this.#entries.set(name, entry);
    return entry;
  }
}

/** Returns the name of the scenario that has an entry's fix. */
export function toFixedName(name: string): string {
  return `${name}-fixed`;
}
