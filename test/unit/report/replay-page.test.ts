import { expect, it } from 'vitest';
import { checkReplayPageSize, REPLAY_PAGE_BYTES_MAX } from '../../../src-main/report/replay-page.ts';
import { ExchangeError } from '../../../src-main/formats/files/exchange-error.ts';

it('refuses a replay page that is too large, names the limit and suggests a time range', () => {
  const render = () => checkReplayPageSize((REPLAY_PAGE_BYTES_MAX * 4) / 3);
  expect(render).toThrow(ExchangeError);
  expect(render).toThrow(/33\.4 MB.*\b25 MB.*--from.*--to/);
});
