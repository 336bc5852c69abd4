/** Tests the lines of the console: from a trace, and while the trace lags behind the typed commands. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import { formatConsoleLine, getVocabulary, parseConsoleLine } from '../../../../src-main/api/index.ts';
import { buildConsoleLines } from '../../../../src-renderer/features/cluster/console/console-lines.ts';
import { useConsoleStore } from '../../../../src-renderer/features/cluster/console/console-store.ts';
import { useConsoleLines } from '../../../../src-renderer/features/cluster/console/lines-at-cursor.ts';
import { useClusterState } from '../../../../src-renderer/stores/cluster-state.ts';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { queryScenario } from '../../../outages/simulate-scenario.ts';
import { clusterState, openWindow, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import { writeToOldLeader } from '../../../fates/both-sides.ts';

it.each([
  'put lamp red --to n2',
  'put "a key" ""',
  'put way "--to"',
  'cas lamp "off now" on',
  'delete lamp',
  'get lamp --lease --to n2',
  'get lamp --stale n2',
])('formats the command %s as it was typed', (line) => {
  expect(formatConsoleLine(parseConsoleLine(line, ['n2']).command)).toBe(line);
});

it.each([
  ['raft', 'committed'],
  ['paxos', 'chosen'],
])('shows the steps of a %s scenario as they were at each time', async (protocol, committed) => {
  const scenario = writeToOldLeader(protocol, [
    { at: '10s', put: { key: 'lamp', value: 'green', node: 'n4' } },
    { at: '11s', get: { key: 'lamp', node: 'n4' } },
    { at: '40s', heal: 'all' },
    { at: '45s', end: 'run' },
  ]);
  await queryScenario(scenario, 1, async (ask) => {
    const readLines = async (at: { atNs?: number }, limit = 10): Promise<string[]> => {
      const { operations } = await ask('manualOperations', { ...at, limit });
      const fates = await ask('fates', { ...at, operations: operations.map(({ id }) => id) });
      const wording = { words: getVocabulary(protocol), isPresent: false };
      return buildConsoleLines([], { ...fates, operations }, wording).map(
        ({ command, status, text }) => `${command} | ${status} | ${text}`,
      );
    };
    const [red, , read] = (await ask('manualOperations', { limit: 10 })).operations;
    expect(await readLines({ atNs: red.invokedNs - 1 })).toEqual([]);
    expect(await readLines({ atNs: read.invokedNs })).toEqual([
      expect.stringMatching(/^put lamp red --to n1 \| pending \| Stored on n1 and n2/),
      expect.stringContaining(`put lamp green (via n4) | ${committed} |`),
      'get lamp (via n4) | sent | The client is waiting for a reply.',
    ]);
    expect((await readLines({}))[0]).toMatch(/\| removed \| It was never .* the outcome is unknown/);
    expect(await readLines({}, 1)).toEqual([expect.stringMatching(/\| ok \| n\d returned “green” after/)]);
  });
});

describe('the console of a live run', () => {
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  async function openConsole(clients = 0) {
    vi.useFakeTimers();
    const { lab } = openWindow();
    const recorded: object[] = [];
    const replies: PromiseWithResolvers<object>[] = [];
    lab.onQuery('manualOperations', () => ({ operations: [...recorded] }));
    lab.onQuery('fates', () => ({ writes: [], staleReads: [], isFinal: false }));
    lab.on('execute', () => replies[replies.push(Promise.withResolvers()) - 1].promise);
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    useCursorStore();
    useClusterState();
    await useRunStore().open(RUN);
    lab.push(snapshotAt(1e9, { state: { ...clusterState(1e9), clients } }));
    await settle();
    const store = useConsoleStore();
    const scope = effectScope();
    const { lines } = scope.run(useConsoleLines);
    /** Returns the number of loads in the next ten seconds. */
    const countLoads = async (): Promise<number> => {
      lab.calls.length = 0;
      await vi.advanceTimersByTimeAsync(10_000);
      return lab.calls.filter(({ params }) => params.query === 'manualOperations').length;
    };
    return { store, lines, recorded, replies, scope, countLoads };
  }

  it('sends a command while another waits, and gives each one line', async () => {
    const { store, lines, recorded, replies } = await openConsole();
    const show = () => lines.value.map(({ status, operation }) => `${status} ${operation}`);
    for (const line of ['get lamp', 'get lamp', 'nonsense', 'put lamp on']) void store.enter(line);
    await settle();
    expect(replies).toHaveLength(3);
    expect(show()).toEqual(['sent null', 'sent null', 'error null', 'sent null']);

    const command = { kind: 'get', key: 'lamp' };
    recorded.push({ id: 'console/1', command, invokedNs: 2e9, result: null });
    const result = { id: 'console/2', outcome: 'ok', value: 'on', node: 'n2', tookMs: 1.5, error: null };
    replies[1].resolve({ text: 'ok', operation: result });
    replies[2].reject(new Error('The load process is restarting.'));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(show()).toEqual(['sent console/1', 'ok null', 'error null', 'error null']);

    recorded.push({ id: 'console/2', command, invokedNs: 3e9, result });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(show()).toEqual(['sent console/1', 'ok console/2', 'error null', 'error null']);
    expect(lines.value[1].text).toBe('n2 returned “on” after 1.50 ms.');
  });

  it.each([
    [0, 40],
    [8, 10],
  ])(
    'with %i clients, loads %i times in 10 s, and only while it is open and has lines',
    async (clients, loads) => {
      const { store, scope, countLoads } = await openConsole(clients);
      await settle();
      expect(await countLoads()).toBe(0);
      void store.enter('put lamp on');
      await settle();
      expect(await countLoads()).toBe(loads);
      scope.stop();
      expect(await countLoads()).toBe(0);
    },
  );
});
