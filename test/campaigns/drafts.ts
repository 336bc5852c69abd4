/**
 * `npm run campaign -- drafts [--runs N] [--first-seed N] [--check-seeds N]`: drafts exercises from generated runs.
 * Each draft must have one objective per action, pass `exercise check` and five unrehearsed seeds, and count no
 * wrong action. It must also pass after random edits on the exercise page, and let a student who heals early continue.
 */
import { parseArgs } from 'node:util';
import { formatDraft } from '../../src-main/exercises/draft/format-draft.ts';
import { listCheckSeeds } from '../../src-main/exercises/verify-exercise.ts';
import { judgeEditedDraft } from '../unit/exercises/draft/edited-drafts.ts';
import { judgeGeneratedDraft } from '../unit/exercises/draft/generated-runs.ts';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '20' },
    'first-seed': { type: 'string', default: '1' },
    'check-seeds': { type: 'string', default: '20' },
  },
});
const seeds = listCheckSeeds(Number(values['check-seeds']));
let passed = 0;
for (let run = 0; run < Number(values.runs); run++) {
  const seed = Number(values['first-seed']) + run;
  const { draft, problems } = await judgeGeneratedDraft(seed, 3 + (seed % 5), seeds);
  problems.push(...(await judgeEditedDraft(formatDraft(draft), seed, 3, seeds)));
  const steps = draft.objectives.map(
    ({ kind, effects }) => `${kind} (${effects.flatMap(({ words }) => words ?? []).join(', ')})`,
  );
  console.log(
    [`seed ${seed}, ${JSON.stringify(draft.cluster)}: ${steps.join(', ')}`, ...draft.notes].join('\n  '),
  );
  if (problems.length === 0) passed++;
  else console.log(`${problems.join('\n')}\n${formatDraft(draft)}`);
}
console.log(`${passed} of ${values.runs} drafts passed.`);
if (passed < Number(values.runs)) process.exitCode = 1;
