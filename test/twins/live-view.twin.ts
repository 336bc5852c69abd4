/** What the window and a scenario see while a run is live, against what the reader answers. */
import { RunFollower } from '../../src-main/cluster/run-follower.ts';
import type { LiveSnapshot } from '../../src-main/trace/model/state/live-snapshot.ts';
import { openTrace, type TraceHandle } from '../../src-main/trace/reader/open.ts';
import { readAllEvents, readElections } from '../../src-main/trace/reader/rows.ts';
import { LiveActivityTracker } from '../../src-main/trace/recorder/live-view.ts';
import { canRecordLive, recordLive } from './record-live.ts';
import { compareTables } from './tables.ts';
import type { Comparisons, Twin } from './twin.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';

const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/** Compares the buckets of operations that end before `untilNs`. */
function compareOperations(
  live: LiveSnapshot['operations'],
  untilNs: number,
  trace: TraceHandle,
  comparisons: Comparisons,
): void {
  const ended = live.filter(({ toNs }) => toNs <= untilNs);
  if (ended.length === 0) return;
  const range = { fromNs: ended[0]!.fromNs, toNs: ended.at(-1)!.toNs, buckets: ended.length };
  comparisons.equal(`operations until ${untilNs}`, ended, trace.query('operationBuckets', range).buckets);
}

export const liveView: Twin = {
  name: 'live-view',
  appliesTo: canRecordLive,
  async compare(run, comparisons) {
    const view = new LiveActivityTracker(run.info.protocol);
    let follower: RunFollower | undefined;
    const file = await recordLive(run, [...readAllEvents(run.database)], {
      listener: view,
      onRound({ file, newestNs: atNs, keyframes, elections }, spoolFolder) {
        const trace = openTrace(file);
        const database = openDatabase(file, { readonly: true });
        try {
          const state = asJson({ ...keyframes.state, atNs });
          comparisons.equal(`state at ${atNs}`, state, asJson(run.trace.query('stateAt', { atNs })));
          follower ??= new RunFollower(spoolFolder, run.plan!.header.nodes);
          let followed = follower.read(true);
          while (!followed.caughtUp) followed = follower.read(true);
          comparisons.equal(`followed state at ${atNs}`, asJson({ ...followed.state.state, atNs }), state);
          comparisons.equal(
            `elections at ${atNs}`,
            elections.rows(),
            readElections(database, Number.MAX_SAFE_INTEGER),
          );
          comparisons.equal(
            `leaderless at ${atNs}`,
            elections.leaderless(),
            trace.query('leaderless', {}).leaderless,
          );
          compareOperations(view.snapshot(atNs, atNs).operations, Infinity, trace, comparisons);
        } finally {
          database.close();
          trace.close();
        }
      },
    });
    follower?.stop();
    const tables = [
      'election',
      'leaderless',
      'lane',
      'fault',
      'operation',
      'message',
      'log_density',
      'link_density',
      'mark',
    ];
    compareTables('the original and a live recording', run.traceFile, file, tables, comparisons);

    // Real processes write their events late, so only the past of a real snapshot is final.
    const last = run.lastSnapshot;
    if (last !== undefined) compareOperations(last.operations, last.reachedNs - 1e9, run.trace, comparisons);
  },
};
