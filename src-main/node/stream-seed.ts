import { crc32 } from 'node:zlib';

/**
 * Derives a 32-bit seed that differs for each run, process and incarnation, regardless of the size of the
 * run's seed. Two nodes with the same seed would pick the same election timeouts and split every vote.
 */
export function deriveStreamSeed(runSeed: number, process: string, incarnation: number): number {
  return crc32(`${runSeed}/${process}/${incarnation}`);
}
