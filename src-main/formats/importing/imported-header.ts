/** Builds the run header of an imported trace. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { getImportFormatCoverage, type ExternalFormat } from '../../trace/model/coverage/format-coverage.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { ImportJob } from './import-job.ts';

interface ImportOrigin {
  readonly format: ExternalFormat;
  readonly protocol: string;
  readonly nodes: NodeId[];
  /** The wall-clock time of the first line. If undefined, the time of the import is used. */
  readonly startedAt: string | undefined;
  readonly lines: number;
  /** Whether the lines carry timestamps. */
  readonly hasTimestamps: boolean;
  /** The aspects in which this source differs from what its format usually records. */
  readonly coverage?: Partial<Coverage>;
  /** Notes on how the imported trace differs from a trace that Quorum Lab recorded itself. */
  readonly notes: object;
}

export function createImportedHeader(job: ImportJob, origin: ImportOrigin): RunHeader {
  const { format, protocol, nodes, startedAt, lines, hasTimestamps, notes } = origin;
  return {
    runId: job.freshId,
    title: `${job.name.slice(0, 100)} (imported)`,
    protocol,
    profile: 'imported',
    options: {
      imported: {
        format,
        lines,
        ...notes,
        startedAt:
          startedAt === undefined
            ? 'unknown, so the time of the import is used'
            : 'the time of the first line',
      },
    },
    nodes,
    seed: 0,
    startedAt: startedAt ?? job.now,
    scenario: null,
    versions: { 'quorum-lab': job.labVersion, 'imported from': format },
    machine: { os: 'unknown', cpu: 'unknown', cores: 0 },
    coverage: { ...getImportFormatCoverage(format, hasTimestamps), ...origin.coverage },
  };
}
