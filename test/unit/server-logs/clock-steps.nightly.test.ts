import { afterAll, describe, expect, it } from 'vitest';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { importLogs } from './short-logs.ts';
import { MINUTE_MS, writeSteppedLog } from './stepped-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const UTC = '2026-05-01T10:00:00Z';
/** In central Europe, 03:00 becomes 02:00 after 90 minutes. */
const AUTUMN = '2026-10-25T01:30:00';
const SPRING = '2026-03-29T00:30:00';
const ALL = ['ada', 'bob', 'eve'];
const TRUE_RUN = {
  elected: [1, 1201.2, 5821.2, 6481.2],
  leaderless: [1.2, 1.2, 1.2],
  faults: ['stop', 'stop', 'stop'],
};

/** Returns the lines of each member. The clocks of `who` are changed by `minutes` after 90 minutes. */
function write(from, who, minutes, everyMs = () => 30_000) {
  const steps = (name) => (who.includes(name) ? [[90 * MINUTE_MS, minutes * MINUTE_MS]] : []);
  return Object.fromEntries(
    ALL.map((name) => [name, writeSteppedLog(name, { from, steps: steps(name), everyMs: everyMs(name) })]),
  );
}

async function imported(logs) {
  const texts = Object.entries(logs).map(([name, lines]) => [name, lines.join('')]);
  const { out, notes } = await importLogs(folder, Object.fromEntries(texts));
  const seconds = (ns) => Math.round(ns / 1e8) / 10;
  return withTrace(out, (trace) => ({
    elected: trace.query('elections', {}).elections.map(({ electedNs }) => seconds(electedNs)),
    leaderless: trace.query('leaderless', {}).leaderless.map(({ fromNs, toNs }) => seconds(toNs - fromNs)),
    faults: trace.query('faults', {}).faults.map(({ type }) => type),
    notes,
  }));
}

describe('the end of daylight saving time', () => {
  it.each([[ALL], [['bob']]])('on the clocks of %j changes no time or duration', async (who) => {
    const run = await imported(write(AUTUMN, who, -60, () => 5 * MINUTE_MS));
    expect(run).toMatchObject(TRUE_RUN);
    expect(run.notes.match(/\w+(?= was set back by 1 h at 2026-10-25 03:00:00)/g)).toEqual(who);
  });

  it('is also applied to servers that log too little to show it', async () => {
    const run = await imported(write(AUTUMN, ALL, -60, (name) => (name === 'ada' ? 30_000 : Infinity)));
    expect(run).toMatchObject(TRUE_RUN);
    expect(run.notes).toContain('was probably set back by 1 h');
  });

  it('also moves later files, whether the lines are listed oldest or newest first', async () => {
    const { ada, bob, eve } = write(AUTUMN, ALL, -60);
    const cut = eve.findIndex((line) => line.includes('shutting down'));
    const files = { ada, bob: bob.toReversed(), 'eve.1': eve.slice(0, cut), eve: eve.slice(cut) };
    expect(await imported(files)).toMatchObject(TRUE_RUN);
  });
});

describe('a clock that is adjusted', () => {
  it.each(
    ALL.flatMap((name) => [
      [name, -10],
      [name, 10],
    ]),
  )('on %s by %i minutes changes no time or duration', async (name, minutes) => {
    const run = await imported(write(UTC, [name], minutes));
    expect(run).toMatchObject(TRUE_RUN);
    expect(run.notes.match(/(?<=The clock of )\w+(?= was (?:set|changed))/g)).toSatisfy((names) =>
      names.every((one) => one === name),
    );
  });

  it('back on all servers keeps the durations, and is noted as a lower bound', async () => {
    const run = await imported(write(UTC, ALL, -10));
    expect(run.leaderless).toEqual(TRUE_RUN.leaderless);
    expect(run.notes).toContain('The clock of ada was set back by at least 10 min');
  });

  it('forward on all servers is noted only if daylight saving time may have started', async () => {
    expect((await imported(write(SPRING, ALL, 60))).notes).toContain('may have been set forward by 1 h');
    expect((await imported(write('2026-05-01T00:30:00', ALL, 60))).notes).toBe('');
  });

  it.each(['09:00:00', '10:20:00', '13:00:00'])(
    'is not assumed because of one stray line of %s',
    async (time) => {
      const logs = write(UTC, [], 0);
      logs.ada.splice(100, 0, `{"level":"info","ts":"2026-05-01T${time}.000Z","msg":"compacted"}\n`);
      expect(await imported(logs)).toMatchObject(TRUE_RUN);
    },
  );
});
