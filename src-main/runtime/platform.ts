/** Operating system differences that affect the processes of a cluster. */

/** Returns why a process cannot be paused on this system, as a clause, or undefined if it can. */
export function explainPauseUnsupported(platform: NodeJS.Platform = process.platform): string | undefined {
  return platform === 'win32' ? 'Windows has no SIGSTOP' : undefined;
}
