import { expect, it } from 'vitest';
import { renderReplayPage, REPLAY_PAGE_BYTES_MAX } from '../../../src-main/report/replay-page.ts';
import { ExchangeError } from '../../../src-main/trace/exchange/output-file.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries.ts';

it('refuses a replay page that is too large, names the limit and suggests a time range', () => {
  const compactTrace = new Uint8Array(REPLAY_PAGE_BYTES_MAX);
  const render = () => renderReplayPage({ compactTrace, info: {} as TraceInfo, check: null });
  expect(render).toThrow(ExchangeError);
  expect(render).toThrow(/at least 33\.4 MB, but the limit is 25 MB\..*--from and --to/);
});
