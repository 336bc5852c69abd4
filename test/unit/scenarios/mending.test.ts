import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { meet, type Outcome } from '../../../src-main/scenarios/expectations.ts';
import { expectationForm } from '../../../src-main/scenarios/language/expectation.ts';
import { mendingTimes } from '../../../src-main/scenarios/mending.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { MS, SampleRun, sampleHeader } from '../trace/sample-run.ts';

it('nodes are told of a fault’s end when its time is up or somebody asks for it, whichever comes first', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mending-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const run = new SampleRun(folder);
  const parameters = {
    timed: { forMs: 400 },
    healed: {},
    early: { forMs: 5_000 },
    unasked: {},
    removed: {},
    lasting: {},
  };
  for (const [fault, its] of Object.entries(parameters))
    run.at(100).record('lab', { kind: 'fault-started', fault, type: 'hold', targets: [], parameters: its });
  const rot = { fault: 'refused', type: 'bit-rot', targets: ['n3'], parameters: { forMs: 100 } };
  run.record('lab', { kind: 'fault-started', ...rot });
  run.at(508).record('lab', { kind: 'fault-ended', fault: 'timed' });
  const heal = run.at(900).record('lab', { kind: 'operator', command: { kind: 'heal' }, origin: 'scenario' });
  for (const fault of ['healed', 'early']) run.at(912).record('lab', { kind: 'fault-ended', fault }, heal);
  run.record('lab', { kind: 'fault-ended', fault: 'unasked' });
  const remove = run
    .at(1_000)
    .record('lab', { kind: 'operator', command: { kind: 'replace', node: 'n3' }, origin: 'scenario' });
  for (const fault of ['removed', 'refused'])
    run.at(1_400).record('lab', { kind: 'fault-ended', fault }, remove);
  run.close();
  const file = path.join(folder, 'run.qlab');
  await TraceRecording.make(file, run.spoolFolder, sampleHeader()).close('complete', null);
  const trace = openTrace(file);
  onTestFinished(() => trace.close());

  const times = await mendingTimes(
    { query: (name, params) => Promise.resolve(trace.query(name, params)) },
    trace.query('faults', {}).faults,
  );
  expect(Object.fromEntries(times)).toEqual({
    timed: 500 * MS,
    healed: 900 * MS,
    early: 900 * MS,
    unasked: 912 * MS,
    removed: 1_400 * MS,
  });
});

it('a write that is acknowledged after that is not one during the fault, though the end is not on record yet', () => {
  const expectation = expectationForm.parse({ writesStop: { during: 'cut' } });
  const metWith = (acknowledgedMs: number) =>
    meet(expectation, {
      faults: [{ id: 'f1', fromNs: 0, toNs: 1_012 * MS }],
      named: { cut: ['f1'] },
      mending: new Map([['f1', 1_000 * MS]]),
      audit: { acknowledgedNs: [acknowledgedMs * MS] },
    } as unknown as Outcome).met;
  expect(metWith(1_005)).toBe(true);
  expect(metWith(995)).toBe(false);
});
