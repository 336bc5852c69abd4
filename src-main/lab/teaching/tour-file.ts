/** The tour format: parses a tour file, and writes one from the bookmarks of a trace. */
import { stringify } from 'yaml';
import { z } from 'zod';
import { MAX_EXERCISE_FILE_CHARS } from '../../api/limits.ts';
import { RUN_ID } from '../../api/links.ts';
import { TOUR_NODE_PARTS, TOUR_VIEWS, type Tour, type TourHighlight, type TourPart } from '../../api/tour.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { readStoredYaml } from '../../scenarios/yaml-file.ts';
import { getTextBelowTitle } from '../../trace/model/note-text.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';

const STEPS_MAX = 100;
const PARTS = [...TOUR_NODE_PARTS, 'legend'] as const;
const PART_NAMES = PARTS.map((part) => `\`${part}\``).join(', ');
const TIME = 'write a time with a unit, such as 2.5s or 250ms';
const RUN_ID_ADVICE = 'name the run by its id, and not by a file. A tour exported from notes contains the id';
const TARGET = `highlight a node (n1), a part of a node (n1.log), or one of ${PARTS.join(', ')}`;

const time = z.string(TIME).refine((text) => Number.isSafeInteger(toNs(text)), TIME);
const runId = z.string(RUN_ID_ADVICE).regex(RUN_ID, RUN_ID_ADVICE);
const title = z.string().trim().min(1).max(120);
const target = z.string().regex(new RegExp(`^[\\w-]{1,64}(\\.(${TOUR_NODE_PARTS.join('|')}))?$`), TARGET);

const stepSchema = z
  .strictObject({
    chapter: title.optional().describe('Starts a group of steps with this heading.'),
    title: title.describe('The heading of the step.'),
    text: z
      .string()
      .trim()
      .max(4000)
      .default('')
      .describe('Plain text. An empty line starts a paragraph, and glossary terms get a tooltip.'),
    run: runId.optional().describe('The run of this step. Defaults to the run of the tour.'),
    view: z
      .enum(TOUR_VIEWS, `the view must be ${TOUR_VIEWS.join(' or ')}`)
      .default('cluster')
      .describe('`cluster` (the default) or `timeline`.'),
    at: time.describe('The time at which the cursor comes to rest.'),
    play: z
      .strictObject({ from: time, over: time.describe('How long the playback takes.') })
      .optional()
      .describe('Plays from the time `from` up to `at`, which takes as long as `over`.'),
    range: z
      .strictObject({ from: time, to: time })
      .optional()
      .describe('The time range that the Timeline shows, with `from` and `to`.'),
    event: z.string().min(1).max(80).optional().describe('The id of the event to select.'),
    highlight: z
      .array(target)
      .max(20)
      .default([])
      .describe(
        `In the Cluster view, what to outline: a node (\`n1\`), a part of one node (\`n1.log\`), or any of ${PART_NAMES}.`,
      ),
    hide: z
      .array(z.enum(PARTS, `hide one of ${PARTS.join(', ')}`))
      .max(PARTS.length)
      .default([])
      .describe(`In the Cluster view, what to hide: any of ${PART_NAMES}.`),
  })
  .superRefine(({ at, play, range }, context) => {
    const refuse = (message: string, ...path: string[]): void =>
      context.addIssue({ code: 'custom', message, path });
    if (play && toNs(play.from) >= toNs(at)) refuse('playback must start before "at"', 'play', 'from');
    if (play && (toNs(play.over) < 1e8 || toNs(play.over) > 120e9))
      refuse('playback must take between 100ms and 2m', 'play', 'over');
    if (range && toNs(range.from) >= toNs(range.to))
      refuse('the range must end after it starts', 'range', 'to');
  });

export const tourSchema = z.strictObject({
  format: z.literal('quorum-lab/tour', 'a tour must start with "format: quorum-lab/tour"'),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 tours'),
  title,
  run: runId.describe('The id of the recorded run that the tour shows.'),
  then: z
    .literal('exercises', 'the only choice is "exercises"')
    .optional()
    .describe('Adds a button for the first exercise to the last step.'),
  steps: z.array(stepSchema).min(1).max(STEPS_MAX),
});

/** Returns NaN if the text is not a time. */
function toNs(text: string): number {
  return Math.round((parseDuration(text) ?? NaN) * 1e6);
}

/** Formats a time for a tour file without losing precision. */
export function formatTourTime(ns: number): string {
  return `${(ns / 1e9).toFixed(9).replace(/\.?0+$/, '')}s`;
}

/** Parses a highlight such as `n1`, `n1.log` or `term`. */
export function parseHighlight(text: string): TourHighlight {
  const [first = '', second] = text.split('.');
  if (second !== undefined) return { node: first, part: second as TourPart };
  const part = PARTS.find((known) => known === first);
  return part === undefined ? { node: first } : { part };
}

/** Parses a tour. `file` is used only in error messages. Throws {@link FileError}. */
export function parseTour(file: string, text: string): Tour {
  if (text.length > MAX_EXERCISE_FILE_CHARS)
    throw new FileError(`${file}: a tour must have at most ${MAX_EXERCISE_FILE_CHARS} characters.`);
  const tour = readStoredYaml(file, text, tourSchema);
  let chapter = '';
  const steps = tour.steps.map(({ play, range, ...step }) => {
    chapter = step.chapter ?? chapter;
    const atNs = toNs(step.at);
    return {
      chapter,
      title: step.title,
      text: step.text,
      runId: step.run ?? tour.run,
      view: step.view,
      atNs,
      play: play ? { fromNs: toNs(play.from), rate: (atNs - toNs(play.from)) / toNs(play.over) } : null,
      range: range ? { fromNs: toNs(range.from), toNs: toNs(range.to) } : null,
      event: step.event ?? null,
      highlight: step.highlight.map(parseHighlight),
      hide: step.hide,
    };
  });
  return { title: tour.title, steps, offersExercise: tour.then === 'exercises' };
}

/**
 * Returns the text of a tour with one step for each bookmark. Rejects if the bookmarks do not make a valid
 * tour, for example because there are none.
 *
 * @param title Defaults to the title stored in the trace.
 */
export async function createTourFromBookmarks(ask: TraceQueryFunction, title?: string): Promise<string> {
  const [info, { bookmarks }] = await Promise.all([ask('info', {}), ask('bookmarks', {})]);
  if (bookmarks.length === 0)
    throw new Error('This trace has no notes. Open it in the window, and press N to add one for each step.');
  if (bookmarks.length > STEPS_MAX)
    throw new Error(
      `This trace has ${bookmarks.length} notes, but a tour has at most ${STEPS_MAX} steps. Remove some notes.`,
    );
  const steps = bookmarks.map(({ title, note, atNs, fromNs, toNs, event }) => ({
    title,
    text: getTextBelowTitle({ title, note }),
    view: 'timeline',
    at: formatTourTime(atNs),
    ...(fromNs !== null &&
      toNs !== null &&
      fromNs < toNs && { range: { from: formatTourTime(fromNs), to: formatTourTime(toNs) } }),
    ...(event !== null && { event }),
  }));
  const tour = { format: 'quorum-lab/tour', version: 1, title: title ?? info.title, run: info.runId, steps };
  const text = `# To add highlights and slow motion, see "Tour files" in Help.\n${stringify(tour)}`;
  parseTour('the tour of these notes', text);
  return text;
}
