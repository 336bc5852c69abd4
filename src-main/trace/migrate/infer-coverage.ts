/** Infers from the run header which aspects a trace or export from before trace version 6 records. */
import { FULL_COVERAGE, createPartialCoverage, type Coverage } from '../model/coverage/coverage.ts';
import { getImportFormatCoverage, isExternalFormat } from '../model/coverage/format-coverage.ts';
import { getImportFormat } from '../model/coverage/imported.ts';

export function inferCoverageFromRunHeader(run: { options: object; versions: object }): Coverage {
  const { options, versions } = run;
  const inOptions = getImportFormat(options);
  if (inOptions === undefined) return FULL_COVERAGE;
  // Older redacted traces have a hash as the format name in `options`, so fall back to the copy in `versions`, which is not
  // redacted.
  const format = [inOptions, (versions as Record<string, unknown>)['imported from']].find(isExternalFormat);
  if (format === undefined) return createPartialCoverage({});
  const { times } = (options as { imported: { times?: unknown } }).imported;
  const current = getImportFormatCoverage(format, !String(times).startsWith('none'));
  // Imports of server logs recorded no faults before trace version 6.
  const coverage: Coverage = format === 'server-logs' ? { ...current, faults: 'none' } : current;
  // In such a trace, the import note that says whether the source had timestamps is hashed too, so the
  // timestamps cannot be assumed to be exact.
  return format === inOptions ? coverage : { ...coverage, times: 'approximate' };
}
