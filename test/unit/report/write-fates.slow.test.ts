/** Runs scenarios whose writes have known fates, and checks what `run`, `diagnose` and Summary say about them. */
import { writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import type { TraceQueryFunction } from '../../../src-main/api/index.ts';
import { loadLiveFates, loadRunFates } from '../../../src-main/explain/fates/load-run-fates.ts';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { formatScenario, queryScenario } from '../../outages/simulate-scenario.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { writeToOldLeader } from '../../fates/both-sides.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
let count = 0;

/** Runs a built-in scenario, or one with the given fields. The printed text has no line breaks. */
async function run(scenario: string | object, ...flags: string[]) {
  const [file, trace] = ['yaml', 'qlab'].map((ending) => folder.file(`${++count}.${ending}`));
  if (typeof scenario === 'object') writeFileSync(file, formatScenario(scenario));
  const name = typeof scenario === 'string' ? scenario : file;
  const { stdout } = await callCli(
    'run',
    name,
    '--engine=simulation',
    '--seed=1',
    '--trace',
    trace,
    ...flags,
  );
  const diagnosis = JSON.parse((await callCli('diagnose', trace, '--json')).stdout);
  return { ...diagnosis, printed: stdout.replaceAll(/\s+/g, ' ') };
}

function writeOnBothSides(protocol: string, ...ending: object[]) {
  return writeToOldLeader(protocol, [
    { at: '21s', put: { key: 'lamp', value: 'green', awaited: false } },
    ...ending,
    { at: '30s', end: 'run' },
  ]);
}

describe('a run without a workload', () => {
  it('opens with its values, in `run` as in `diagnose`', async () => {
    const { headline, outcome, facts, printed } = await run('figure-8');
    expect(headline).toBe(
      'The write x = 2 was stored on a majority (3 of 5 nodes) but never committed, and x = 3 replaced it',
    );
    expect(outcome).toBe('The write x = 3 was committed, but its client never learned the outcome.');
    expect(facts[0]).toMatch(/^The longest of three outages/);
    expect(printed).toContain([`${headline}.`, outcome, ...facts].join(' '));
    expect(printed).toContain('about Shows why a leader must not commit');
    expect(printed).toMatch(/x = "2": outcome unknown after [^;]+; the write was removed/);
    expect(printed).toMatch(/x = "3": outcome unknown after [^;]+; the write was committed/);
  });

  it('has the same fates in the JSON of `run` and `diagnose`', async () => {
    const { fates, fateCounts, printed } = await run('figure-8', '--json');
    expect(JSON.parse(printed)).toMatchObject({ fates, fateCounts });
    expect(fates.map(({ value, fate, outcome }) => [value, fate, outcome])).toEqual([
      ['1', 'committed', 'ok'],
      ['2', 'removed', 'unknown'],
      ['3', 'committed', 'unknown'],
      ['5', 'committed', 'ok'],
    ]);
    expect(fateCounts).toEqual({
      committed: 3,
      pending: 0,
      removed: 1,
      'not-stored': 0,
      lost: 0,
      unknown: 0,
    });
  });

  it.each([
    ['raft', 'committed'],
    ['paxos', 'chosen'],
  ])('says what became of a write to the old %s leader', async (protocol, committed) => {
    const { headline, incidents, printed } = await run(
      writeOnBothSides(protocol, { at: '22s', heal: 'all' }),
    );
    expect(headline).toContain(`The write lamp = red was stored on n1 and n2 but never ${committed}`);
    expect(incidents.at(-1).effect).toMatch(/^The write lamp = red to the old leader n1 was stored/);
    expect(printed).toMatch(/"red": outcome unknown after \S+ s \(n1 is no longer the leader/);
    expect(printed).not.toContain('no answer');
  });

  it('does not call a write removed while the old leader still has it', async () => {
    const { headline, incidents, printed } = await run(writeOnBothSides('raft'));
    expect(headline).toMatch(/^The Raft cluster had no working leader/);
    expect(incidents.at(-1).effect).toMatch(/stored on n1 and n2, but .+ was committed in its place/);
    expect(printed).toContain('the write is pending');
  });

  it('names a stale read, and lists it although many calls follow', async () => {
    const steps = [
      { put: { key: 'x', value: 1 } },
      { wait: 'everybody is caught up' },
      { let: { $behind: 'follower' } },
      { partition: { isolate: '$behind' } },
      { put: { key: 'x', value: 2 } },
      { get: { key: 'x', read: 'stale', node: '$behind' } },
      { repeat: { times: 8, steps: [{ put: { key: 'y', value: 3 } }] } },
    ];
    const { headline, printed } = await run({ cluster: { nodes: 3 }, description: 'Own text', steps });
    expect(headline).toMatch(/^A stale read returned 1 on n\d after x = 2 had been committed$/);
    expect(printed).toMatch(/6 other calls .* get x: returned "1" [^;]+; the read was stale/);
    expect(printed).not.toContain('Own text');
  });

  it('keeps a violation first, and names the lost write without counting again', async () => {
    const { headline, facts } = await run('bugs/accept-below-promise');
    expect([headline, facts]).toEqual([
      '1 acknowledged write was lost',
      ['The write x = 2 was acknowledged, but x = 1 was chosen in its place.'],
    ]);
  });

  it('does not call a compare-and-set that found another value a failure', async () => {
    const cas = { cas: { key: 'x', from: '7', to: '2' } };
    const steps = [{ put: { key: 'x', value: 1 } }, cas, cas];
    const { summary, printed } = await run({ cluster: { nodes: 3 }, steps });
    const totals =
      'Of 3 client operations, 1 succeeded and 2 were compare-and-sets that found another value.';
    expect(summary).toContain(totals);
    expect(printed).toContain(totals);
    expect(printed).not.toContain('failed');
  });

  it('says that an unanswered compare-and-set changed nothing', async () => {
    const steps = [
      { transfer: 'n1' },
      { put: { key: 'x', value: '1' } },
      { hold: { on: 'to n1' } },
      { cas: { key: 'x', from: '9', to: '2', node: 'n1', only: true, awaited: false } },
      { after: '50ms', kill: 'n1' },
    ];
    const { headline, fates } = await run({ cluster: { nodes: 3 }, steps });
    expect(headline).toMatch(/^The compare-and-set x = 2 was committed but changed nothing/);
    expect(fates[1].entry.label).toBe('x=2 (if 9)');
  });

  it('says "never" only if the run has ended', async () => {
    const scenario = writeOnBothSides('raft', { at: '22s', heal: 'all' });
    const { headline } = await queryScenario(scenario, 1, (ask) => loadSummary(asLive(ask, []), null));
    expect(headline).toContain('stored on n1 and n2 but not committed');
  });
});

/** Presents a trace as if it were still recorded, a little before its end. */
function asLive(ask: TraceQueryFunction, asked: string[]): TraceQueryFunction {
  return async (name, params) => {
    asked.push(name);
    if (name !== 'info') return ask(name, params);
    const info = await ask('info', {});
    return { ...info, status: 'recording', durationNs: info.durationNs - 1e6 } as never;
  };
}

const losePowerAfter = (operations: number) => ({
  cluster: { nodes: 3 },
  workload: { clients: 32, pause: '2ms to 12ms' },
  steps: [
    { lyingDisk: 'all' },
    { wait: { operations } },
    { powerLoss: { node: 'all', kept: 0 } },
    { wait: '3 nodes are down' },
    { workload: { clients: 0 } },
    { after: '10s', heal: 'all' },
    { wait: 'a leader' },
    { workload: { clients: 2 } },
    { wait: { operations: 50 } },
    { end: 'run' },
  ],
});

describe('a run under a workload', () => {
  it('counts the writes after the outage', async () => {
    const { headline, facts, fates, fateCounts } = await run('incidents/stalled-leader-fixed');
    expect(headline).toMatch(/^The Raft cluster had no working leader/);
    // The stalled disk completed one write. The later entries were only in the old leader's memory.
    expect(fateCounts.removed).toBe(1);
    expect(fateCounts['not-stored']).toBeGreaterThan(0);
    expect(facts[0]).toBe('1 write was stored and then removed without being committed.');
    expect(fates).toEqual([]);
  });

  it('counts thousands of lost writes', async () => {
    const [{ counts }, writes] = await queryScenario(losePowerAfter(8_500), 1, async (ask, file) => {
      const database = openDatabase(file, { readonly: true });
      const sql = `SELECT sum(early) AS early, sum(early AND ok) AS acknowledged, sum(NOT early AND ok) AS late FROM (
        SELECT outcome = 'ok' AS ok, invoked_ns < (SELECT min(from_ns) + 5e9 FROM fault WHERE type = 'power-loss') AS early FROM operation)`;
      const counted = database.prepare(sql).get();
      database.close();
      expect(await ask('fateCounts', {})).toMatchObject({ isPartial: true });
      return [(await loadRunFates(ask, await ask('info', {}))).totals, counted];
    });
    expect(writes.acknowledged).toBeGreaterThan(8_000);
    // A write may have been committed just before its client could learn of it.
    expect(counts.lost).toBeGreaterThanOrEqual(writes.acknowledged);
    expect(counts.lost + counts.removed + counts['not-stored']).toBe(writes.early);
    expect(counts).toMatchObject({ committed: writes.late, pending: 0, unknown: 0 });
  });

  it.each(['fates', 'fateCounts', 'clientMeasures', 'backlog'])(
    'keeps the rest of its summary if the query %s fails',
    async (failing) => {
      const [whole, partial] = await queryScenario(losePowerAfter(50), 1, async (ask) => [
        await loadSummary(ask, null),
        await loadSummary(
          (name, params) =>
            name === failing ? Promise.reject(new Error('It took too long.')) : ask(name, params),
          null,
        ),
      ]);
      expect(partial.caveats).toEqual([
        expect.stringMatching(/^This summary lacks .+\. It took too long\.$/),
        ...whole.caveats,
      ]);
      expect(partial.incidents.map(({ title }) => title)).toEqual(whole.incidents.map(({ title }) => title));
      expect(partial.noWriteLost).not.toBe(true);
    },
  );

  it('is not counted again at each refresh while it is live', async () => {
    const scenario = {
      cluster: { nodes: 3 },
      workload: { clients: 16, pause: '2ms to 12ms' },
      steps: [{ after: '1s', end: 'run' }],
    };
    const asked: string[] = [];
    await queryScenario(scenario, 1, async (ask) => {
      const live = asLive(ask, asked);
      await loadLiveFates(live, await live('info', {}));
    });
    expect(asked).toEqual(['info']);
  });
});
