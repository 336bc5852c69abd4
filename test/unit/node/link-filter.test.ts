import { describe, expect, it } from 'vitest';
import type { DelayDistribution, MessageFault } from '../../../src-main/trace/model/faults/fault.ts';
import { REGIONS, getLatencyBetweenRegions } from '../../../src-main/trace/model/faults/regions.ts';
import fc from '../../support/fast-check.ts';
import { LinkFilterHarness, sampleStats } from './link-filter-harness.ts';

const links = ['n2>n1'];

/** Sends `count` messages, one every `gapMs`, and returns the delay of each. */
function delays(delay: DelayDistribution, count: number, gapMs: number): number[] {
  const bench = new LinkFilterHarness();
  bench.begin({ type: 'delay', links, delay });
  const sent = new Map<string, number>();
  for (let at = 0; at < count; at++) {
    const { nowMs } = bench;
    sent.set(bench.send(), nowMs);
    bench.advance(gapMs);
  }
  bench.advance(600_000);
  expect(bench.order).toEqual([...sent.keys()]);
  return bench.delivered.map(({ id, atMs }) => atMs - (sent.get(id) ?? Infinity));
}

describe('an inbound filter without faults', () => {
  it('delivers a message immediately', () => {
    const bench = new LinkFilterHarness();
    const id = bench.send();
    expect(bench.order).toEqual([id]);
    expect(bench.events).toHaveLength(1);
  });
});

describe('a partition', () => {
  it('drops every message on its links, records itself as the reason, and leaves other links alone', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'partition', links: ['n2>n1', 'n1>n2'] });
    const lost = bench.send();
    const passed = bench.send({ from: 'n3' });
    expect(bench.order).toEqual([passed]);
    expect(bench.of('drop')).toEqual([
      { kind: 'drop', message: lost, reason: `partition (${fault})`, cause: lost },
    ]);
    bench.end(fault);
    const after = bench.send();
    expect(bench.order).toEqual([passed, after]);
  });

  it('also drops messages that were already delayed when it started', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'delay', links, delay: { kind: 'fixed', ms: 20 } });
    const id = bench.send();
    bench.advance(10);
    bench.begin({ type: 'partition', links });
    bench.advance(20);
    expect(bench.order).toEqual([]);
    expect(bench.of('drop').map(({ message }) => message)).toEqual([id]);
  });
});

describe('a delay', () => {
  it('is exact if it is fixed', () => {
    for (const delay of delays({ kind: 'fixed', ms: 7.5 }, 100, 3)) expect(delay).toBeCloseTo(7.5, 6);
  });

  it.each([0.2, 1, 5, 50])(
    'of 20 ms ± 5 ms keeps its distribution and the message order, with one message every %d ms',
    (gapMs) => {
      const { mean, deviation } = sampleStats(
        delays({ kind: 'normal', meanMs: 20, deviationMs: 5 }, 20_000, gapMs),
      );
      expect(Math.abs(mean - 20)).toBeLessThan(0.5);
      expect(Math.abs(deviation - 5)).toBeLessThan(0.5);
    },
  );

  it('with a uniform distribution stays within its bounds and has the expected mean and deviation', () => {
    const taken = delays({ kind: 'uniform', minMs: 10, maxMs: 30 }, 20_000, 4);
    expect(Math.min(...taken)).toBeGreaterThanOrEqual(10);
    expect(Math.max(...taken)).toBeLessThanOrEqual(30);
    const { mean, deviation } = sampleStats(taken);
    expect(Math.abs(mean - 20)).toBeLessThan(0.5);
    expect(Math.abs(deviation - 20 / Math.sqrt(12))).toBeLessThan(0.3);
  });

  it('with a heavy tail has the expected mean if messages are far apart', () => {
    // The mean of a Pareto distribution is shape / (shape - 1) times its minimum.
    const { mean } = sampleStats(delays({ kind: 'pareto', minMs: 10, shape: 3 }, 40_000, 50));
    expect(Math.abs(mean - 15)).toBeLessThan(0.5);
  });

  it('matches the measured latency between every pair of regions', () => {
    for (const from of REGIONS)
      for (const to of REGIONS) {
        if (from === to) continue;
        const way = getLatencyBetweenRegions(from, to);
        expect(getLatencyBetweenRegions(to, from)).toEqual(way);
        const taken = delays({ kind: 'wan', from, to }, 300, 20);
        expect(Math.min(...taken)).toBeGreaterThanOrEqual(way.minMs - 1e-6);
        expect(Math.max(...taken)).toBeLessThanOrEqual(way.maxMs + 1e-6);
        expect(Math.abs(sampleStats(taken).mean - way.meanMs)).toBeLessThan(0.5);
      }
  });

  it('for some message types does not affect other types', () => {
    const bench = new LinkFilterHarness();
    const delay = { kind: 'fixed', ms: 20 } as const;
    bench.begin({ type: 'delay', links, messages: ['RequestVote'], delay });
    const vote = bench.send({ type: 'RequestVote' });
    const append = bench.send();
    expect(bench.order).toEqual([append]);
    bench.advance(20);
    expect(bench.order).toEqual([append, vote]);
  });

  it('that has ended still delivers its messages on schedule, and later messages do not overtake them', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'delay', links, delay: { kind: 'fixed', ms: 20 } });
    const delayed = bench.send();
    bench.advance(5);
    bench.end(fault);
    const behind = bench.send();
    expect(bench.order).toEqual([]);
    bench.advance(15);
    expect(bench.order).toEqual([delayed, behind]);
    const free = bench.send();
    expect(bench.order).toEqual([delayed, behind, free]);
  });
});

describe('loss, duplication, replay and reordering', () => {
  it('loss of 10% drops 900 to 1,100 of 10,000 messages', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'loss', links, share: 0.1 });
    for (let at = 0; at < 10_000; at++) bench.send();
    expect(bench.of('drop').length + bench.delivered.length).toBe(10_000);
    expect(bench.of('drop').length).toBeGreaterThanOrEqual(900);
    expect(bench.of('drop').length).toBeLessThanOrEqual(1_100);
  });

  it('loss affects only the selected message types', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'loss', links, share: 1, messages: ['RequestVoteReply'] });
    bench.send({ type: 'RequestVoteReply' });
    const append = bench.send();
    expect(bench.order).toEqual([append]);
  });

  it('a duplicate arrives like any other message', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'duplicate', links, share: 1 });
    const id = bench.send();
    expect(bench.order).toEqual([id, id]);
    expect(bench.of('arrive').map(({ message }) => message)).toEqual([id, id]);
  });

  it('a replay arrives after its delay, even if the fault has ended', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'replay', links, share: 1, afterMs: 50 });
    const id = bench.send();
    bench.end(fault);
    bench.advance(49);
    expect(bench.order).toEqual([id]);
    bench.advance(1);
    expect(bench.order).toEqual([id, id]);
    bench.advance(500);
    expect(bench.order).toEqual([id, id]);
  });

  it('later messages overtake a reordered message', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'reorder', links, share: 1, byMs: 10 });
    const late = bench.send();
    bench.end(fault);
    const early = bench.send();
    bench.advance(10);
    expect(bench.order).toEqual([early, late]);
  });
});

describe('a rate limit', () => {
  it('delivers the configured bytes per second, in order and without loss', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'rate', links, bytesPerSecond: 50_000 });
    const sent = Array.from({ length: 500 }, (_, at) => bench.send({ bytes: 50 + (at % 100) * 10 }));
    bench.advance(1_000);
    const bytes = bench.delivered.length;
    const passed = sent.slice(0, bytes).reduce((sum, _id, at) => sum + 50 + (at % 100) * 10, 0);
    expect(Math.abs(passed - 50_000)).toBeLessThan(0.05 * 50_000);
    bench.advance(60_000);
    expect(bench.order).toEqual(sent);
  });

  it('does not queue traffic below the limit', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'rate', links, bytesPerSecond: 1_000_000 });
    const id = bench.send();
    bench.advance(0.2);
    expect(bench.order).toEqual([id]);
  });

  it('delivers its backlog immediately and in order when it ends', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'rate', links, bytesPerSecond: 100 });
    const kept = Array.from({ length: 300 }, () => bench.send());
    bench.end(fault);
    const after = bench.send();
    expect(bench.order).toEqual([...kept, after]);
    bench.advance(600_000);
    expect(bench.order).toHaveLength(301);
  });
});

describe('a clog', () => {
  it('queues all messages until it ends, then delivers them in order before later ones', () => {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'clog', links });
    const kept = [bench.send(), bench.send({ type: 'RequestVote' }), bench.send()];
    bench.advance(1_000);
    expect(bench.order).toEqual([]);
    bench.end(fault);
    const later = bench.send();
    expect(bench.order).toEqual([...kept, later]);
  });
});

describe('a hold', () => {
  function held(count: number): { bench: LinkFilterHarness; fault: string; ids: string[] } {
    const bench = new LinkFilterHarness();
    const fault = bench.begin({ type: 'hold', links: ['n2>n1', 'n3>n1'] });
    const ids = Array.from({ length: count }, (_, at) => {
      bench.advance(1);
      return bench.send({ from: at % 2 === 0 ? 'n2' : 'n3' });
    });
    return { bench, fault, ids };
  }

  it('records each held message with the id of the fault', () => {
    const { bench, fault, ids } = held(2);
    expect(bench.order).toEqual([]);
    expect(bench.of('hold').map(({ message, fault: by }) => [message, by])).toEqual(
      ids.map((id) => [id, fault]),
    );
  });

  it('records the same time that it reports to step mode', () => {
    const { bench } = held(0);
    bench.tickNs = 1000;
    bench.send();
    expect(bench.doors.heldSinceNs).toBe(bench.recordedNs);
  });

  it('releases the oldest message first, across all links', () => {
    const { bench, ids } = held(4);
    expect(bench.release('next')).toBe(1);
    expect(bench.release('next')).toBe(1);
    expect(bench.order).toEqual(ids.slice(0, 2));
    expect(bench.of('release')[0]).toMatchObject({ message: ids[0], how: 'deliver', cause: 'lab/1/7' });
  });

  it('can deliver in any order, drop and duplicate', () => {
    const { bench, ids } = held(4);
    expect(bench.release([ids[2] ?? '', ids[0] ?? ''])).toBe(2);
    expect(bench.order).toEqual([ids[2], ids[0]]);
    expect(bench.release([ids[1] ?? ''], 'drop')).toBe(1);
    expect(bench.of('drop').map(({ message }) => message)).toEqual([ids[1]]);
    expect(bench.release([ids[3] ?? ''], 'twice')).toBe(1);
    expect(bench.release([ids[3] ?? ''])).toBe(1);
    expect(bench.order).toEqual([ids[2], ids[0], ids[3], ids[3]]);
    expect(bench.release('all')).toBe(0);
    expect(bench.release(['n2/1/99'])).toBe(0);
  });

  it('delivers all remaining messages in order when it ends', () => {
    const { bench, fault, ids } = held(5);
    bench.release([ids[1] ?? ''], 'drop');
    bench.end(fault);
    const later = bench.send();
    expect(bench.order).toEqual(
      [ids[0], ids[2], ids[4], ids[1], ids[3], later].filter((id) => id !== ids[1]),
    );
    expect(bench.of('release')).toHaveLength(5);
  });

  it('drops the messages held on a partitioned link when it ends', () => {
    const { bench, fault, ids } = held(4);
    const partition = bench.begin({ type: 'partition', links: ['n2>n1'] });
    bench.end(fault);
    expect(bench.order).toEqual([ids[1], ids[3]]);
    expect(bench.of('release').map(({ how }) => how)).toEqual(['drop', 'drop', 'deliver', 'deliver']);
    expect(bench.of('drop').map(({ message, reason }) => [message, reason])).toEqual(
      [ids[0], ids[2]].map((id) => [id, `partition (${partition})`]),
    );
  });
});

describe('several faults on one link', () => {
  it('apply in a fixed order: rate limit, then delay, then hold', () => {
    const bench = new LinkFilterHarness();
    bench.begin({ type: 'hold', links });
    bench.begin({ type: 'delay', links, delay: { kind: 'fixed', ms: 20 } });
    bench.begin({ type: 'rate', links, bytesPerSecond: 10_000 });
    bench.send();
    bench.advance(29);
    expect(bench.of('hold')).toHaveLength(0);
    bench.advance(1);
    expect(bench.of('hold')).toHaveLength(1);
  });

  it('are unaffected when another fault starts and ends', () => {
    const bench = new LinkFilterHarness();
    const delay = { kind: 'normal', meanMs: 20, deviationMs: 5 } as const;
    const alone = new LinkFilterHarness();
    for (const each of [bench, alone]) each.begin({ type: 'delay', links, delay });
    for (let at = 0; at < 500; at++) {
      if (at === 100) bench.begin({ type: 'duplicate', links, share: 0.5, messages: ['RequestVote'] });
      if (at === 300) bench.end('f2');
      for (const each of [bench, alone]) {
        each.send();
        each.advance(2);
      }
    }
    expect(bench.delivered).toEqual(alone.delivered);
  });
});

describe('any combination of lossless faults', () => {
  const from = fc.constantFrom('n2', 'n3');
  const share = fc.constantFrom(0.2, 0.7, 1);
  const types = fc.constantFrom<string[] | undefined>(undefined, ['AppendEntries'], ['RequestVote']);
  const linkSet = fc.constantFrom<string[]>(['n2>n1'], ['n3>n1'], ['n2>n1', 'n3>n1'], ['n1>n2', 'n2>n1']);
  const fault: fc.Arbitrary<MessageFault> = fc
    .tuple(linkSet, types, share, fc.integer({ min: 1, max: 40 }), fc.constantFrom(0, 1, 2, 3, 4))
    .map(([on, only, some, ms, which]): MessageFault => {
      const messages = only === undefined ? {} : { messages: only };
      switch (which) {
        case 0:
          return { type: 'delay', links: on, ...messages, delay: { kind: 'uniform', minMs: 0, maxMs: ms } };
        case 1:
          return { type: 'reorder', links: on, ...messages, share: some, byMs: ms };
        case 2:
          return { type: 'rate', links: on, bytesPerSecond: ms * 1_000 };
        case 3:
          return { type: 'clog', links: on, ...messages };
        default:
          return { type: 'hold', links: on, ...messages };
      }
    });
  const step = fc.oneof(
    { weight: 6, arbitrary: fc.record({ do: fc.constant('send' as const), from }) },
    {
      weight: 3,
      arbitrary: fc.record({ do: fc.constant('wait' as const), ms: fc.integer({ min: 0, max: 20 }) }),
    },
    { weight: 2, arbitrary: fc.record({ do: fc.constant('begin' as const), fault }) },
    { weight: 1, arbitrary: fc.record({ do: fc.constant('end' as const), at: fc.nat({ max: 5 }) }) },
    { weight: 1, arbitrary: fc.record({ do: fc.constant('release' as const) }) },
  );

  it('delivers every message exactly once', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 80 }), fc.nat(), (steps, seed) => {
        const bench = new LinkFilterHarness(seed);
        const sent: string[] = [];
        const acting: string[] = [];
        for (const one of steps) {
          if (one.do === 'send')
            sent.push(
              bench.send({ from: one.from, type: sent.length % 3 === 0 ? 'RequestVote' : 'AppendEntries' }),
            );
          else if (one.do === 'wait') bench.advance(one.ms);
          else if (one.do === 'begin') acting.push(bench.begin(one.fault));
          else if (one.do === 'release') bench.release('next');
          else bench.end(acting[one.at] ?? '');
        }
        bench.endAll();
        bench.advance(3_600_000);
        expect([...bench.order].sort()).toEqual([...sent].sort());
      }),
      { numRuns: 300 },
    );
  });
});
