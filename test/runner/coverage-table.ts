import path from 'node:path';

/** Vitest's `json-summary` report, which has one entry per absolute path and one named `total`. */
type CoverageSummary = Record<string, { lines: { covered: number; total: number } }>;

/** Formats the line coverage of each source tree, and of the folders directly below it. */
export function formatCoverage(root: string, { total: _total, ...files }: CoverageSummary): string {
  const sums = new Map<string, { covered: number; total: number }>();
  for (const [file, { lines }] of Object.entries(files)) {
    if (lines.total === 0) continue;
    const parts = path.relative(root, path.dirname(file)).split(path.sep);
    for (const folder of new Set([parts[0]!, parts.slice(0, 2).join('/')])) {
      const { covered = 0, total = 0 } = sums.get(folder) ?? {};
      sums.set(folder, { covered: covered + lines.covered, total: total + lines.total });
    }
  }
  const rows = [...sums.keys()].sort().map((folder) => {
    const { covered, total } = sums.get(folder)!;
    return `${((100 * covered) / total).toFixed(1).padStart(6)}%  ${String(total).padStart(6)}  ${folder}`;
  });
  return ['covered   lines  folder', ...rows].join('\n');
}
