import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Expectation } from '../../../../src-main/scenarios/language/expectation.ts';
import type { TargetResolver } from '../../../../src-main/scenarios/performing/target-resolver.ts';
import type { ConditionEvaluator } from '../../../../src-main/scenarios/performing/conditions.ts';
import { StepExpectationChecker } from '../../../../src-main/scenarios/performing/step-expectation-checker.ts';
import { AwaitableClusterState, type ObservedClusterState } from '../../../../src-main/control/live-state.ts';
import type { ExpectationResult } from '../../../../src-main/scenarios/performing/expectation-result.ts';
import type { ControllableCluster } from '../../../../src-main/cluster/running-cluster.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

type Happened = 'acknowledged' | 'elected' | 'asked' | 'heartbeat';

const SNAPSHOT_MS = 40;
const BEHIND_MS_MAX = 60_000;

/** A fake run that records every event but reports it only after a fixed lag. */
class LateRecording {
  readonly live = new AwaitableClusterState();
  readonly #events: { readonly atMs: number; readonly what: Happened }[] = [];
  readonly #begunMs = performance.now();

  constructor(lagMs: number) {
    this.#show(0);
    setInterval(() => this.#show(this.#nowMs - lagMs), SNAPSHOT_MS);
  }

  happens(what: Happened, atMs: number): void {
    setTimeout(() => this.#events.push({ atMs, what }), atMs - this.#nowMs);
  }

  /** Returns the result of an expectation that is evaluated starting at `atMs`. */
  async meet(expectation: Expectation, atMs: number): Promise<ExpectationResult> {
    const nowNs = (): number => this.#nowMs * 1e6;
    const cluster: Partial<ControllableCluster> = {
      get nowNs() {
        return nowNs();
      },
      recordOperator: () => {
        this.#events.push({ atMs: this.#nowMs, what: 'asked' });
        return 'lab/1/1';
      },
    };
    const expectNow = new StepExpectationChecker(
      this.live,
      cluster as ControllableCluster,
      {} as TargetResolver,
      {} as ConditionEvaluator,
      undefined,
    );
    await vi.advanceTimersByTimeAsync(atMs);
    const met = expectNow.meet(expectation, 10_000);
    await vi.advanceTimersByTimeAsync(BEHIND_MS_MAX + 5_000);
    return met;
  }

  get #nowMs(): number {
    return performance.now() - this.#begunMs;
  }

  #show(untilMs: number): void {
    const shown = this.#events.filter(({ atMs }) => atMs <= untilMs);
    const acknowledged = shown.filter(({ what }) => what === 'acknowledged').length;
    const notable = shown
      .filter(({ what }) => what === 'elected')
      .map(({ atMs }) => {
        const event = { kind: 'role', source: 'n2', to: 'leader', atNs: atMs * 1e6 };
        return { id: `n2/1/${atMs}`, event, text: '' };
      });
    const atNs = (shown.at(-1)?.atMs ?? 0) * 1e6;
    this.live.take({
      atNs,
      notable,
      state: { nodes: [], operations: { acknowledged } },
    } as unknown as ObservedClusterState);
  }
}

describe.each([0, 1_500])('an expectation over a time range, with the recording %d ms behind,', (lagMs) => {
  it('counts only the operations acknowledged within the range', async () => {
    const run = new LateRecording(lagMs);
    for (let atMs = 5; atMs < 1_000; atMs += 10) run.happens('acknowledged', atMs);
    for (let atMs = 1_105; atMs < 2_000; atMs += 100) run.happens('acknowledged', atMs);
    for (let atMs = 2_105; atMs < 5_000; atMs += 10) run.happens('acknowledged', atMs);
    for (let atMs = 10; atMs < 5_000; atMs += 10) run.happens('heartbeat', atMs);
    const { met, measured } = await run.meet({ writesGoOn: { for: 1_000, atLeast: 9 } }, 1_000);
    expect({ met, measured }).toEqual({ met: true, measured: '9 acknowledged' });
  });

  it('detects that operations stopped at the start of the range', async () => {
    const run = new LateRecording(lagMs);
    for (let atMs = 5; atMs < 1_000; atMs += 10) run.happens('acknowledged', atMs);
    const { met, measured } = await run.meet({ writesStop: { for: 1_000, after: 0 } }, 1_000);
    expect({ met, measured }).toEqual({ met: true, measured: '0 acknowledged' });
  });

  it('detects that operations continued until the end of the range', async () => {
    const run = new LateRecording(lagMs);
    run.happens('acknowledged', 1_950);
    const { met, measured } = await run.meet({ writesStop: { for: 1_000, after: 0 } }, 1_000);
    expect({ met, measured }).toEqual({ met: false, measured: '1 acknowledged' });
  });

  it('detects an election within the range, and ignores those before and after', async () => {
    const calm = new LateRecording(lagMs);
    calm.happens('elected', 990);
    calm.happens('elected', 2_200);
    expect(await calm.meet({ noLeaderChange: { for: 1_000 } }, 1_000)).toMatchObject({ met: true });
    const disturbed = new LateRecording(lagMs);
    disturbed.happens('elected', 1_950);
    expect(await disturbed.meet({ noLeaderChange: { for: 1_000 } }, 1_000)).toMatchObject({
      met: false,
      measured: 'n2 elected',
    });
  });

  it('detects whether a leader was elected in time', async () => {
    const { met, measured } = await withElections(950, 1_400).meet({ leaderWithin: 500 }, 1_000);
    expect({ met, measured }).toEqual({ met: true, measured: expect.stringMatching(/^n2 after 4\d\d ms$/) });
    expect(await withElections(950, 1_600).meet({ leaderWithin: 500 }, 1_000)).toMatchObject({
      met: false,
      measured: 'no leader',
    });
  });

  it('detects whether a leader was elected while none was expected', async () => {
    const expectation: Expectation = { noLeader: { for: 500, among: undefined } };
    expect(await withElections(950, 1_600).meet(expectation, 1_000)).toMatchObject({ met: true });
    expect(await withElections(1_450).meet(expectation, 1_000)).toMatchObject({
      met: false,
      measured: 'n2 was leader',
    });
  });

  /** Creates a run whose elections appear only as events. Its snapshots never show a node as leader. */
  function withElections(...atMs: readonly number[]): LateRecording {
    const run = new LateRecording(lagMs);
    for (const at of atMs) run.happens('elected', at);
    for (let at = 10; at < 5_000; at += 10) run.happens('heartbeat', at);
    return run;
  }
});

it.each<Expectation>([
  { writesGoOn: { for: 1_000 } },
  { writesStop: { for: 1_000 } },
  { noLeaderChange: { for: 1_000 } },
  { noLeader: { for: 1_000, among: undefined } },
  { leaderWithin: 1_000 },
  { commitWithin: 1_000 },
])('times out with an unknown result if the recording never catches up: %j', async (expectation) => {
  const { met, measured } = await new LateRecording(Infinity).meet(expectation, 1_000);
  expect(met).toBe(false);
  expect(measured).toBe('unknown: the recording is more than 60 s behind the run');
});
