/** Writes a draft as an exercise file with comments. */
import { Document, isMap, isScalar, visit } from 'yaml';
import { buildExercise } from './build-exercise.ts';
import type { Draft } from './draft.ts';

const COMMENTS: Readonly<Record<string, string>> = {
  title: 'Replace these texts with your own.',
  goal: 'The student reads the goal and the explanation after solving the exercise.',
  setup: 'The cluster that the student gets.',
  tools: 'The actions that the student may use.',
  offers: 'The buttons that the student may click.',
  objectives:
    'Each action (did) with its effects. "as" names a node for later steps, and "keeps" lists the faults that must stay.',
  solution: 'These steps prove that the objectives can be met.',
  decoys: 'Mistakes that must not count.',
};
/** The teacher rewrites these. In a block, colons, quotes and # need no escaping. */
const PROSE_FIELDS: ReadonlySet<unknown> = new Set([
  'title',
  'summary',
  'goal',
  'misconception',
  'source',
  'explain',
  'text',
]);
const NOTES_HEADING = 'How this draft differs from the run:';
const NOTES_MAX = 30;
/** The start of the comment above each objective. */
export const ORIGIN_COMMENT = 'In the run: ';

export function formatDraft(draft: Draft): string {
  const document = new Document(buildExercise(draft), { aliasDuplicateObjects: false });
  visit(document, {
    Pair: (_, { key, value }, path) => {
      if (isScalar(key) && PROSE_FIELDS.has(key.value) && isScalar(value)) value.type = 'BLOCK_FOLDED';
      if (path.length > 2 || !isScalar(key)) return;
      const comment = COMMENTS[String(key.value)];
      if (comment !== undefined)
        Object.assign(key, { spaceBefore: true, commentBefore: toComment([comment]) });
    },
    Seq: (_, node) => {
      node.flow = node.items.every(isScalar);
    },
    Map: (_, node, path) => {
      const hasList = node.has('moments') || node.has('steps');
      node.flow = path.length > 3 && !hasList;
    },
  });
  for (const [at, { origin }] of draft.objectives.entries()) {
    const objective = document.getIn(['objectives', at]);
    if (isMap(objective)) objective.commentBefore = toComment([ORIGIN_COMMENT + origin]);
  }
  const { notes } = draft;
  if (notes.length > 0)
    document.commentBefore = toComment([
      NOTES_HEADING,
      ...notes.slice(0, NOTES_MAX).map((note) => `- ${note}`),
      ...(notes.length > NOTES_MAX
        ? [`- And ${notes.length - NOTES_MAX} more. The run's command history lists every action.`]
        : []),
    ]);
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

/** Returns the notes that {@link formatDraft} wrote at the top of a file. */
export function readDraftNotes(text: string): string[] {
  const [, rest = ''] = text.split(`# ${NOTES_HEADING}\n`);
  return [...rest.matchAll(/# - (.*)\n/gy)].map(([, note = '']) => note);
}

/** A line can quote a trace, whose control characters must not end the comment. */
function toComment(lines: readonly string[]): string {
  return lines.map((line) => ` ${line.replace(/\p{Cc}/gu, ' ').slice(0, 300)}`).join('\n');
}
