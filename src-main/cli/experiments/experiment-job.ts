/** What `quorum-lab experiment` does differently on a compute node, as a job that `--submit` started. */
import { tmpdir } from 'node:os';
import { text } from 'node:stream/consumers';
import { findLocalDiskFolder } from '../../experiments/shards/local-disk.ts';
import { hashStudy, parseSubmission, type Submission } from '../../experiments/shards/submission.ts';
import type { Experiment } from '../../experiments/trials/experiment.ts';
import { printNotice, printWarning, UsageError } from '../output.ts';

export async function readSubmission(): Promise<Submission> {
  return parseSubmission(await text(process.stdin));
}

/** Throws {@link UsageError} if the job would measure something else, because a program has changed. */
export function assertAsSubmitted(experiment: Experiment, { study, shards }: Submission): void {
  if (hashStudy(experiment, shards) !== study)
    throw new UsageError(
      'This job ran no trials, because it found another version of Quorum Lab, or of the system to measure, than the submission did. Install the same versions on the login node and the compute nodes, and submit again.',
    );
}

/** Returns the folder for the nodes' disks. The results folder does not suit them, because it is shared. */
export function chooseDiskFolder({ engine, disks }: Experiment): string {
  if (engine !== 'process' || disks === 'memory') return tmpdir();
  const folder = findLocalDiskFolder();
  if (folder === undefined)
    printWarning(
      `This compute node has no temporary folder on a local disk, so each fsync measures the file system of ${tmpdir()}. Set TMPDIR to a folder on a local disk.`,
    );
  else printNotice(`The nodes' disks are in ${folder}.`);
  return folder ?? tmpdir();
}
