import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TraceRecording } from '../../src-main/trace/recorder/recording.ts';
import { sampleHeader, writeSampleRun } from '../unit/trace/sample-run.ts';
import { callLab } from './harness/call-lab.ts';
import type { LabWindow } from './harness/launch.ts';
import { takeScreenshot } from './harness/pictures.ts';
import { inOneWindow } from './harness/shared-window.ts';

const WAIT_MS = 30_000;

let folder: string;
let sound: string;
let damaged: string;
let hostile: string;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-e2e-foreign-'));
  sound = await record('sound', 1, '');
  damaged = await record(
    'damaged',
    2,
    "UPDATE event SET body = '{' WHERE kind = 'operator'; UPDATE message SET sent_ns = 'soon' WHERE key = 1",
  );
  hostile = await record('hostile', 3, 'CREATE VIEW extra AS SELECT 1');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function record(name: string, number: number, sql: string): Promise<string> {
  const file = path.join(folder, `${name}.qlab`);
  const spools = mkdtempSync(path.join(folder, 'spools-'));
  const run = writeSampleRun(spools);
  run.close();
  const header = {
    ...sampleHeader(),
    runId: `01890a5d-ac96-774b-bcce-b5000000000${number}`,
    title: `A ${name} trace`,
  };
  await TraceRecording.start(file, run.spoolFolder, header).close('complete', 'over');
  const database = new Database(file);
  if (sql !== '') database.exec(sql);
  database.close();
  return file;
}

/** Opens a file through the system's open dialog, which is stubbed to return it. */
async function openByDialog(window: LabWindow, file: string): Promise<void> {
  await window.electron?.evaluate(({ dialog }, chosen) => {
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [chosen] });
  }, file);
  await window.page.getByRole('button', { name: 'Open a trace or logs…' }).click({ timeout: WAIT_MS });
}

inOneWindow('desktop', 'an external trace', (look) => {
  it('opens, and has no badge once it is verified', async () => {
    const window = await look();
    const { page } = window;
    await openByDialog(window, sound);
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await expect
      .poll(() => callLab(page, 'listRuns', {}), { timeout: WAIT_MS })
      .toMatchObject({ runs: [{ verification: { state: 'sound' } }] });
    await page.getByTestId('verification').waitFor({ state: 'detached', timeout: WAIT_MS });
  });

  it('that is damaged opens with a warning that the data may be incomplete', async () => {
    const window = await look();
    const { page } = window;
    await openByDialog(window, damaged);
    const mark = page.getByTestId('verification');
    await expect
      .poll(() => mark.innerText().catch(() => ''), { timeout: WAIT_MS })
      .toMatch(/^damaged: .*malformed row.*incomplete/);
    await takeScreenshot(window, 'foreign-damaged');
  });

  it('with an unexpected schema is rejected with the reason, and the next trace still opens', async () => {
    const window = await look();
    const { page } = window;
    await openByDialog(window, hostile);
    await page
      .getByText(/hostile\.qlab.*damaged.*schema/)
      .first()
      .waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'foreign-refused');
    await openByDialog(window, sound);
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
  });
});
