/** Turns an entry of the gallery into an ordinary, self-contained scenario. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { z } from 'zod';
import { getResourceFolder } from '../../runtime/resources.ts';
import { isRecord } from '../../text/records.ts';
import { uncapitalize } from '../../text/words.ts';
import { deepMerge } from '../deep-merge.ts';
import { FileError } from '../text-file.ts';
import { readYamlFile } from '../yaml-file.ts';
import type { IncidentNote, IncidentVariant, StepAnchor } from './entry-parts.ts';
import type { IncidentScenario } from './incident-entry.ts';
import type { WhyScenario } from './why-entry.ts';

const draftSchema = z.looseObject({ steps: z.array(z.record(z.string(), z.unknown())).default([]) });
/** A scenario as it is written, before validation. */
type Draft = z.infer<typeof draftSchema>;
type DraftStep = Draft['steps'][number];

/**
 * Returns the fields of the scenario, before validation. The title of each note becomes the `caption` of the step that it is anchored
 * to. Throws {@link FileError} if an anchor does not match exactly one step.
 */
export function composeIncidentScenario({ entry, isFixed }: IncidentScenario): object {
  const { name, title, mechanism, fix } = entry;
  const failing = applyOverrides(name, readBase(entry.scenario), entry);
  const draft = isFixed ? applyOverrides(name, failing, fix) : failing;
  const { notes } = isFixed ? fix : entry;
  const captioned = addCaptions(name, draft.steps, notes);
  const steps = captioned.map((step, at) =>
    captioned[at - 1]?.['caption'] === undefined ? step : delay(step),
  );
  return addHeading(
    {
      title: isFixed ? `${title} (fixed)` : title,
      group: 'Incidents',
      description: isFixed ? fix.text : mechanism,
    },
    { ...draft, steps },
  );
}

/** Like {@link composeIncidentScenario}, for a question. Its two scenarios have the same steps, apart from the captions. */
export function composeWhyScenario({ entry, fix }: WhyScenario): object {
  const { name, title, answer } = entry;
  const base = applyOverrides(name, readBase(entry.scenario), entry);
  const draft = fix ? applyOverrides(name, base, { ...fix, edits: [] }) : base;
  const noted = [...entry.notes, ...(entry.fix?.notes ?? [])].map(({ after }) =>
    findStep(name, draft.steps, after),
  );
  const steps = addCaptions(name, draft.steps, (fix ?? entry).notes).map((step, at) =>
    noted.includes(at - 1) ? delay(step) : step,
  );
  return addHeading(
    { title: fix ? `${title} (${uncapitalize(fix.label)})` : title, group: 'Why?', description: answer },
    { ...draft, steps },
  );
}

/** Returns the YAML of a composed scenario. */
export function stringifyScenario(fields: object): string {
  return stringify(fields, { aliasDuplicateObjects: false });
}

function addHeading(
  heading: { title: string; group: string; description: string },
  { steps, expect, ...settings }: Draft,
): object {
  const head = { format: 'quorum-lab/scenario', version: 1, ...heading };
  // The head is spread twice, so that its fields come first and also replace those of a shipped scenario.
  return { ...head, ...settings, ...head, steps, expect };
}

function readBase(scenario: string | object): object {
  if (typeof scenario !== 'string') return scenario;
  return readYamlFile(path.join(getResourceFolder(), 'scenarios', `${scenario}.yaml`), draftSchema).value;
}

function applyOverrides(name: string, base: object, variant: Pick<IncidentVariant, 'with' | 'edits'>): Draft {
  const merged = deepMerge(base, variant.with) as Record<string, unknown>;
  let { steps } = draftSchema.parse(merged);
  for (const edit of variant.edits)
    steps =
      'insert' in edit
        ? steps.toSpliced(findStep(name, steps, edit.after) + 1, 0, ...edit.insert)
        : steps.toSpliced(findStep(name, steps, edit.replace), 1, ...edit.with);
  return { ...merged, steps };
}

function addCaptions(name: string, steps: DraftStep[], notes: readonly IncidentNote[]): DraftStep[] {
  return notes.reduce((all, note) => addCaption(name, all, note), steps);
}

function addCaption(name: string, steps: readonly DraftStep[], note: IncidentNote): DraftStep[] {
  const at = findStep(name, steps, note.after);
  const step = steps[at] ?? {};
  const caption = note.title;
  if (note.let !== undefined && step['end'] !== undefined)
    throw new FileError(
      `${name}: the note "${caption}" cannot use "let" after the end. Use an earlier step.`,
    );
  if (note.let !== undefined) return steps.toSpliced(at + 1, 0, { let: note.let, caption });
  if (step['caption'] !== undefined)
    throw new FileError(`${name}: the step of the note "${caption}" already has a note. Use another step.`);
  return steps.with(at, { ...step, caption });
}

/** A simulated step takes no time. Without this delay, the picture at a note would already show the next step. */
function delay(step: DraftStep): DraftStep {
  return step['at'] === undefined && step['after'] === undefined ? { after: '1ms', ...step } : step;
}

function findStep(name: string, steps: readonly DraftStep[], anchor: StepAnchor): number {
  const [found, ...others] = steps.flatMap((step, at) => (hasFields(step, anchor) ? [at] : []));
  if (found !== undefined && others.length === 0) return found;
  throw new FileError(
    `${name}: ${found === undefined ? 'no step has' : `${others.length + 1} steps have`} the fields ${JSON.stringify(anchor)}. Give fields that exactly one top-level step has.`,
  );
}

function hasFields(value: unknown, wanted: unknown): boolean {
  if (!isRecord(value) || !isRecord(wanted)) return isDeepStrictEqual(value, wanted);
  return Object.entries(wanted).every(([field, part]) => hasFields(value[field], part));
}
