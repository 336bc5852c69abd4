import { expect, it } from 'vitest';
import { layOutWaterfall, type WaterfallRow } from '../../../src-main/explain/writes/waterfall.ts';
import { formatEventId, type TraceEvent } from '../../../src-main/trace/model/events.ts';
import { listEvents, queryScenario } from '../../outages/simulate-scenario.ts';
import { Random } from '../../twins/random.ts';

const SEEDS = 8;

/** Generates a run with a slow disk and slow links, in which one follower is killed or paused for a while. */
function generateRun(seed: number): { cluster: { nodes: number } } & Record<string, unknown> {
  const random = new Random(seed);
  const ms = (min: number, max: number): string => `${random.integer(min, max)}ms`;
  return {
    cluster: { nodes: random.pick([3, 5, 7]), profile: random.pick(['etcd', 'tikv', 'consul']) },
    workload: { clients: 4, perSecond: 10 },
    steps: [
      { let: { $leader: 'leader' } },
      { let: { $absent: 'other' } },
      { let: { $slow: 'other' } },
      { delay: { on: 'all', by: random.pick([ms(40, 90), { uniform: { min: '20ms', max: '90ms' } }]) } },
      { slowDisk: { node: random.pick(['$leader', '$slow']), write: ms(5, 150) } },
      { after: ms(800, 1_200), [random.pick(['kill', 'kill', 'pause'])]: '$absent' },
      { after: ms(600, 900), heal: 'all' },
      { after: '1s', end: 'run' },
    ],
  } as ReturnType<typeof generateRun>;
}

/** Reads from the raw events what each follower did for a write: `counted`, `down`, `paused` or `spare`. */
function readTruth(events: readonly TraceEvent[], id: string): (node: string) => string {
  const created = events.find(
    (event) => event.kind === 'append' && event.entries?.some((it) => it.id === id),
  );
  const index = created.first + created.entries.findIndex((entry) => entry.id === id);
  const commit = events.find((it) => it.kind === 'commit' && it.source === created.source && it.to >= index);
  const replies = new Set(
    events
      .filter((it) => it.kind === 'send' && it.body?.success === true && it.body.matchIndex >= index)
      .map(formatEventId),
  );
  const before = events.slice(0, events.indexOf(commit));
  const wasIn = (node: string, begin: string, end: string): boolean => {
    const began = before.findLast((it) => it.kind === begin && it.node === node);
    const ended =
      began && before.slice(before.indexOf(began)).find((it) => it.kind === end && it.node === node);
    return began !== undefined && (ended?.atNs ?? Infinity) > created.atNs;
  };
  return (node) => {
    if (before.some((it) => it.kind === 'deliver' && it.from === node && replies.has(it.message)))
      return 'counted';
    if (wasIn(node, 'process-exited', 'process-ready')) return 'down';
    return wasIn(node, 'process-paused', 'process-resumed') ? 'paused' : 'spare';
  };
}

function readRow({ text, isNeeded }: WaterfallRow): string {
  if (isNeeded) return /^[\d.]+ ms$/.test(text) ? 'counted' : text;
  return text.endsWith('not needed') ? 'spare' : text.replace(/ for [\d.]+ ms$/, '');
}

it('says of each follower whether its reply counted, or whether it was down', async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = generateRun(seed);
    const events = await listEvents(run, seed);
    await queryScenario(run, seed, async (ask) => {
      for (const event of events) {
        if (event.kind !== 'complete' || event.outcome !== 'ok') continue;
        const rows = layOutWaterfall(await ask('operationStory', { id: event.operation }))?.rows ?? [];
        const followers = rows.filter(({ isOnPath, part }) => !isOnPath && part === 'follower');
        const truth = readTruth(events, event.operation);
        expect(followers.length).toBeGreaterThanOrEqual(run.cluster.nodes - 2);
        const last = rows.find(({ label }) => label.endsWith("'s disk, this entry"))?.label.split("'")[0];
        if (followers.length < run.cluster.nodes - 1 && rows.some(({ label }) => label === `To ${last}`))
          expect(truth(last)).toBe('counted');
        for (const row of followers) {
          const node = row.label.split(': ')[1] ?? '';
          expect(readRow(row), `seed ${seed}, ${event.operation}, ${node}`).toBe(truth(node));
          seen.add(row.text.includes(' for ') ? 'partly' : readRow(row));
        }
      }
    });
  }
  expect([...seen].sort()).toEqual(['counted', 'down', 'partly', 'paused', 'spare']);
}, 60_000);
