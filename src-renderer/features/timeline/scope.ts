/**
 * The state that a timeline depends on: its run, cursor, selection and viewport. The Timeline view uses the
 * open run. A view with two timelines provides a separate scope for each.
 */
import { inject, provide } from 'vue';
import type { InjectionKey } from 'vue';
import type {
  Coverage,
  FaultRow,
  NodeId,
  NodeState,
  ProtocolVocabulary,
  QueryResult,
  QueryName,
  QueryParams,
  SlowSync,
  TimelineFilter,
} from '../../../src-main/api/index.ts';
import type { TimelineOrder } from '../../../src-main/explain/drawing/axis.ts';
import type { RulerMode } from '../../../src-main/explain/drawing/ruler.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { useClusterState } from '../../stores/cluster-state.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import type { SelectedItem, SelectionKind } from '../../../src-main/explain/following/selected-item.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineFilterStore } from '../../stores/timeline-filter.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import type {
  ViewportFollowMode,
  ViewportCursorState,
  ViewportRunState,
} from '../../stores/viewport-controller.ts';
import type { FollowedItem } from '../../../src-main/explain/following/followed-item.ts';
import type { LogCause } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { useFollowedItemStore } from '../following/following-store.ts';
import { useLogCausesStore } from '../incidents/log-causes-store.ts';
import { useSlowSyncsStore } from './slow-syncs-store.ts';

interface TimelineRunState extends ViewportRunState {
  readonly nodes: readonly NodeId[];
  /** The start of the run in ISO 8601 format, or null until the run has loaded. */
  readonly startedAt: string | null;
  readonly words: ProtocolVocabulary;
  readonly coverage: Coverage;
  query<Q extends QueryName>(name: Q, params: QueryParams<Q>): Promise<QueryResult<Q>>;
}

interface TimelineCursorState extends ViewportCursorState {
  pauseAt(atNs: number): void;
}

interface TimelineSelectionState {
  readonly item: SelectedItem | null;
  select(kind: SelectionKind, id: string): void;
  clear(): void;
}

/**
 * The viewport state and display options of one timeline. It is a `ViewportController` wrapped in `reactive`.
 */
export interface TimelineViewState {
  view: Viewport;
  readonly follow: ViewportFollowMode;
  readonly heartbeats: boolean;
  readonly arrangement: TimelineOrder;
  readonly rulerMode: RulerMode;
  readonly originNs: number | null;
  viewAt(edgeNs: number): Viewport;
  look(next: Viewport): void;
  zoom(factor: number, aroundNs?: number): void;
  pan(share: number): void;
  show(fromNs: number, toNs: number, margin?: number): void;
}

/**
 * The dependencies of a timeline. Every member must be reactive: a store, or an object made by `reactive`.
 */
export interface TimelineDependencies {
  readonly run: TimelineRunState;
  readonly cursor: TimelineCursorState;
  readonly selection: TimelineSelectionState;
  readonly timeline: TimelineViewState;
  /** The node states and the number of active clients at the cursor. */
  readonly moment: { readonly nodes: readonly NodeState[]; readonly clients: number };
  readonly diagnosis: { readonly causes: readonly LogCause[] };
  readonly slowSyncs: {
    readonly syncs: readonly SlowSync[];
    readonly error: string | null;
    load(range: Viewport, faults: readonly FaultRow[]): void;
  };
  readonly following: { readonly followed: FollowedItem | null };
  readonly filter: { readonly filter: TimelineFilter; readonly active: boolean };
}

const SCOPE: InjectionKey<TimelineDependencies> = Symbol('timeline scope');

export function provideTimelineDependencies(scope: TimelineDependencies): void {
  provide(SCOPE, scope);
}

/** Returns the timeline state provided by an ancestor component, or else the state for the open run. */
export function useTimelineDependencies(): TimelineDependencies {
  return inject(SCOPE, windowScope, true);
}

function windowScope(): TimelineDependencies {
  const run = useRunStore();
  const clusterState = useClusterState();
  return {
    run: {
      get runId() {
        return run.runId;
      },
      get endNs() {
        return run.endNs;
      },
      get live() {
        return run.live;
      },
      get nodes() {
        return run.nodes;
      },
      get startedAt() {
        return run.info?.startedAt ?? null;
      },
      get words() {
        return run.words;
      },
      get coverage() {
        return run.coverage;
      },
      query: run.query,
    },
    cursor: useCursorStore(),
    selection: useSelectionStore(),
    timeline: useTimelineStore(),
    moment: {
      get nodes() {
        return clusterState.nodes;
      },
      get clients() {
        return clusterState.state?.clients ?? 0;
      },
    },
    diagnosis: useLogCausesStore(),
    slowSyncs: useSlowSyncsStore(),
    following: useFollowedItemStore(),
    filter: useTimelineFilterStore(),
  };
}
