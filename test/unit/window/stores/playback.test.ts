import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useCursorStore } from '../../../../src-renderer/stores/cursor.ts';
import { advanceCursor, formatSpeed, describeSpeed } from '../../../../src-renderer/stores/playback.ts';
import { replayElection, replayRange } from '../../../../src-renderer/stores/replays.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { election } from '../timeline/timeline-rows.ts';
import { openWindow, RUN, settle, snapshotAt, summary } from '../fake-lab.ts';
import type { FakeLab, FakeFrames } from '../fake-lab.ts';

describe('playback arithmetic', () => {
  it('advances by the elapsed time multiplied by the speed', () => {
    const frame = { atNs: 1e9, direction: 1, elapsedMs: 100, endNs: 8e9 } as const;
    expect(advanceCursor({ ...frame, rate: 1 })).toEqual({ atNs: 1.1e9, met: null });
    expect(advanceCursor({ ...frame, rate: 1 / 200 })).toEqual({ atNs: 1e9 + 500_000, met: null });
    expect(advanceCursor({ ...frame, rate: 1, direction: -1 })).toEqual({ atNs: 0.9e9, met: null });
  });

  it('advances by whole nanoseconds, and by at least one', () => {
    const moved = advanceCursor({ atNs: 5, rate: 1e-9, direction: 1, elapsedMs: 30, endNs: 100 });
    expect(moved).toEqual({ atNs: 6, met: null });
  });

  it('stops at either end and reports which one it reached', () => {
    expect(advanceCursor({ atNs: 7.99e9, rate: 1, direction: 1, elapsedMs: 100, endNs: 8e9 })).toEqual({
      atNs: 8e9,
      met: 'end',
    });
    expect(advanceCursor({ atNs: 1e6, rate: 1, direction: -1, elapsedMs: 100, endNs: 8e9 })).toEqual({
      atNs: 0,
      met: 'start',
    });
  });

  it('formats and describes speeds', () => {
    expect([100, 1, 1 / 10, 1 / 200, 1 / 10_000].map(formatSpeed)).toEqual([
      '100×',
      '1×',
      '1/10',
      '1/200',
      '1/10,000',
    ]);
    expect(describeSpeed(1 / 200)).toBe('shown 200× slower');
    expect(describeSpeed(100)).toBe('shown 100× faster');
    expect(describeSpeed(1 / 10_000)).toBe('shown 10,000× slower');
    expect(describeSpeed(1)).toBe('real time');
  });
});

describe('the cursor', () => {
  let lab: FakeLab;
  let frames: FakeFrames;
  beforeEach(() => {
    ({ lab, frames } = openWindow());
  });
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  async function openLive(): Promise<void> {
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    useCursorStore();
    await useRunStore().open(RUN);
    lab.push(snapshotAt(2e9));
    await settle();
  }
  async function openSaved(): Promise<void> {
    lab.setRuns(summary());
    useCursorStore();
    await useRunStore().open(RUN);
    await settle();
  }

  it('follows the live position of a run', async () => {
    await openLive();
    const cursor = useCursorStore();
    expect(cursor.atEdge).toBe(true);
    expect(cursor.atNs).toBe(2e9);
    lab.push(snapshotAt(3e9));
    expect(cursor.atNs).toBe(3e9);
    expect(cursor.behindNs).toBe(0);
  });

  it('falls behind a live run at a slow speed, and can jump back to the live position', async () => {
    await openLive();
    const cursor = useCursorStore();
    cursor.setRate(1 / 200);
    frames.pass(100);
    expect(cursor.rate).toBe(1 / 200);
    lab.push(snapshotAt(4e9));
    frames.pass(100);
    expect(cursor.atEdge).toBe(false);
    expect(cursor.atNs).toBe(2e9 + 500_000);
    expect(cursor.behindNs).toBe(2e9 - 500_000);
    cursor.toEdge();
    expect(cursor.atNs).toBe(4e9);
    expect(cursor.rate).toBe(1);
    expect(frames.waiting).toBe(false);
  });

  it('stays in place when paused while the run continues', async () => {
    await openLive();
    const cursor = useCursorStore();
    cursor.pause();
    lab.push(snapshotAt(5e9));
    expect(cursor.atNs).toBe(2e9);
    expect(cursor.behindNs).toBe(3e9);
  });

  it('opens a saved trace at its start, plays to its end, and then stops requesting frames', async () => {
    await openSaved();
    const cursor = useCursorStore();
    expect(cursor.atNs).toBe(0);
    cursor.seek(7.95e9);
    cursor.play();
    frames.pass(40);
    expect(cursor.atNs).toBe(7.99e9);
    frames.pass(40);
    expect(cursor.atNs).toBe(8e9);
    expect(cursor.playing).toBe(false);
    expect(frames.waiting).toBe(false);
  });

  it('restarts a saved trace when played from its end', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.toEdge();
    cursor.play();
    frames.pass(100);
    expect(cursor.atNs).toBe(0.1e9);
  });

  it('does not jump after a long gap between frames, as when the window is hidden', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.play();
    frames.pass(3_000);
    expect(cursor.atNs).toBe(0.25e9);
  });

  it('moves on every frame for a saved trace, and at most 30 times per second for a live run', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.play();
    frames.pass(16);
    expect(cursor.atNs).toBe(16e6);
    lab.setRuns(summary({ status: 'live', durationNs: 0 }));
    lab.push(snapshotAt(4e9));
    frames.pass(16);
    expect(cursor.atNs).toBe(16e6);
    frames.pass(17);
    expect(cursor.atNs).toBe(49e6);
  });

  it.each([100, 10, 1, 1 / 10, 1 / 50, 1 / 200, 1 / 1_000, 1 / 10_000])(
    'plays forwards and backwards at speed %f, and returns to its starting point',
    async (rate) => {
      await openSaved();
      const cursor = useCursorStore();
      cursor.setRate(rate);
      cursor.seek(4e9);
      const passed: number[] = [];
      for (const towards of [1, -1] as const) {
        cursor.play(towards);
        for (let frame = 0; frame < 2; frame++) {
          frames.pass(16);
          passed.push(cursor.atNs);
        }
        cursor.pause();
      }
      const step = 16e6 * rate;
      expect(passed).toEqual([4e9 + step, 4e9 + 2 * step, 4e9 + step, 4e9]);
    },
  );

  it('reverses direction while playing', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.seek(4e9);
    cursor.play();
    frames.pass(20);
    cursor.play(-1);
    frames.pass(40);
    expect(cursor.atNs).toBe(4e9 - 20e6);
    expect(cursor.playing).toBe(true);
  });

  it('is clamped to the recording', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.seek(99e9);
    expect(cursor.atNs).toBe(8e9);
    cursor.seek(-5);
    expect(cursor.atNs).toBe(0);
  });

  it('stays in place when a live run stops', async () => {
    await openLive();
    lab.setRuns(summary({ status: 'complete', durationNs: 2.5e9 }));
    await settle();
    const cursor = useCursorStore();
    expect(cursor.atEdge).toBe(false);
    expect(cursor.atNs).toBe(2e9);
    cursor.toEdge();
    expect(cursor.atNs).toBe(2.5e9);
  });

  describe('replaying an election', () => {
    const crash = election({
      startedNs: 2e9,
      firstCandidacyNs: 3e9,
      electedNs: 3.01e9,
      firstCommitNs: 3.02e9,
      firstCommitMs: 10,
    });
    /**
     * Advances animation frames until playback stops. Each frame advances playback by at most 250 ms of
     * wall-clock time, which is 0.625 ms of the run at speed 1/400.
     */
    function playOut(cursor: { playing: boolean }): void {
      for (let frame = 0; frame < 100 && cursor.playing; frame++) frames.pass(250);
    }

    it('plays slowly from the first candidacy to just after the end, then pauses and restores the speed', async () => {
      await openSaved();
      const cursor = useCursorStore();
      cursor.setRate(10);
      await replayElection(crash, cursor, useRunStore());
      expect([cursor.playing, cursor.rate]).toEqual([true, 1 / 400]);
      expect(cursor.atNs).toBeLessThan(3e9);
      playOut(cursor);
      expect([cursor.playing, cursor.rate]).toEqual([false, 10]);
      expect(cursor.atNs).toBeGreaterThan(3.02e9);
      expect(cursor.atNs).toBeLessThan(3.04e9);
    });

    it('skips the wait between two rounds, and keeps a speed that the user chooses', async () => {
      await openSaved();
      const cursor = useCursorStore();
      const round = (term: number, outcome: string, fromNs: number, settledNs: number, toNs: number) => {
        const candidacies = [{ node: 'n1', startedNs: fromNs, outcome, quorums: [], votes: [] }];
        return { term, outcome, fromNs, settledNs, toNs, candidacies };
      };
      const rounds = [round(2, 'log-behind', 2.1e9, 2.2e9, 3e9), round(3, 'won', 3e9, 3.01e9, 3.01e9)];
      lab.onQuery('electionRounds', () => ({ rounds }));
      const watchReplay = (): string[] => {
        const seen = new Set<string>();
        for (let frame = 0; frame < 120 && cursor.playing; frame++, frames.pass(250))
          seen.add(`${formatSpeed(cursor.rate)} ${cursor.caption?.slice(0, 6) ?? '-'}`);
        expect([cursor.playing, cursor.caption]).toEqual([false, undefined]);
        return [...seen];
      };
      await replayElection(crash, cursor, useRunStore());
      expect(watchReplay()).toEqual(['1/70 -', '1/70 Term 2', '1/700 Term 2', '1/300 Term 3']);
      await replayElection(crash, cursor, useRunStore());
      cursor.setRate(1 / 50);
      expect(watchReplay()).toEqual(['1/50 -', '1/50 Term 2', '1/50 Term 3']);
    });

    it('does not start if the user moves the cursor while the rounds load', async () => {
      await openSaved();
      const cursor = useCursorStore();
      const starting = replayElection(crash, cursor, useRunStore());
      cursor.seek(5e9);
      await starting;
      expect([cursor.playing, cursor.atNs]).toEqual([false, 5e9]);
    });

    it('stays slow after a pause, and restores the original speed even if restarted', async () => {
      await openSaved();
      const cursor = useCursorStore();
      await replayElection(crash, cursor, useRunStore());
      frames.pass(250);
      cursor.pause();
      cursor.play();
      expect(cursor.rate).toBe(1 / 400);
      await replayElection(crash, cursor, useRunStore());
      playOut(cursor);
      expect(cursor.rate).toBe(1);
    });

    it('can replay any time range, always slower than real time', async () => {
      await openSaved();
      const cursor = useCursorStore();
      const rates = [1e6, 3e9, 7e9].map((lastsNs) => {
        replayRange(1e9, 1e9 + lastsNs, cursor);
        return 1 / cursor.rate;
      });
      expect(rates).toEqual([200, 10, 4]);
      replayRange(1e9, 1000e9, cursor);
      expect([cursor.rate, cursor.atNs, cursor.playing]).toEqual([1 / 2, 1e9, true]);
    });

    it('ends when the user jumps to the start or the end', async () => {
      await openSaved();
      const cursor = useCursorStore();
      for (const leave of [() => cursor.seek(0), () => cursor.toEdge()]) {
        await replayElection(crash, cursor, useRunStore());
        frames.pass(250);
        leave();
        expect(cursor.rate).toBe(1);
      }
    });

    it('stops at the end of the recording if that comes first', async () => {
      await openSaved();
      const cursor = useCursorStore();
      await replayElection(
        { ...crash, firstCandidacyNs: 7.99e9, electedNs: 8e9, firstCommitNs: null, firstCommitMs: null },
        cursor,
        useRunStore(),
      );
      playOut(cursor);
      expect([cursor.atNs, cursor.playing, cursor.rate]).toEqual([8e9, false, 1]);
    });
  });

  it('resets to real-time speed when a run is opened, even the run that is already open', async () => {
    await openSaved();
    const cursor = useCursorStore();
    cursor.setRate(1 / 200);
    await useRunStore().open(RUN);
    expect(cursor.rate).toBe(1);
  });
});
