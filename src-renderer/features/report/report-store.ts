import { defineStore } from 'pinia';
import { computed, ref, watch } from 'vue';
import type { GeneratedReport } from '../../../src-main/api/index.ts';
import { queryTrace } from '../../../src-main/api/index.ts';
import { toFileStem } from '../../bridge/download.ts';
import { createPalette } from '../../drawing/palette.ts';
import { readThemeTokens } from '../../drawing/tokens.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useRunStore } from '../../stores/run.ts';
import { getErrorMessage } from '../../wording/format.ts';
import { useChecksStore } from '../checks/checks-store.ts';
import { renderTimelineImage } from './timeline-image.ts';
import type { ReportTraceQueryFunction, ReportSection } from './report-data.ts';
import { gatherReportData, REPORT_SECTIONS } from './report-data.ts';
import { renderReportPage } from './report-page.ts';

/** The options of the report dialog, and the progress of generating the report. */
export const useReportStore = defineStore('report', () => {
  const bridge = useBridge();
  const run = useRunStore();
  const checks = useChecksStore();
  const announcer = useAnnouncer();
  const open = ref(false);
  const sections = ref<ReportSection[]>(REPORT_SECTIONS.map(({ name }) => name));
  const redacted = ref(false);
  const format = ref<GeneratedReport['format']>('html');
  /** The fraction that is done (0 to 1), or null if no report is being generated. */
  const progress = ref<number | null>(null);
  const error = ref<string | null>(null);
  const busy = computed(() => progress.value !== null);

  /**
   * Generates the report and saves it as a file. If that fails, the dialog stays open and shows the error.
   */
  async function make(): Promise<void> {
    const { runId } = run;
    if (busy.value || runId === null) return;
    error.value = null;
    progress.value = 0;
    try {
      const ask: ReportTraceQueryFunction = (query, params) => queryTrace(bridge, runId, query, params);
      const tokens = readThemeTokens('light');
      const palette = createPalette(tokens, run.words, run.coverage);
      const choice = { sections: new Set(sections.value), redacted: redacted.value };
      const data = await gatherReportData(
        {
          ask,
          paint: (moment, info) => renderTimelineImage(ask, palette, moment, info),
          check: () =>
            checks.whole().then(
              (check) => ({ check }),
              (cause: unknown) => ({ error: getErrorMessage(cause) }),
            ),
          madeAt: new Date().toISOString(),
          onProgress: (done, of) => (progress.value = done / of),
        },
        choice,
      );
      const { saved } = await bridge.saveReport({
        name: `${toFileStem(data.info.title)}-report`,
        format: format.value,
        html: renderReportPage(data, choice, tokens),
      });
      if (!saved) return;
      open.value = false;
      announcer.announce(`Saved the report on “${data.info.title}”.`);
    } catch (cause) {
      error.value = getErrorMessage(cause);
    } finally {
      progress.value = null;
    }
  }

  watch(
    () => run.runId,
    () => {
      open.value = false;
      error.value = null;
    },
    { flush: 'sync' },
  );

  return { open, sections, redacted, format, progress, busy, error, make };
});
