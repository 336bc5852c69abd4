/**
 * `npm run demo [-- FOLDER]`: writes the replay pages of a few shipped runs and an index page, for a static web
 * server. FOLDER defaults to `dist/demo`.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { readSampleTrace } from '../../lab/content/sample.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { removeFile } from '../../runtime/busy-files.ts';
import { formatSize } from '../../text/amounts.ts';
import { escapeMarkup } from '../../text/escape-markup.ts';

interface DemoRun {
  /** The page's file name without the extension. */
  readonly name: string;
  /** The scenario to simulate, relative to `resources/scenarios`. Without one, the page shows the sample. */
  readonly scenario?: string;
  readonly title: string;
  readonly description: string;
}

const RUNS: readonly DemoRun[] = [
  {
    name: 'leader-crash',
    title: 'A Raft leader crashes',
    description: 'Five real processes. The leader is killed, and the followers elect a new one.',
  },
  {
    name: 'duel',
    scenario: 'duel.yaml',
    title: 'Duelling proposers in Paxos',
    description: 'Two proposers compete for the same slot and preempt each other. Simulated.',
  },
  {
    name: 'stale-read',
    scenario: 'bugs/stale-read.yaml',
    title: 'A planted bug causes a stale read',
    description: 'An isolated leader answers a read with an old value, and the checks find it. Simulated.',
  },
];

const root = path.resolve(import.meta.dirname, '../../..');

function runLab(...args: string[]): void {
  execFileSync(process.execPath, [path.join(root, 'src-main/cli/main.ts'), ...args], { stdio: 'inherit' });
}

/** Simulates a scenario with a fixed seed, so that every build publishes the same run. */
function simulate(scenario: string, trace: string): void {
  const file = path.join(root, 'resources/scenarios', scenario);
  runLab('run', file, '--engine', 'simulation', '--seed', '1', '--trace', trace);
}

/** Writes the replay page of a run, and returns its entry for the index page. */
async function writePage(run: DemoRun, folder: string, scratch: string): Promise<string> {
  const trace = path.join(scratch, `${run.name}.qlab`);
  if (run.scenario === undefined) writeFileSync(trace, await readSampleTrace());
  else simulate(run.scenario, trace);
  const page = path.join(folder, `${run.name}.html`);
  removeFile(page);
  runLab('report', trace, '--format', 'replay', '--out', page);
  const link = `<a href="${run.name}.html">${escapeMarkup(run.title)}</a>`;
  return `<li>${link} (${formatSize(statSync(page).size)})<p>${escapeMarkup(run.description)}</p></li>`;
}

function renderIndex(entries: readonly string[]): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<title>Quorum Lab demo</title>
<link rel="icon" href="data:,">
<style>body { max-width: 40rem; margin: 3rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif } li p { margin-top: 0 }</style>
<h1>Quorum Lab demo</h1>
<p>Quorum Lab runs, records and replays consensus clusters. Each link opens a recorded run in your browser. You can also save a page and open it offline.</p>
<ul>
${entries.join('\n')}
</ul>
</html>
`;
}

const folder = path.resolve(process.argv[2] ?? path.join(root, 'dist/demo'));
const scratch = createScratchFolder('demo');
try {
  mkdirSync(folder, { recursive: true });
  const entries: string[] = [];
  for (const run of RUNS) entries.push(await writePage(run, folder, scratch.folder));
  writeFileSync(path.join(folder, 'index.html'), renderIndex(entries));
  console.log(`Wrote the demo to ${folder}.`);
} finally {
  scratch.remove();
}
