/** Captures files that a window downloads. Browsers and the desktop app handle downloads differently. */
import type { LabWindow } from './launch.ts';

/**
 * Runs an action that triggers a download, and saves the download as `file`.
 *
 * @returns The file name that the window suggested.
 */
export async function saveDownload(
  { page, electron }: LabWindow,
  act: () => Promise<unknown>,
  file: string,
): Promise<string> {
  if (electron === undefined) {
    const [download] = await Promise.all([page.waitForEvent('download'), act()]);
    await download.saveAs(file);
    return download.suggestedFilename();
  }
  // Set a save path, or Electron would prompt the user for one.
  const kept = electron.evaluate(
    ({ session }, place) =>
      new Promise<string>((resolve, reject) => {
        session.defaultSession.once('will-download', (_event, item) => {
          const name = item.getFilename();
          item.setSavePath(place);
          item.once('done', (_done, state) =>
            state === 'completed' ? resolve(name) : reject(new Error(`${name}: ${state}`)),
          );
        });
      }),
    file,
  );
  await act();
  return kept;
}
