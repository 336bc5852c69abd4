/** Turns an entry of the incident gallery into the text of an ordinary, self-contained scenario. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { z } from 'zod';
import { getResourceFolder } from '../../runtime/resources.ts';
import { isRecord } from '../../text/records.ts';
import { deepMerge } from '../deep-merge.ts';
import { FileError } from '../text-file.ts';
import { readYamlFile } from '../yaml-file.ts';
import type { IncidentNote, IncidentScenario, IncidentVariant, StepAnchor } from './incident-entry.ts';

const draftSchema = z.looseObject({ steps: z.array(z.record(z.string(), z.unknown())).default([]) });
/** A scenario as it is written, before validation. */
type Draft = z.infer<typeof draftSchema>;
type DraftStep = Draft['steps'][number];

/**
 * Returns the scenario's YAML. The title of each note becomes the `caption` of the step that it is anchored
 * to. Throws {@link FileError} if an anchor does not match exactly one step.
 */
export function composeIncidentScenario({ entry, isFixed }: IncidentScenario): string {
  const { name, title, mechanism, fix } = entry;
  const base = typeof entry.scenario === 'string' ? readShipped(entry.scenario) : entry.scenario;
  const failing = applyOverrides(name, base, entry);
  const { steps, expect, ...settings } = isFixed ? applyOverrides(name, failing, fix) : failing;
  const head = {
    format: 'quorum-lab/scenario',
    version: 1,
    title: isFixed ? `${title} (fixed)` : title,
    group: 'Incidents',
    description: isFixed ? fix.text : mechanism,
  };
  const { notes } = isFixed ? fix : entry;
  const captioned = notes.reduce((all, note) => addCaption(name, all, note), steps).map(delayAfterCaption);
  // The head is spread twice, so that its fields come first and also replace those of a shipped scenario.
  return stringify(
    { ...head, ...settings, ...head, steps: captioned, expect },
    { aliasDuplicateObjects: false },
  );
}

function readShipped(name: string): Draft {
  return readYamlFile(path.join(getResourceFolder(), 'scenarios', `${name}.yaml`), draftSchema).value;
}

function applyOverrides(name: string, base: object, variant: IncidentVariant): Draft {
  const merged = deepMerge(base, variant.with) as Record<string, unknown>;
  let { steps } = draftSchema.parse(merged);
  for (const edit of variant.edits)
    steps =
      'insert' in edit
        ? steps.toSpliced(findStep(name, steps, edit.after) + 1, 0, ...edit.insert)
        : steps.toSpliced(findStep(name, steps, edit.replace), 1, ...edit.with);
  return { ...merged, steps };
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
function delayAfterCaption(step: DraftStep, at: number, steps: readonly DraftStep[]): DraftStep {
  const isImmediate = step['at'] === undefined && step['after'] === undefined;
  return isImmediate && steps[at - 1]?.['caption'] !== undefined ? { after: '1ms', ...step } : step;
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
