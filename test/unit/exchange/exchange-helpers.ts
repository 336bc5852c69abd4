/** Helpers that export and import traces in the test's own process. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exportTrace } from '../../../src-main/exchange/export.ts';
import type { ImportFormat, TextFormat } from '../../../src-main/formats/model/exchange-formats.ts';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { copyTrace } from '../../../src-main/exchange/qlab/trace-copy.ts';
import { unpackTrace } from '../../../src-main/exchange/qlab/unpack-trace.ts';
import type { ExportOptions, ImportOutcome } from '../../../src-main/exchange/exchange-messages.ts';
import type { ClusterState } from '../../../src-main/trace/model/state/state.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import type { TraceHandle } from '../../../src-main/trace/reader/open.ts';

export const FRESH_ID = '01890a5d-ac96-774b-bcce-b302099a8059';

export class ExchangeFolder {
  readonly path = mkdtempSync(join(tmpdir(), 'exchange-'));
  #files = 0;

  file(ending: string): string {
    return join(this.path, `${++this.#files}.${ending}`);
  }

  write(ending: string, text: string): string {
    const file = this.file(ending);
    writeFileSync(file, text);
    return file;
  }

  /** Exports a trace and returns the text. */
  exported(traceFile: string, format: TextFormat, more: { redact?: boolean; table?: string } = {}): string {
    return readFileSync(this.exportedFile(traceFile, format, more), 'utf8');
  }

  exportedFile(
    traceFile: string,
    format: TextFormat,
    { redact = false, table }: { redact?: boolean; table?: string } = {},
  ): string {
    const out = this.file(format);
    const asked = { traceFile, format, redact, out, part: `${out}.part`, force: false, freshId: FRESH_ID };
    exportTrace(table === undefined ? asked : { ...asked, table }, () => undefined);
    return out;
  }

  /** Exports a trace in the `qlab` format and returns the new file. */
  async copied(
    traceFile: string,
    more: Partial<Pick<ExportOptions, 'redact' | 'compressed' | 'range' | 'foreign'>> = {},
  ): Promise<string> {
    const out = this.file('qlab');
    const asked = { traceFile, redact: false, out, part: `${out}.part`, force: false, freshId: FRESH_ID };
    await copyTrace({ ...asked, ...more, format: 'qlab' }, () => undefined);
    return out;
  }

  /** Unpacks a compressed trace and returns the new file. */
  async unpacked(file: string): Promise<string> {
    const out = this.file('qlab');
    await unpackTrace({ file, name: 'sent.qlab.gz', out, part: `${out}.part` }, () => undefined);
    return out;
  }

  async imported(
    file: string,
    format: ImportFormat | 'auto' = 'auto',
  ): Promise<ImportOutcome & { out: string }> {
    const out = this.file('qlab');
    const now = '2026-01-02T03:04:05.000Z';
    const asked = {
      file,
      format,
      out,
      part: `${out}.part`,
      force: false,
      freshId: FRESH_ID,
      labVersion: '0.0.0',
      now,
    };
    return { ...(await importTrace(asked, () => undefined)), out };
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}

/** Opens a trace, calls `use`, and closes the trace again. */
export function withTrace<T>(file: string, use: (trace: TraceHandle) => T): T {
  const trace = openTrace(file);
  try {
    return use(trace);
  } finally {
    trace.close();
  }
}

/** Returns the cluster's state at 101 evenly spaced times from start to end. */
export function sampleStates(file: string): ClusterState[] {
  return withTrace(file, (trace) => {
    const { durationNs } = trace.query('info', {});
    return Array.from({ length: 101 }, (_, moment) =>
      trace.query('stateAt', { atNs: Math.round((durationNs * moment) / 100) }),
    );
  });
}
