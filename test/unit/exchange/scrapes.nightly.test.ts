import { execSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from './exchange-helpers.ts';
import { SCRAPE } from './written-scrape.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it('diagnose of a scrape prints a plan command that works when it is pasted into a shell', async () => {
  const parent = folder.file('scrapes');
  mkdirSync(parent);
  const file = path.join(parent, "elm's metrics (1).txt");
  writeFileSync(file, SCRAPE);
  const { code, stderr } = await callCli('diagnose', file);
  expect(code).toBe(2);
  const command = stderr.trimEnd().split('\n').at(-1) ?? '';
  const plan = execSync(`${command} --trials 20`, {
    cwd: path.resolve(import.meta.dirname, '../../..'),
    encoding: 'utf8',
  });
  expect(plan.replaceAll('\n', ' ')).toContain('4,321 fsyncs');
});
