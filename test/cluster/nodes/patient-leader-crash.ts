import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseDocument } from 'yaml';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { withRelaxedTimers } from '../harness/relaxed-timers.ts';
import { withRateLimit } from '../harness/scenario-folder.ts';

/**
 * Writes a copy of the bundled leader-crash scenario whose steps wait for 150 operations instead of two seconds, so
 * that it does the same on a busy machine. Returns the file's path.
 */
export function writePatientLeaderCrash(folder: string): string {
  const scenario = parseDocument(
    withRelaxedTimers(withRateLimit(loadBuiltInScenario('leader-crash').text, 150)),
  );
  const { steps } = scenario.toJS() as { steps: { after?: string }[] };
  scenario.set(
    'steps',
    steps.flatMap(({ after: _, ...step }) => [{ wait: { operations: 150 } }, step]),
  );
  const file = path.join(folder, 'leader-crash.yaml');
  writeFileSync(file, String(scenario));
  return file;
}
