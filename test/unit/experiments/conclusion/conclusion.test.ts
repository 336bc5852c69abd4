import { describe, expect, it } from 'vitest';
import { findReferencePoint } from '../../../../src-main/experiments/conclusion/rows.ts';
import { conclude } from './conclude.ts';

/** 21 values within 10% of their median. */
const around = (median) => Array.from({ length: 21 }, (_, at) => (median * (90 + at)) / 100);
const repeat = (length, reading) => Array.from({ length }, () => reading);
const sweep = (medians, fixed = {}) =>
  Object.entries(medians).map(([label, median]) => [
    { ...fixed, [/\d/.test(label) ? 'x' : 'profile']: label },
    around(median),
  ]);

describe('the conclusion', () => {
  it.each([
    [{ a: 100 }, 'The median time was 100 ms.'],
    [{ a: 145, b: 100 }, 'The median time was 145 ms with a, 45% longer than with b (100 ms).'],
    [{ a: 100, b: 101 }, 'No difference was found between a and b: the median time was 100 ms to 101 ms.'],
    [{ a: 200, b: 100, c: 300 }, 'was 100 ms with b, 200 ms with a, and 300 ms with c.'],
    [
      { a: 101, b: 100, c: 300, d: 200 },
      'was 100 ms to 101 ms with b and a, 200 ms with d, and 300 ms with c.',
    ],
    [
      { a: 101, b: 100, c: 300, d: 200, e: 150, f: 250 },
      'shortest with b (100 ms), but not clearly different with a, and 3 times as long with c (300 ms).',
    ],
    [
      { a: 101, b: 100, c: 300, d: 102, e: 100 },
      'longest with c (300 ms), 3 times as long as with b (100 ms).',
    ],
    [{ '1s': 300, '0ms': 100, '500ms': 200 }, 'rose from 100 ms at x = 0 ms to 300 ms at 1 s.'],
    [{ '0%': 300, '5%': 200, '10%': 100 }, 'fell from 300 ms at x = 0% to 100 ms at 10%.'],
    [{ 1: 200, 2: 100, 3: 300 }, 'was 100 ms with x = 2, 200 ms with x = 1, and 300 ms with x = 3.'],
    [
      { 1: 100, 2: 101, 3: 300, 4: 400 },
      'was 100 ms to 101 ms up to x = 2, but 300 ms at x = 3. It was 400 ms',
    ],
    [{ 1: 300, 2: 100, 3: 100 }, 'was 100 ms at x = 2 or more, but 300 ms at x = 1.'],
    [{ 1: 100, 2: 102, 100: 300 }, 'rose from 100 ms at x = 1 to 300 ms at x = 100.'],
  ])('for the medians %o says "%s"', (medians, text) => {
    expect(conclude(sweep(medians))).toContain(text);
  });

  it('names the highest throughput first', () => {
    const measure = { id: 'throughput', title: 'Write throughput', unit: 'per second' };
    expect(conclude(sweep({ a: 100, b: 300, c: 200 }), measure)).toMatch(
      /^The median write throughput was 300 per second with b, 200/,
    );
  });

  it.each([
    [
      { 1: 100, 2: 200, 3: 400 },
      'the direction was the same for b. No effect of profile on the median was found.',
    ],
    [{ 1: 300, 2: 200, 3: 150 }, 'the direction was reversed for b.'],
    [{ 1: 180, 2: 200, 3: 220 }, 'this effect was much smaller for b.'],
    [{ 1: 200, 2: 200, 3: 200 }, 'this effect was not clear for b.'],
  ])('says whether a trend also holds for %o', (medians, text) => {
    const conclusion = conclude([
      ...sweep({ 1: 100, 2: 200, 3: 400 }, { profile: 'a' }),
      ...sweep(medians, { profile: 'b' }),
    ]);
    expect(conclusion).toContain(
      `For a, the median time rose from 100 ms at x = 1 to 400 ms at x = 3; ${text}`,
    );
  });

  it.each([
    ['timed out', [1, 2, ...repeat(19, { atLeast: 9_000 })], '19 of 21 trials timed out'],
    ['gave no value', [1, 2, ...repeat(19, null)], '19 of 21 trials gave no value'],
  ])('does not compare with a row whose trials %s', (_, readings, text) => {
    expect(conclude([[{ profile: 'a' }, readings], ...sweep({ b: 100 })])).toBe(
      `With a, ${text}, so that configuration is not compared. The median time was 100 ms with b.`,
    );
    const read = (point) => [readings, around(100)][point].map((time) => ({ readings: { time } }));
    expect(findReferencePoint([0, 1], read, 'time')).toBe(1);
  });

  it('does not deny an effect where the slowest rows timed out', () => {
    const rows = [
      ...sweep({ 1: 100, 2: 200, 3: 400 }, { profile: 'a' }),
      ...sweep({ 1: 100, 2: 100 }, { profile: 'b' }),
      [{ profile: 'b', x: '3' }, repeat(21, { atLeast: 9_000 })],
    ];
    expect(conclude(rows)).toMatch(/to 400 ms at x = 3\. .* With b \(x = 3\), 21 of 21 trials timed out/);
  });

  it('counts timeouts against a row whose other trials are as fast', () => {
    const rows = [
      [{ profile: 'a' }, [...around(100), ...repeat(19, { atLeast: 9_000 })]],
      ...sweep({ b: 100 }),
    ];
    expect(conclude(rows)).toMatch(/with a, 9% longer than with b.* With a, 19 of 40 trials timed out/);
  });

  it('keeps the median of a row whose trials were cut off below it', () => {
    const rows = [[{ profile: 'a' }, [...around(500), ...repeat(19, { atLeast: 1 })]], ...sweep({ b: 100 })];
    expect(conclude(rows)).toMatch(/^The median time was 500 ms with a, 5 times as long as with b/);
    expect(conclude(rows, { id: 'writeLatency' })).toMatch(/^With a, 19 of 40 .* not compared/);
  });

  it('names the value at which single trials first show a step', () => {
    const rows = [...sweep({ 1: 2, 2: 2, 4: 100 }), [{ x: '3' }, [...around(2), 100, 100]]];
    expect(conclude(rows)).toBe(
      'The median time was 2.00 ms up to x = 2, but 2 of 23 trials were above 51.0 ms at x = 3. The median was 100 ms at x = 4.',
    );
  });

  it('describes a slope that levels off, from its lowest value', () => {
    expect(conclude(sweep({ 50: 50, 100: 100, 200: 150, 400: 150, 1000: 150 }))).toBe(
      'The median time rose from 50.0 ms at x = 50 to 100 ms at x = 100, but stayed at 150 ms at x = 200 or more.',
    );
  });

  it('names the one combination that hurts, although the other rows differ slightly', () => {
    const rows = [...sweep({ 1: 1.87, 2: 2.03 }, { y: 1 }), ...sweep({ 1: 2.01, 2: 102 }, { y: 2 })];
    expect(conclude(rows)).toBe(
      'The median time was 102 ms only with both y = 2 and x = 2, and 1.87 ms to 2.03 ms otherwise.',
    );
  });

  it.each([
    [
      { '50ms': 0, '100ms': 4, '200ms': 29, '400ms': 30, '800ms': 30 },
      'No trial had a leader change at a pause of 50 ms, but 4 of 30 did at 100 ms. The leader changed in 29 of 30 at 200 ms and 30 of 30 at 400 ms or more.',
    ],
    [
      { '50ms': 0, '100ms': 4, '200ms': 30, '400ms': 0, '1000ms': 30 },
      'No trial had a leader change at a pause of 50 ms, but 4 of 30 did at 100 ms. The leader changed in 30 of 30 at 200 ms, 0 of 30 at 400 ms and 30 of 30 at 1,000 ms.',
    ],
    [{ '10ms': 0, '20ms': 0 }, 'None of 60 trials had a leader change.'],
    [
      { '10ms': 0, '20ms': 1 },
      'The leader changed in 1 of 30 trials with a pause of 20 ms, but in none with a pause of 10 ms. Chance alone can explain the differences between the configurations.',
    ],
    [{ '10ms': 24 }, 'The leader changed in 24 of 30 trials.'],
    [{ '10ms': 4 }, 'The leader changed in 4 of 30 trials.'],
  ])('counts the trials with a leader change in %o', (counts, text) => {
    const rows = Object.entries(counts).map(([pause, count]) => [
      { pause },
      [...repeat(count, 1), ...repeat(30 - count, 0)],
    ]);
    expect(conclude(rows, { id: 'leaderChanges', title: 'Leader changes', unit: 'count' })).toBe(text);
  });

  it('completes "when" with the label of an event', () => {
    const rows = [
      [{ event: 'the leader is killed' }, around(200)],
      [{ event: 'nothing fails' }, around(100)],
    ];
    expect(conclude(rows)).toBe(
      'The median time was 200 ms when the leader is killed, 2 times as long as when nothing fails (100 ms).',
    );
  });

  it('finds a difference that equal medians hide', () => {
    const rows = [
      [{ profile: 'a' }, repeat(40, 0)],
      [{ profile: 'b' }, [...repeat(24, 0), ...repeat(16, 5)]],
    ];
    expect(conclude(rows, { title: 'Leader changes', unit: 'count' })).toBe(
      'The number of leader changes tended to be higher with b than with a (medians 0 and 0, means 2 and 0).',
    );
  });

  it('does not pass too few trials for equality', () => {
    expect(
      conclude([
        [{ profile: 'a' }, [1, 2]],
        [{ profile: 'b' }, [100, 200]],
      ]),
    ).toBe(
      'Too few trials ran to find any difference, which needs at least 4 per configuration. The median time ranged from 1.00 ms with a to 100 ms with b.',
    );
  });

  it('gives no range for medians that read the same', () => {
    expect(
      conclude([
        [{ profile: 'a' }, [190.1]],
        [{ profile: 'b' }, [190.2]],
      ]),
    ).toContain('The time was 190 ms in each configuration.');
  });

  it('finds the difference with the number of trials that it asked for', () => {
    expect(
      conclude([
        [{ profile: 'a' }, [1, 2, 3, 4]],
        [{ profile: 'b' }, [100, 200, 300, 400]],
      ]),
    ).toMatch(/^The median time was 200 ms with b, 100 times as long/);
  });

  it('does not call a change of 0.6% a trend', () => {
    const rows = [3_220, 3_210, 3_200].map((median, x) => [{ x }, repeat(6, median)]);
    expect(conclude(rows)).toBe(
      'The median time hardly changed with x: it was 3.20 s with x = 2, and 3.22 s with x = 0.',
    );
  });

  it.each([
    ['reverses', 100, 120, 'The slowest trials show the opposite: p90 was 400 ms with a'],
    ['dwarfs', 120, 100, 'The slowest trials differ much more: p90 was 400 ms with a'],
  ])('mentions a tail that %s the result of the medians', (_, slowTailed, even, text) => {
    const times = (median) => repeat(5, around(median)).flat();
    const rows = [
      [{ profile: 'a' }, [...times(slowTailed), ...repeat(20, 400)]],
      [{ profile: 'b' }, times(even)],
    ];
    expect(conclude(rows)).toMatch(/^The median time was \d+ ms with ., \d+% longer/);
    expect(conclude(rows)).toContain(text);
    expect(conclude([[rows[0][0], times(slowTailed)], rows[1]])).not.toContain('slowest');
  });

  it.each([
    [
      [100, 100],
      [100, 300],
      'Another measure changed where this one did not: the median cost was 300 ms with b, 3 times as long',
    ],
    [
      [100, 200],
      [300, 100],
      'Another measure shows the opposite: the median cost was 300 ms with a, 3 times as long',
    ],
    [[100, 200], [100, 300], undefined],
    [[100, 200], [100, 100], undefined],
  ])('with the times %o, mentions the costs %o only if they disagree', (times, costs, text) => {
    const toRows = ([a, b]) => sweep({ a, b });
    const [, second] = conclude(toRows(times), { other: toRows(costs) }).split(/(?<=\.) (?=[A-Z])/);
    expect(second?.slice(0, text?.length)).toBe(text);
  });

  it('mentions another measure for each parameter that changes it', () => {
    const toGrid = (worst) => [
      ...sweep({ 1: 100, 2: 100 }, { profile: 'a' }),
      ...sweep({ 1: 100, 2: worst }, { profile: 'b' }),
    ];
    const conclusion = conclude(toGrid(100), { other: toGrid(600) });
    expect(conclusion).toContain('for b, the median cost was 600 ms with x = 2');
    expect(conclusion).toContain('for x = 2, the median cost was 600 ms with b');
  });

  it('offers another measure if the first one has no value', () => {
    const rows = [[{ profile: 'a' }, repeat(21, null)], ...sweep({ b: 100 })];
    expect(conclude(rows, { other: sweep({ a: 10, b: 100 }) })).toContain(
      'Another measure has values: the median cost',
    );
  });

  it('tests nothing until the experiment is complete', () => {
    expect(conclude(sweep({ a: 100, b: 300 }), { isComplete: false })).toBe(
      'So far, the median time ranged from 100 ms with a to 300 ms with b.',
    );
  });
});

it('says "only" just where the intervals of the medians support it', () => {
  const describeGrid = (lossyPaxos) =>
    conclude([
      [{ protocol: 'raft', loss: '0%' }, around(12).slice(5, 15)],
      [{ protocol: 'raft', loss: '5%' }, around(31).slice(5, 15)],
      [{ protocol: 'paxos', loss: '0%' }, around(12).slice(5, 15)],
      [{ protocol: 'paxos', loss: '5%' }, lossyPaxos],
    ]);
  expect(describeGrid(around(12).slice(5, 15))).toContain('only with both Raft and 5% loss');
  const withTail = describeGrid([...around(12).slice(7, 14), 104, 105, 106]);
  expect(withTail).not.toContain('only');
  expect(withTail).toMatch(/Paxos.*, 3 of 10 trials exceeded every trial with Raft.*, and reached 106 ms\./);
});
