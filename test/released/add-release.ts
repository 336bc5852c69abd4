/**
 * `npm run rewrite -- release`: adds the commit that is checked out to the releases in `test/golden/releases`. It
 * replaces the lists of scenarios, SQL results and pages, and stores a finished folder of each command with `--out`.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { formatGeneratedFile } from '../golden/formatted.ts';
import { storeExercises } from './exercise-copies.ts';
import { listManualPages, RELEASED_PAGES_FILE } from './manual-pages.ts';
import { recordOutFolder } from './record-out-folder.ts';
import { listScenarios } from './scenario-flags.ts';
import { listSqlResults } from './sql-results.ts';
import { getOutFolder, OUT_COMMANDS, SCENARIO_LIST_FILE, SQL_RESULTS_FILE } from './stored-releases.ts';

const root = path.resolve(import.meta.dirname, '../..');
const git = (...args: string[]): string => execFileSync('git', args, { cwd: root }).toString().trim();

function exitWithUsageError(message: string): never {
  console.error(message);
  process.exit(2);
}

const release = git('rev-parse', 'HEAD').slice(0, 8);
const folder = getOutFolder(release);
if (existsSync(folder)) exitWithUsageError(`${release} is already stored in ${folder}.`);
if (git('status', '--porcelain', 'src-main', 'resources') !== '')
  exitWithUsageError(
    'src-main or resources has uncommitted changes. Check out the commit that was released.',
  );

const lists = {
  [SCENARIO_LIST_FILE]: await listScenarios(),
  [RELEASED_PAGES_FILE]: listManualPages(),
  [SQL_RESULTS_FILE]: listSqlResults(),
};
for (const [file, list] of Object.entries(lists))
  writeFileSync(file, await formatGeneratedFile(file, JSON.stringify(list)));
storeExercises(release, path.join(root, 'resources/exercises'));
for (const name of Object.keys(OUT_COMMANDS) as (keyof typeof OUT_COMMANDS)[])
  recordOutFolder(path.join(root, 'src-main/cli/main.ts'), name, folder);
console.log(`Stored the release ${release}. Review the changes in test/golden/releases, and commit them.`);
