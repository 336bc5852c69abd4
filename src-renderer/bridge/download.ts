/** Helpers for saving files that the UI generates. */

/**
 * Downloads `content` as a file. The desktop app or browser either shows a save dialog or uses its download
 * folder.
 */
export function downloadFile(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  downloadUrl(url, name);
  // Revoke the URL later, because some browsers read the blob only after the current task has finished.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** Downloads the file at a URL. */
export function downloadUrl(url: string, name: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}
