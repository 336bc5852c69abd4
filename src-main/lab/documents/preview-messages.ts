/** The messages between the lab and the process that validates and previews the editor's text. */
import type { StreamParams } from '../../api/contract.ts';
import type { DocumentStatus } from '../../api/document-types.ts';

export interface MessageToPreviewer {
  readonly kind: 'preview';
  readonly document: StreamParams<'previewDocument'>;
  /** An empty folder for the trace. The lab removes it. */
  readonly folder: string;
  /** Why nothing may be simulated now, if that is so. */
  readonly obstacle: string | undefined;
}

export interface MessageFromPreviewer {
  /** After `finished`, the process can take the next request. */
  readonly kind: 'validated' | 'finished';
  readonly status: DocumentStatus;
}

/** @param excess What the simulation did, such as "used more than 30 s of CPU time". */
export function describeOversizedPreview(excess: string): string {
  return `This scenario is too large for a preview: its simulation ${excess}. You can still run it, or use shorter delays or a lower perSecond in the workload.`;
}
