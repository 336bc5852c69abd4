import { formatCliCommand } from '../../runtime/command-text.ts';
import type { ClaimReport } from '../model/claim.ts';

/** Converts a report of the first releases, which did not measure machine noise and called the command `lab`. */
export function upgradeClaimReport(report: ClaimReport): ClaimReport {
  return {
    ...report,
    measured: report.measured.map((figure) => ({ ...figure, noise: figure.noise ?? null })),
    command: report.command.replace(/^lab (.*)/, (_, command: string) => formatCliCommand(command)),
  };
}
