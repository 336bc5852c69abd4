import { defineStore } from 'pinia';
import { computed, reactive, ref, shallowRef } from 'vue';
import type {
  ExportFormat,
  ExportResponse,
  ExportTable,
  ReportSection,
  RunId,
  TextFormat,
  ImportExportInProgress,
} from '../../../src-main/api/index.ts';
import { formatSupportsProtocol, REPORT_SECTION_NAMES } from '../../../src-main/api/index.ts';
import { downloadUrl } from '../../bridge/download.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { EXPORT_FORMAT_DESCRIPTIONS } from '../../wording/export-options.ts';
import type { RunExportMethod } from '../../wording/export-options.ts';
import { bytes, formatError } from '../../../src-main/explain/wording/format.ts';

const SHOWN_AFTER_MS = 300;

/** The run to export. */
interface ExportTarget {
  readonly runId: RunId;
  readonly title: string;
  readonly protocol: string;
}

/** The state of the Share dialog, and the imports and exports in progress. */
export const useImportExportStore = defineStore('exchange', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const target = shallowRef<ExportTarget | null>(null);
  const way = ref<RunExportMethod>('replay');
  const format = ref<TextFormat>('ndjson');
  /** The formats that support the run's protocol. */
  const formats = computed(() =>
    EXPORT_FORMAT_DESCRIPTIONS.filter((it) =>
      formatSupportsProtocol(it.format, target.value?.protocol ?? 'raft'),
    ),
  );
  const table = ref<ExportTable>('event');
  const isCompressed = ref(false);
  const report = reactive<{ format: 'html' | 'markdown' | 'pdf'; sections: ReportSection[] }>({
    format: 'html',
    sections: [...REPORT_SECTION_NAMES],
  });
  const redact = ref(false);
  /** The part of the run that a replay page keeps in detail, in seconds since its start. */
  const range = reactive({ isLimited: false, fromS: 0, toS: 10 });
  const busy = ref(false);
  const error = ref<string | null>(null);
  /** A one-sentence summary of the last export. */
  const done = ref<string | null>(null);
  /**
   * An opaque id for the exported file, which is passed back to the backend to reveal the file in its folder.
   */
  const shownAs = ref<string | null>(null);
  const transfers = shallowRef<ImportExportInProgress[]>([]);
  const known = new Set<number>();
  /** The imports and exports that have been running long enough to get a progress bar. */
  const slowTransfers = reactive(new Set<number>());
  bridge.subscribe('transfers', {}, (snapshot) => {
    transfers.value = snapshot.transfers;
    for (const { id } of snapshot.transfers) {
      if (known.has(id)) continue;
      known.add(id);
      setTimeout(() => slowTransfers.add(id), SHOWN_AFTER_MS);
    }
  });

  const exporting = computed(() => transfers.value.find(({ kind }) => kind === 'export') ?? null);
  const importing = computed(() =>
    transfers.value.filter(({ id, kind }) => kind === 'import' && slowTransfers.has(id)),
  );

  function open(run: ExportTarget, first: RunExportMethod = 'replay'): void {
    forget();
    target.value = run;
    way.value = first;
    range.isLimited = false;
    if (!formats.value.some((it) => it.format === format.value)) format.value = 'ndjson';
  }

  /** Clears the result of the last export. */
  function forget(): void {
    error.value = null;
    done.value = null;
    shownAs.value = null;
  }

  function close(): void {
    target.value = null;
  }

  async function start(): Promise<void> {
    const run = target.value;
    if (run === null || busy.value) return;
    busy.value = true;
    forget();
    try {
      const answer = await requestExport(run.runId);
      if (answer === null) return;
      if (answer.download !== null) downloadUrl(answer.download, answer.name);
      shownAs.value = answer.shownAs;
      done.value = `Exported ${answer.name} (${bytes(answer.bytes)}).`;
      announcer.announce(done.value, target.value === null ? undefined : 'screen-readers');
    } catch (cause) {
      fail(cause);
    } finally {
      busy.value = false;
    }
  }

  function requestExport(runId: RunId): Promise<ExportResponse | null> {
    const asked = { runId, redact: redact.value };
    if (way.value === 'replay') {
      const limit = { fromNs: Math.round(range.fromS * 1e9), toNs: Math.round(range.toS * 1e9) };
      return bridge.call('exportReport', {
        ...asked,
        format: 'replay',
        sections: [],
        ...(range.isLimited && { range: limit }),
      });
    }
    if (way.value === 'report')
      return bridge.call('exportReport', { ...asked, format: report.format, sections: [...report.sections] });
    const wanted: ExportFormat = way.value === 'other' ? format.value : 'qlab';
    return bridge.call('exportTrace', {
      ...asked,
      format: wanted,
      ...(wanted === 'qlab' && isCompressed.value && { compressed: true }),
      ...(wanted === 'csv' && { table: table.value }),
    });
  }

  function fail(cause: unknown): void {
    error.value = formatError(cause);
    announcer.announceError(error.value);
  }

  /** Reveals the last exported file in its folder. */
  async function show(): Promise<void> {
    if (shownAs.value === null) return;
    await bridge.call('showExport', { shownAs: shownAs.value }).catch(fail);
  }

  function cancel(transfer: ImportExportInProgress): void {
    bridge.call('cancelTransfer', { id: transfer.id }).catch(() => undefined);
  }

  return {
    target,
    way,
    format,
    formats,
    table,
    isCompressed,
    report,
    redact,
    range,
    busy,
    error,
    done,
    shownAs,
    exporting,
    importing,
    open,
    close,
    forget,
    start,
    fail,
    show,
    cancel,
  };
});
