import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { extendChainHash, EMPTY_LOG_HASH } from '../../../src-main/consensus/chain-hash.ts';
import { encodeCommand } from '../../../src-main/consensus/kv/command.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { sampleHeader, SampleRun } from '../trace/sample-run.ts';
import { ExchangeFolder } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const put = (value: string) => encodeCommand({ op: 'put', key: 'k', value });
let forked: string;

/**
 * The nodes start with one committed and one uncommitted value. A client reads the first, and then the
 * second.
 */
beforeAll(async () => {
  forked = folder.file('qlab');
  const run = new SampleRun(folder.path);
  const entries = [{ id: 'c1/1', data: put('found') }];
  const hash = extendChainHash(EMPTY_LOG_HASH, { term: 101, kind: 'command', ...entries[0]! });
  const from = { runId: 'first', title: 'first', atNs: 1 };
  const command = { kind: 'fork', from, committed: { index: 1, hash } };
  run.record('lab', { kind: 'operator', command, origin: 'fork' });
  run.record('lab', { kind: 'inherited', first: 1, last: 1, term: 101, hash, entries });
  const open = [{ id: 'c1/2', data: put('accepted') }];
  run.record('lab', { kind: 'inherited', first: 3, last: 3, term: 202, entries: open });
  for (const [at, value] of ['found', 'accepted'].entries()) {
    const operation = `c9/${at + 3}`;
    run.record('load', { kind: 'invoke', operation, client: 'c9', call: 'get', key: 'k' });
    run.record('load', { kind: 'complete', operation, outcome: 'ok', value, attempts: 1 });
  }
  run.close();
  const header = { ...sampleHeader(), protocol: 'paxos' };
  await TraceRecording.start(forked, run.spoolFolder, header).close('complete', null);
});

describe('a forked run', () => {
  it.each([false, true])('is still linearizable after export and import (redacted: %s)', async (redact) => {
    const { out } = await folder.imported(folder.exportedFile(forked, 'ndjson', { redact }));
    expect((await checkTrace(out)).linearizability).toMatchObject({ verdict: 'linearizable', operations: 4 });
  });

  it('starts its exported history with the inherited writes', () => {
    const lines = folder.exported(forked, 'jepsen').trimEnd().split('\n');
    expect(lines.map((line) => /:type :(\w+).*:value (\[.*?\])/.exec(line)?.slice(1).join(' '))).toEqual([
      'invoke ["k" "found"]',
      'ok ["k" "found"]',
      'invoke ["k" "accepted"]',
      // This value is accepted but not committed, so its outcome is unknown: it may or may not be chosen
      // later.
      'info ["k" "accepted"]',
      'invoke ["k" nil]',
      'ok ["k" "found"]',
      'invoke ["k" nil]',
      'ok ["k" "accepted"]',
    ]);
  });
});
