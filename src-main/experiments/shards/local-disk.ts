/** Finds a folder on a compute node's own disk, so that an fsync measures that disk. */
import { accessSync, constants, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';

/** The types that Linux reports for file systems in memory or on other machines. */
const NOT_LOCAL_DISKS: readonly number[] = Object.values({
  tmpfs: 0x01021994,
  ramfs: 0x858458f6,
  nfs: 0x6969,
  cifs: 0xff534d42,
  smb2: 0xfe534d42,
  ceph: 0x00c36400,
  lustre: 0x0bd00bd0,
  gpfs: 0x47504653,
  beegfs: 0x19830326,
});

/**
 * Returns the first of the folders that is writable and on a local disk, or undefined if there is none. A job can
 * inherit a `TMPDIR` on a shared file system, and some systems keep `/tmp` in memory.
 */
export function findLocalDiskFolder(
  folders: readonly string[] = [tmpdir(), '/tmp', '/var/tmp'],
): string | undefined {
  return folders.find((folder) => {
    try {
      accessSync(folder, constants.W_OK);
      return !NOT_LOCAL_DISKS.includes(statfsSync(folder).type);
    } catch {
      return false;
    }
  });
}
