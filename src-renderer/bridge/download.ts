/** Helpers for saving files that the UI generates. */

/**
 * Downloads `content` as a file. The desktop app or browser either shows a save dialog or uses its download
 * folder.
 */
export function downloadFile(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Revoke the URL later, because some browsers read the blob only after the current task has finished.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** Converts a title to a safe file name without an extension. */
export function toFileStem(title: string): string {
  const stem = title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return stem.slice(0, 60) || 'run';
}
