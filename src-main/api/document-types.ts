/** The scenarios, exercises and experiments that the editor opens. */
import type { DocumentKind } from '../text/file-formats.ts';
import type { FileProblem } from '../text/file-problem.ts';
import type { LanePicture } from '../formats/model/lane-picture.ts';
import type { ExerciseOutline } from './exercise-types.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';

export interface DocumentId {
  kind: DocumentKind;
  name: string;
  isBuiltIn: boolean;
}

export interface DocumentContent {
  /** The text, with line feeds as line ends. */
  text: string;
  /** Identifies the file's bytes, so that a later save can detect a change made elsewhere. */
  revision: string;
}

export interface SavedDocument {
  /** Differs from the requested name if that file was changed elsewhere, and the text was saved as a copy. */
  name: string;
  revision: string;
}

/** An earlier text of one of the user's files. */
export interface DocumentVersion {
  /** An ISO 8601 timestamp. */
  keptAt: string;
  /** Why the text was kept. The text before a first edit or a large deletion may be invalid. */
  reason: 'valid' | 'first-edit' | 'deletion';
  text: string;
}

/** A step of a previewed scenario. */
export interface PreviewedStep {
  /** The offsets of the step in the text. */
  from: number;
  to: number;
  /** When the step acted, after its delay. A repeated step has several spans, and a skipped one has none. */
  spans: { fromNs: number; toNs: number }[];
}

/** What a scenario did in one simulated run. */
export interface ScenarioPreview {
  headline: string;
  info: TraceInfo;
  picture: LanePicture;
  /** Why the steps could not be completed, or null. */
  failure: string | null;
  /** Names an option without which the failed scenario passes. */
  optionHint?: string;
  /** `isMet` is null for an expectation that was not evaluated. */
  expectations: { text: string; measured: string; isMet: boolean | null }[];
  /** A block comes before the steps inside it. */
  steps: PreviewedStep[];
}

/** What the editor knows about a text so far. A valid scenario later gets `preview` or `noPreview`. */
export interface DocumentStatus {
  /** The first error in the text, or null if it is valid. */
  problem: FileProblem | null;
  title?: string;
  /** Set for a valid exercise. */
  outline?: ExerciseOutline;
  /** True for a scenario that cannot run on real processes. */
  needsSimulation?: boolean;
  preview?: ScenarioPreview;
  /** Why the scenario has no preview. */
  noPreview?: string;
}
