/** Builds the tour of an incident or a question from the notes of its entry and a finished run. */
import { planPlayback } from '../../api/plan-playback.ts';
import type { Tour, TourStep } from '../../api/tour.ts';
import { loadCaptions } from '../../explain/end-state/load-captions.ts';
import type { IncidentNote } from '../../scenarios/incidents/entry-parts.ts';
import { findIncidentEntry } from '../../scenarios/incidents/incident-entry.ts';
import { findWhyEntry } from '../../scenarios/incidents/why-entry.ts';
import { replaceAliases } from '../../scenarios/language/names.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { parseHighlight } from './tour-file.ts';

/**
 * Returns one step for each note that the run reached, with the note's time and the run's nodes. Rejects if
 * the name is not in the gallery, or if the run reached no note.
 *
 * @param scenarioName The scenario that ran, such as `incidents/NAME` or `why/NAME-fixed`.
 */
export async function createIncidentTour(scenarioName: string, ask: TraceQueryFunction): Promise<Tour> {
  const { title, notes } = getGalleryNotes(scenarioName);
  const { runId, durationNs } = await ask('info', {});
  const unseen = new Set(notes);
  const steps: TourStep[] = [];
  for (const { atNs, text: caption, aliases } of await loadCaptions(ask, durationNs)) {
    const fill = (text: string): string => replaceAliases(text, aliases);
    const note = [...unseen].find((one) => fill(one.title) === caption);
    if (note === undefined) continue;
    unseen.delete(note);
    steps.push({
      chapter: '',
      title: caption,
      text: fill(note.text),
      runId,
      view: note.view,
      atNs,
      play: planPlayback(steps.at(-1)?.atNs ?? 0, atNs),
      range: note.view === 'timeline' ? { fromNs: 0, toNs: durationNs } : null,
      event: null,
      highlight: note.highlight.map(fill).map(parseHighlight),
      hide: [],
    });
  }
  if (steps.length === 0)
    throw new Error(`This run of "${title}" ended before its first note. Run it again.`);
  return { title, steps, offersExercise: false };
}

/** Returns the notes of a scenario, and the title of their tour. Throws if the name is not in the gallery. */
export function getGalleryNotes(scenarioName: string): { title: string; notes: readonly IncidentNote[] } {
  const incident = findIncidentEntry(scenarioName);
  if (incident !== undefined) return incident.isFixed ? incident.entry.fix : incident.entry;
  const why = findWhyEntry(scenarioName);
  if (why === undefined) throw new Error(`The gallery has no scenario "${scenarioName}".`);
  const { label, notes } = why.fix ?? why.entry;
  return { title: label ?? why.entry.title, notes };
}
