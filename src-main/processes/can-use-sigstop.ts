/** False on Windows, which has no SIGSTOP. Tests set `QUORUM_LAB_NO_SIGSTOP` to imitate that on other systems. */
export function canUseSigstop(): boolean {
  return process.platform !== 'win32' && !process.env['QUORUM_LAB_NO_SIGSTOP'];
}
