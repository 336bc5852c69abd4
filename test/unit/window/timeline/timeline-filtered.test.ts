/** Tests which messages the Timeline draws under a filter, and how it reports those it omits. */
import { describe, expect, it } from 'vitest';
import { RAFT_VOCABULARY } from '../../../../src-main/api/index.ts';
import type { QueryResult, QueryParams, TraceQueryFunction } from '../../../../src-main/api/index.ts';
import { describeOmittedMessages } from '../../../../src-renderer/features/timeline/omitted-messages.ts';
import { loadTimelineData } from '../../../../src-main/explain/timeline/load-timeline.ts';
import type { TimelineData } from '../../../../src-main/explain/timeline/load-timeline.ts';
import { message } from './timeline-rows.ts';
import { listFacts } from '../../../support/facts.ts';

const SECOND = 1e9;
const view = { fromNs: 20 * SECOND, toNs: 40 * SECOND };
const FACTS = { elections: [], interruptions: [], faults: [], findings: [], refused: [], sleeps: [] };
const NOTHING = {
  lanes: { segments: [], leases: [] },
  operationBuckets: { buckets: [] },
  commits: { nodes: [], appended: [] },
  marks: { marks: [] },
};

/**
 * Loads the Timeline from a fake 100 s trace with one message every 100 ms. A query returns at most `limit`
 * messages and searches only the first `searchNs` of its range.
 */
function look(limit: number, searchNs = Infinity): Promise<TimelineData> {
  const query = (name: string, params: object): Promise<unknown> => {
    if (name !== 'messages') return Promise.resolve(NOTHING[name as keyof typeof NOTHING]);
    const { fromNs, toNs } = params as QueryParams<'messages'>;
    const endNs = Math.min(toNs, fromNs + searchNs);
    const found = Array.from({ length: 1_000 }, (_, at) => at)
      .filter((at) => at * 1e8 >= fromNs && at * 1e8 < endNs)
      .map((at) => message({ id: `n1/1/${at}`, sentNs: at * 1e8 }));
    const every = Math.ceil(found.length / limit);
    const answer: QueryResult<'messages'> = {
      rows: found.filter((_, at) => at % every === 0),
      total: found.length,
      all: 5_000,
      ...(endNs < toNs && { goOnNs: endNs }),
    };
    return Promise.resolve(answer);
  };
  return loadTimelineData(query as TraceQueryFunction, FACTS, {
    view,
    plotPx: 1_000,
    nodes: ['n1', 'n2'],
    edgeNs: 100 * SECOND,
    heartbeats: false,
    isLed: true,
    filter: { text: 'x' },
  });
}

describe('messages that match a filter', () => {
  it('are drawn individually, including those just outside the view', async () => {
    const data = await look(1_000);
    expect(data.passing).toMatchObject({ total: 200, all: 5_000, drawn: 200 });
    expect(data.messages).toHaveLength(600);
    expect(new Set(data.messages.map(({ id }) => id)).size).toBe(600);
    expect(describeOmittedMessages(data, view, 'time', RAFT_VOCABULARY)).toBeNull();
  });

  it('are sampled if there are too many, with a note of how many are drawn', async () => {
    const data = await look(50);
    expect(listFacts(describeOmittedMessages(data, view, 'time', RAFT_VOCABULARY))).toEqual(['50', '200']);
  });

  it('are searched for in the view first, with a note of where the search stopped', async () => {
    const data = await look(1_000, 15 * SECOND);
    expect(data.messages).toHaveLength(150);
    expect(listFacts(describeOmittedMessages(data, view, 'time', RAFT_VOCABULARY))).toEqual([
      '20.0 s',
      '35.0 s',
    ]);
    const beside = await look(1_000, 30 * SECOND);
    expect(describeOmittedMessages(beside, view, 'time', RAFT_VOCABULARY)).toBeNull();
    const later = { fromNs: 25 * SECOND, toNs: 45 * SECOND };
    expect(listFacts(describeOmittedMessages(beside, later, 'time', RAFT_VOCABULARY))).toEqual([
      '20.0 s',
      '40.0 s',
    ]);
  });
});
