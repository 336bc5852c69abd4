/** Operating system differences that affect the processes of a cluster. */

/**
 * Returns the reason why a process cannot be paused on this operating system, or undefined if it can. The
 * text is meant to be embedded in a sentence.
 */
export function explainPauseUnsupported(platform: NodeJS.Platform = process.platform): string | undefined {
  return platform === 'win32' ? 'Windows has no SIGSTOP' : undefined;
}
