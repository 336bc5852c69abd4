/** Copies a link to the clipboard. If that fails, rejects with an error that contains the link. */
export async function copyLinkToClipboard(link: string): Promise<void> {
  await navigator.clipboard.writeText(link).catch(() => {
    throw new Error(`Could not copy the link to the clipboard: ${link}`);
  });
}
