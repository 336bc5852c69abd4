/**
 * `npm run campaign -- coverage [PATH…]`: runs the short and long unit tests, or those that the paths select, and prints
 * their line coverage by folder. There is no threshold: the campaign fails only if a test fails.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { formatCoverage } from '../runner/coverage-table.ts';
import { select } from '../runner/selection.ts';
import { root, runTests } from '../runner/stages.ts';

const REPORT = 'test/.results/coverage';
const FLAGS = [
  '--coverage.enabled',
  // Vitest cannot parse a Vue file that no test loads, and counting only the others would inflate the result.
  '--coverage.include=src-{main,renderer}/**/*.ts',
  '--coverage.reporter=json-summary',
  '--coverage.reporter=html',
  `--coverage.reportsDirectory=${REPORT}`,
  '--coverage.reportOnFailure',
];

const files = select(root, ['short', 'long'], process.argv.slice(2)).tests.find(
  ({ stage }) => stage === 'unit',
)?.files;
if (files === undefined) throw new Error('The arguments select no short or long unit test.');

const summaryFile = path.join(root, REPORT, 'coverage-summary.json');
rmSync(summaryFile, { force: true });
process.exitCode = (await runTests('unit', files, { vitestFlags: FLAGS })).exitCode;

if (existsSync(summaryFile)) {
  console.log(formatCoverage(root, JSON.parse(readFileSync(summaryFile, 'utf8'))));
  console.log(
    '\nOnly short and long unit tests and .ts files are counted. Coverage does not see child processes, worker threads or real windows.',
  );
  console.log(`To see the lines of each file, open ${REPORT}/index.html.`);
}
