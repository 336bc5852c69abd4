/**
 * `npm run campaign -- mutants [NAME…] [--schedules N] [--first-seed N]`: measures what the default search finds.
 *
 * It applies one mutant at a time to a copy of the sources, and runs the default search for the mutant's protocol
 * until the first violation. NAME is a mutant's id or a set: `fixed-bugs`, `tuning` or `held-out`. The defaults are
 * all mutants, 5,000 schedules and seed 1. Exits with 0 if at least nine in ten mutants were found.
 */
import { cpSync, symlinkSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { createScratchFolder } from '../../../src-main/runtime/scratch.ts';
import type * as Campaign from '../../../src-main/simulation/campaign/campaign.ts';
import { MUTANT_SETS, readMutants, withMutant } from './mutant.ts';

const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { schedules: { type: 'string', default: '5000' }, 'first-seed': { type: 'string', default: '1' } },
});
const stored = MUTANT_SETS.flatMap((set) => readMutants(set).map((mutant) => ({ ...mutant, set })));
const unknown = names.find((name) => !stored.some(({ id, set }) => name === id || name === set));
if (unknown !== undefined) {
  console.error(`There is no mutant or set "${unknown}". The sets are ${MUTANT_SETS.join(', ')}.`);
  process.exit(2);
}
const mutants = stored.filter(
  ({ id, set }) => names.length === 0 || names.includes(id) || names.includes(set),
);

const root = path.resolve(import.meta.dirname, '../../..');
const { folder: copy, remove } = createScratchFolder('mutants');
let found = 0;
try {
  for (const name of ['src-main', 'package.json'])
    cpSync(path.join(root, name), path.join(copy, name), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
  // Each search starts new worker threads, which load the protocols from the copy as it is then.
  const entry = pathToFileURL(path.join(copy, 'src-main/simulation/campaign/campaign.ts'));
  const { runCampaign } = (await import(entry.href)) as typeof Campaign;
  for (const mutant of mutants) {
    const { schedules, violations } = await withMutant(copy, mutant, () =>
      runCampaign({
        firstSeed: Number(values['first-seed']),
        schedules: Number(values.schedules),
        workers: availableParallelism(),
        request: { protocol: mutant.protocol },
        violationsMax: 1,
      }),
    );
    const finding = violations[0]?.finding;
    if (finding !== undefined) found++;
    const verdict = finding === undefined ? 'SURVIVED' : 'found   ';
    const detail = finding === undefined ? mutant.why : `${finding.rule}: ${finding.text}`;
    console.log(`${verdict} ${String(schedules).padStart(6)}  ${mutant.id} (${mutant.protocol}): ${detail}`);
  }
} finally {
  remove();
}
console.log(`${found} of ${mutants.length} mutants were found within ${values.schedules} schedules.`);
process.exitCode = 10 * found >= 9 * mutants.length ? 0 : 1;
