/** Tests stored exports of the run in `v5.qlab`, one for each version of the lab's own ndjson format. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it.each([1, 2])('an export of version %i is imported with the right leaderless time', async (version) => {
  const file = path.resolve(import.meta.dirname, `../../golden/traces/export-v${version}.ndjson`);
  const { out } = await folder.imported(file);
  const [period] = withTrace(out, (trace) => trace.query('leaderless', {}).leaderless);
  expect((period!.toNs! - period!.fromNs) / 1e6).toBeCloseTo(183.1, 1);
});
