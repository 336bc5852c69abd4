/** Tests `npm run dev`, which serves the page from source and connects it to a lab. */
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { chromium } from 'playwright';
import { expect, inject, it } from 'vitest';
import { skipIfMissing } from '../runner/missing.ts';
import { openClusterForm } from './harness/home.ts';
import { startServer } from './harness/launch.ts';
import './harness/provided.ts';

it('serves the window from source and connects it to a lab', async (context) => {
  const found = inject('chromium');
  if (!found.available) return skipIfMissing(context, found);
  const home = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-e2e-'));
  const server = await startServer(home, ['src-main/desktop/launcher/dev.ts']);
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const browser = await chromium.launch({ executablePath: found.executable, args });
  try {
    const page = await browser.newPage();
    const sources: string[] = [];
    page.on('request', (request) => sources.push(new URL(request.url()).pathname));
    await page.goto(server.address);
    // `goto` returns at the page that exchanges the token. Vite then compiles about 800 modules, which takes
    // longer than a click may wait on a busy machine, so only the timeout of the test applies here.
    await page.getByRole('navigation', { name: 'Main', exact: true }).waitFor({ timeout: 0 });
    await openClusterForm(page);
    // The list of profiles comes from the lab.
    await expect
      .poll(() => page.getByLabel('Shortest election timeout').inputValue(), { timeout: 60_000 })
      .toBe('1500');
    expect(sources).toContain('/App.vue');
  } finally {
    await browser.close();
    await server.stop();
    await rm(home, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
  }
});
