import { crc32 } from 'node:zlib';

/**
 * Derives a 32-bit seed from the run's seed, which may be of any size. The result differs for each process
 * and each restart, because two nodes with the same seed would pick the same election timeouts and split
 * every vote.
 */
export function deriveProcessSeed(runSeed: number, process: string, incarnation: number): number {
  return crc32(`${runSeed}/${process}/${incarnation}`);
}
