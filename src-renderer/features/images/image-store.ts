import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import {
  hasShortLogs,
  toFileStem,
  type TraceInfo,
  describeChangedRules,
} from '../../../src-main/api/index.ts';
import { downloadFile } from '../../bridge/download.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { formatRunTime } from '../../../src-main/explain/drawing/ruler.ts';
import { getElectionEndNs } from '../../../src-main/explain/drawing/spans.ts';
import { readThemeTokens } from '../../stores/read-tokens.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { REPLAY_LEAD_IN_NS, useElectionsAndFaultsStore } from '../../stores/history.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import {
  canDrawClient,
  getChunkWidthNs,
  loadStillTraffic,
  loadTrafficChunk,
} from '../cluster/picture/recorded-traffic.ts';
import { getAnimatedTraffic, type TrafficFrame, type TrafficPlan } from '../cluster/topology/traffic.ts';
import { selectCausesAt } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import {
  loadTimelineImageRun,
  renderTimelineImage,
  type TimelineImageRun,
} from '../../../src-main/explain/timeline/timeline-image.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { useLogCausesStore } from '../incidents/log-causes-store.ts';
import { getShortLogsParams } from '../cluster/picture/short-logs.ts';
import { renderClusterImage } from './cluster-image.ts';
import { parseTimeRange, planFrames, type AnimationFrame } from './plan-frames.ts';
import { addSvgFooter } from '../../../src-main/explain/drawing/add-svg-footer.ts';
import type { DesignTokens } from '../../../src-main/explain/drawing/tokens.ts';

type ImageFormat = 'svg' | 'png' | 'gif';
type ImageSubject = 'cluster' | 'timeline';

/** The suggested time range of an election includes this much time before and after it. */
const AROUND_ELECTION_NS = 7e8;
/** Without an election, the suggested time range has this length. */
const DEFAULT_RANGE_NS = 5e9;

/** The state of the Export image dialog, and the export itself. */
export const useImageExportStore = defineStore('images', () => {
  const run = useRunStore();
  const incidents = useIncidentsStore();
  const diagnosis = useLogCausesStore();
  const cursor = useCursorStore();
  const timeline = useTimelineStore();
  const history = useElectionsAndFaultsStore();
  const announcer = useAnnouncer();
  const isOpen = ref(false);
  const subject = ref<ImageSubject>('cluster');
  const format = ref<ImageFormat>('png');
  const theme = ref<'light' | 'dark'>('light');
  /** The time range in seconds, as typed. */
  const from = ref('');
  const to = ref('');
  const seconds = ref<number>(10);
  const slowsElections = ref(true);
  /** The share of the export that is done, or null if no export is running. */
  const progress = ref<number | null>(null);
  const error = ref<string | null>(null);
  const hasRange = computed(() => format.value === 'gif' || subject.value === 'timeline');
  /** The time that a still image shows. It is fixed when the dialog opens, because a live cursor moves on. */
  let stillNs = 0;
  let running: AbortController | undefined;

  function suggestRange(): Viewport {
    if (subject.value === 'timeline') return timeline.view;
    const election = history.latest;
    if (!election) return { fromNs: stillNs - DEFAULT_RANGE_NS / 2, toNs: stillNs + DEFAULT_RANGE_NS / 2 };
    return {
      fromNs: election.startedNs - AROUND_ELECTION_NS,
      toNs: getElectionEndNs(election) + AROUND_ELECTION_NS,
    };
  }

  function open(what: ImageSubject, as: ImageFormat = format.value): void {
    subject.value = what;
    format.value = as;
    stillNs = Math.floor(cursor.atNs);
    const { fromNs, toNs } = suggestRange();
    const decimals = toNs - fromNs < 1e8 ? 6 : 3;
    from.value = (Math.max(0, fromNs) / 1e9).toFixed(decimals);
    to.value = (Math.min(toNs, run.endNs) / 1e9).toFixed(decimals);
    error.value = null;
    isOpen.value = true;
  }

  function cancel(): void {
    running?.abort();
    progress.value = null;
    isOpen.value = false;
  }
  watch(() => run.runId, cancel);

  /** Returns a function that draws one frame as SVG. */
  function createPainter(
    info: TraceInfo,
    range: Viewport,
    isAnimated: boolean,
    tokens: DesignTokens,
  ): (frame: AnimationFrame) => Promise<string> {
    const traits = { words: run.words, coverage: run.coverage, options: info.options };
    if (subject.value === 'timeline') {
      const palette = createPalette(tokens, run.words, run.coverage);
      let drawn: TimelineImageRun | undefined;
      return async ({ atNs }) => {
        drawn ??= await loadTimelineImageRun(run.query, info, incidents.loaded?.incidents ?? []);
        const shown = atNs >= range.fromNs && atNs <= range.toNs ? { ...range, cursorNs: atNs } : range;
        return (await renderTimelineImage(run.query, palette, shown, drawn)).svg;
      };
    }
    let loaded: { key: string; plan: TrafficPlan } | undefined;
    const loadTraffic = async ({ atNs, rate }: AnimationFrame): Promise<TrafficFrame> => {
      if (!isAnimated) return loadStillTraffic(run, atNs);
      const at = Math.floor(atNs / getChunkWidthNs(rate));
      const key = `${rate}/${at}`;
      if (loaded?.key !== key) loaded = { key, plan: await loadTrafficChunk(run, rate, at) };
      return getAnimatedTraffic(loaded.plan, atNs);
    };
    return async ({ atNs, rate }) => {
      const traffic = await loadTraffic({ atNs, rate });
      const caption = [formatRunTime(info, atNs), isAnimated && describeSpeed(rate)]
        .filter(Boolean)
        .join(' · ');
      const state = await run.query('stateAt', { atNs });
      const hasClient = canDrawClient(run) && state.operations.invoked > 0;
      const causes = selectCausesAt(diagnosis.causes, atNs);
      const logs = hasShortLogs(state) ? await run.query('logs', getShortLogsParams(atNs)) : null;
      const content = { state, causes, logs, traffic, rate: isAnimated ? rate : null, hasClient, caption };
      return renderClusterImage({ ...content, nodeCount: info.nodes.length }, traits, tokens);
    };
  }

  async function createFile(range: Viewport, signal: AbortSignal): Promise<Blob> {
    const { encodeGif, encodePng, encodeSvg } = await import('./encode.ts');
    const info = await run.query('info', {});
    const themed = readThemeTokens(theme.value);
    // A light image gets a white background, like most slides.
    const tokens =
      theme.value === 'light' ? { ...themed, colour: { ...themed.colour, s0: '#ffffff' } } : themed;
    const paintView = createPainter(
      { ...info, durationNs: Math.max(info.durationNs, run.endNs) },
      range,
      format.value === 'gif',
      tokens,
    );
    const rules = describeChangedRules(info);
    const paint = async (frame: AnimationFrame): Promise<string> => {
      const svg = await paintView(frame);
      return rules ? addSvgFooter(svg, rules, createPalette(tokens, run.words, run.coverage)) : svg;
    };
    if (format.value !== 'gif') {
      const svg = await paint({ atNs: stillNs, rate: cursor.rate });
      return format.value === 'svg' ? encodeSvg(svg) : encodePng(svg);
    }
    const slow = (slowsElections.value ? history.elections : []).map((election) => ({
      fromNs: election.firstCandidacyNs - REPLAY_LEAD_IN_NS,
      toNs: getElectionEndNs(election) + REPLAY_LEAD_IN_NS,
    }));
    const frames = planFrames(range, seconds.value, slow);
    return encodeGif(frames, (frame, at) => {
      signal.throwIfAborted();
      progress.value = at / frames.length;
      return paint(frame);
    });
  }

  async function save(): Promise<void> {
    if (progress.value !== null) return;
    const range = hasRange.value
      ? parseTimeRange(from.value, to.value, run.endNs)
      : { fromNs: stillNs, toNs: stillNs };
    error.value = typeof range === 'string' ? range : null;
    if (typeof range === 'string') return;
    const { signal } = (running = new AbortController());
    const name = `${toFileStem(run.summary?.title ?? run.info?.title ?? 'run')}-${subject.value}.${format.value}`;
    progress.value = 0;
    try {
      const file = await createFile(range, signal);
      signal.throwIfAborted();
      downloadFile(name, file);
      announcer.announce(`Exported ${name}.`);
      isOpen.value = false;
    } catch (cause) {
      if (!signal.aborted) error.value = `Cannot export the image: ${formatError(cause)}`;
    } finally {
      if (!signal.aborted) progress.value = null;
    }
  }

  return {
    isOpen,
    subject,
    format,
    theme,
    from,
    to,
    seconds,
    slowsElections,
    progress,
    error,
    hasRange,
    open,
    cancel,
    save,
  };
});

function describeSpeed(rate: number): string {
  const factor = Number(Math.max(rate, 1 / rate).toPrecision(2));
  return factor === 1 ? 'real time' : `${factor}× ${rate < 1 ? 'slower' : 'faster'}`;
}
