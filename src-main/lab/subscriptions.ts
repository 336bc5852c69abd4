/** Implements the API's streams, which push changes to the UI. */
import type { StreamName, StreamSnapshot } from '../api/contract.ts';
import type { ParsedSubscription } from '../api/schemas.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import type { TaskGroup } from '../processes/task-group.ts';
import { checkExerciseInChild } from './authoring/authoring-tasks.ts';
import type { ExperimentService } from './experiments.ts';
import { searchInChild } from './changed-rules/search-in-child.ts';
import { computePlanInChild } from './plans.ts';
import type { RerunManager } from './reruns/reruns.ts';
import type { RunManager } from './runs/runs.ts';
import { getLiveSnapshotIntervalMs } from './runs/live-snapshot-interval.ts';
import type { StageService } from './stages/stage-service.ts';
import { SnapshotStream, type SnapshotThrottleFunction } from './stream.ts';
import type { TraceCheckManager } from './traces/trace-checks.ts';
import type { ImportExportManager } from './files/transfers.ts';
import type { WhatIfService } from './what-if/what-if-service.ts';
import type { UnattendedTimer } from './runs/unattended-timer.ts';
import type { PreviewService } from './documents/preview-service.ts';

interface SubscriptionServices {
  readonly runs: RunManager;
  readonly checks: TraceCheckManager;
  readonly transfers: ImportExportManager;
  readonly experiments: ExperimentService;
  readonly tasks: TaskGroup;
  readonly reaper: ChildProcessReaper;
  readonly previews: PreviewService;
  readonly reruns: RerunManager;
  readonly whatIfs: WhatIfService;
  readonly stages: StageService;
  readonly unattended: UnattendedTimer;
}

/** A UI client that has subscribed to a stream. */
interface UpdateSubscriber {
  /** Sends a snapshot, and resolves once the UI has received it. */
  readonly push: (snapshot: unknown) => Promise<void>;
  /** Called with the reason when the stream ends. */
  readonly ended: (reason: string) => void;
}

/** Subscribes to a stream. Returns a function that unsubscribes. */
export function subscribe(
  {
    runs,
    checks,
    transfers,
    experiments,
    tasks,
    reaper,
    previews,
    reruns,
    whatIfs,
    stages,
    unattended,
  }: SubscriptionServices,
  subscription: ParsedSubscription,
  subscriber: UpdateSubscriber,
): () => void {
  switch (subscription.stream) {
    case 'runs':
      // Every window follows this stream for as long as it is connected, even while it is hidden.
      return follow<'runs'>(subscriber, (emit) => {
        const unwatch = runs.watch(emit);
        const disconnect = unattended.connect();
        return () => {
          unwatch();
          disconnect();
        };
      });
    case 'transfers':
      return follow<'transfers'>(subscriber, (emit) => transfers.watch((list) => emit({ transfers: list })));
    case 'experiments':
      return follow<'experiments'>(subscriber, (emit) => experiments.watch(emit));
    case 'plan':
      runs.live.assertMayStart('simulation');
      return follow<'plan'>(subscriber, (emit, end) =>
        tasks.start((signal) => computePlanInChild(subscription.params, reaper, emit, signal), end),
      );
    case 'searchRules':
      runs.live.assertMayStart('simulation');
      return follow<'searchRules'>(subscriber, (emit, end) =>
        tasks.start((signal) => searchInChild(subscription.params, reaper, emit, signal), end),
      );
    case 'checkExercise':
      runs.live.assertMayStart('authoring');
      return follow<'checkExercise'>(subscriber, (emit, end) =>
        tasks.start(
          (signal) => checkExerciseInChild(subscription.params.text, reaper, signal).then(emit),
          end,
        ),
      );
    case 'whatIf':
      return follow<'whatIf'>(subscriber, (emit) =>
        tasks.start(
          (signal) => whatIfs.compute(subscription.params, emit, signal),
          (reason) => emit({ reason }),
        ),
      );
    case 'previewDocument':
      return follow<'previewDocument'>(subscriber, (emit, end) =>
        previews.preview(subscription.params, emit, end),
      );
    case 'openRange':
      return follow<'openRange'>(subscriber, (emit, end) => reruns.openRange(subscription.params, emit, end));
    case 'stages':
      return follow<'stages'>(subscriber, (emit, end) => stages.watch(subscription.params.key, emit, end));
    case 'checkRun': {
      const { runId, initial } = subscription.params;
      return follow<'checkRun'>(subscriber, (emit, failed) =>
        checks.watch(runId, () => runs.checkable(runId), { update: emit, failed }, initial),
      );
    }
    case 'live': {
      const { runId } = subscription.params;
      const run = runs.live.get(runId);
      if (!run) {
        subscriber.ended('This run is not live.');
        return () => undefined;
      }
      const watch: Watch<'live'> = (emit, ended) => {
        const unwatch = run.watch(emit);
        const unlisten = runs.live.whenEnded(runId, (reason) => {
          unwatch();
          ended(reason);
        });
        return () => {
          unlisten();
          unwatch();
        };
      };
      return follow<'live'>(subscriber, watch, getLiveSnapshotIntervalMs);
    }
  }
}

/**
 * A function that starts a stream. The stream emits snapshots until the caller invokes the returned function,
 * or until the stream itself calls `end` with a reason.
 */
type Watch<S extends StreamName> = (
  emit: (snapshot: StreamSnapshot<S>) => void,
  end: (reason: string) => void,
) => () => void;

function follow<S extends StreamName>(
  { push, ended }: UpdateSubscriber,
  watch: Watch<S>,
  pace?: SnapshotThrottleFunction<StreamSnapshot<S>>,
): () => void {
  const snapshots = new SnapshotStream<StreamSnapshot<S>>(push, pace);
  const unwatch = watch(
    (snapshot) => snapshots.offer(snapshot),
    (reason) => {
      snapshots.close();
      ended(reason);
    },
  );
  return () => {
    unwatch();
    snapshots.close();
  };
}
