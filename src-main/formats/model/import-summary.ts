/** What an import of server logs found in each file. This module does no I/O. */
import { formatInteger } from '../../text/amounts.ts';

export interface FileSummary {
  readonly file: string;
  readonly linesRead: number;
  /** The number of lines from which the importer learned something. */
  readonly linesUnderstood: number;
  readonly system: string;
  /** Null if the file does not state a version. */
  readonly version: string | null;
  /** The time of the first line in ISO 8601 format, on the node's own clock. Empty without timestamps. */
  readonly from: string;
  readonly to: string;
  /** Present if the file states no time zone. Its times are then local, although they end in `Z`. */
  readonly isLocalTime?: true;
}

export interface SkippedFile {
  readonly file: string;
  /** A sentence that names the file. */
  readonly reason: string;
}

/** The lists are bounded, so each count may exceed the length of its list. */
export interface ImportSummary {
  /** Up to 200 of the `fileCount` files. */
  readonly files: readonly FileSummary[];
  readonly fileCount: number;
  /** Up to 50 of the `skippedCount` files. */
  readonly skipped: readonly SkippedFile[];
  readonly skippedCount: number;
}

/** If more files than this were skipped, only this many are described. */
const SKIPPED_SHOWN_MAX = 5;

/** Reads the summary from a trace's options, which are untrusted. Returns undefined if it has no valid one. */
export function readImportSummary(options: object): ImportSummary | undefined {
  const summary = (options as { imported?: { summary?: unknown } | null }).imported?.summary;
  if (!hasFields(summary, 'number', 'fileCount', 'skippedCount')) return undefined;
  const { files, skipped } = summary;
  const isValid =
    Array.isArray(files) &&
    files.every(isFileSummary) &&
    Array.isArray(skipped) &&
    skipped.every((one) => hasFields(one, 'string', 'file', 'reason'));
  return isValid ? (summary as unknown as ImportSummary) : undefined;
}

/** Returns the systems that wrote an import's logs, each followed by its version unless the trace is redacted. */
export function readLoggingSystems(options: object): string[] {
  const written = (options as { imported?: { written?: unknown } | null }).imported?.written;
  return [written].flat().filter((name) => typeof name === 'string');
}

const ETCD_DISTRIBUTIONS = ['k3s', 'rke2', 'k0s', 'talos', 'kubeadm'] as const;

/** A Kubernetes distribution or installer that sets up etcd. */
export type EtcdDistribution = (typeof ETCD_DISTRIBUTIONS)[number];

/** Returns undefined unless the imported logs show which distribution runs etcd. It may still be managed. */
export function readEtcdDistribution(options: object): EtcdDistribution | undefined {
  const name = (options as { imported?: { etcdDistribution?: unknown } | null }).imported?.etcdDistribution;
  return ETCD_DISTRIBUTIONS.find((known) => known === name);
}

/** True for imported logs of an etcd whose members k3s, RKE2, k0s or Talos manages. kubeadm only installs them. */
export function isEtcdManaged(options: object): boolean {
  return (options as { imported?: { isEtcdManaged?: unknown } | null }).imported?.isEtcdManaged === true;
}

/** True for imported logs whose lines do not show which system wrote them. They say nothing about health. */
export function isLoggingSystemUnknown({ options }: { readonly options: object }): boolean {
  const written = (options as { imported?: { written?: unknown } | null }).imported?.written;
  return Array.isArray(written) && written.length === 0;
}

/** Formats the time range of a file, such as `2026-05-01 10:00:00 to 10:01:35 UTC`. */
export function formatFileTimeRange({ from, to, isLocalTime }: FileSummary): string {
  if (from === '') return 'unknown';
  const isOneDay = from.slice(0, 10) === to.slice(0, 10);
  return `${from.slice(0, 19)} to ${to.slice(isOneDay ? 11 : 0, 19)}`
    .replaceAll('T', ' ')
    .concat(isLocalTime ? ' (no time zone)' : ' UTC');
}

/** Returns a sentence for each of the first skipped files, and one that counts the rest. */
export function describeSkippedFiles({ skipped, skippedCount }: ImportSummary): string[] {
  const reasons = skipped.slice(0, SKIPPED_SHOWN_MAX).map(({ reason }) => reason);
  const rest = skippedCount - reasons.length;
  if (rest <= 0) return reasons;
  return [...reasons, `${formatInteger(rest)} more ${rest === 1 ? 'file was' : 'files were'} skipped.`];
}

function isFileSummary(value: unknown): boolean {
  return (
    hasFields(value, 'string', 'file', 'system', 'from', 'to') &&
    hasFields(value, 'number', 'linesRead', 'linesUnderstood') &&
    (value['version'] === null || typeof value['version'] === 'string')
  );
}

function hasFields(
  value: unknown,
  type: 'string' | 'number',
  ...names: string[]
): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  return names.every((name) => typeof (value as Record<string, unknown>)[name] === type);
}
