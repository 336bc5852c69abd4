/** Native file and error dialogs. */
import path from 'node:path';
import { dialog, type BrowserWindow, type SaveDialogOptions, type Session } from 'electron';
import { getErrorMessage } from '../runtime/error-message.ts';
import type { RecentFolderStore } from './last-folders.ts';

/** Asks for a trace or several server logs. Returns their paths, or an empty list if the user cancelled. */
export async function chooseTraces(
  window: BrowserWindow,
  folders: RecentFolderStore,
): Promise<readonly string[]> {
  const folder = folders.last('open');
  const { filePaths } = await dialog.showOpenDialog(window, {
    title: 'Open a trace, or select the logs of all nodes',
    ...(folder !== undefined && { defaultPath: folder }),
    properties: ['openFile', 'multiSelections'],
    filters: [
      {
        name: 'Traces, histories, logs and bundles',
        extensions: [
          'qlab',
          'ndjson',
          'jsonl',
          'edn',
          'json',
          'log',
          'txt',
          'csv',
          'gz',
          'tgz',
          'tar',
          'zip',
        ],
      },
      { name: 'Quorum Lab traces', extensions: ['qlab', 'gz'] },
      { name: 'All files', extensions: ['*'] },
    ],
  });
  const [chosen] = filePaths;
  if (chosen !== undefined) folders.remember('open', chosen);
  return filePaths;
}

/** Asks for the user's own program. Returns its path, or undefined if the user cancelled. */
export async function chooseProgram(
  window: BrowserWindow,
  folders: RecentFolderStore,
): Promise<string | undefined> {
  const folder = folders.last('program');
  const { filePaths } = await dialog.showOpenDialog(window, {
    title: 'Choose the program that every node runs',
    buttonLabel: 'Choose',
    ...(folder !== undefined && { defaultPath: folder }),
    properties: ['openFile'],
  });
  const [chosen] = filePaths;
  if (chosen !== undefined) folders.remember('program', chosen);
  return chosen;
}

function describeExportDialog(folders: RecentFolderStore, name: string): SaveDialogOptions {
  return {
    title: 'Export',
    defaultPath: path.join(folders.last('save') ?? '', name),
    properties: ['showOverwriteConfirmation', 'createDirectory'],
  };
}

/** Gives the files that the page generates the same dialog as other exports. Its default title is a blob URL. */
export function useExportDialogForDownloads(session: Session, folders: RecentFolderStore): void {
  session.on('will-download', (_event, item) => {
    item.setSaveDialogOptions(describeExportDialog(folders, item.getFilename()));
    item.once(
      'done',
      (_done, state) => state === 'completed' && folders.remember('save', item.getSavePath()),
    );
  });
}

/** Asks where to save an export, and confirms before overwriting a file. Returns undefined if the user cancelled. */
export async function chooseExportFile(
  window: BrowserWindow,
  folders: RecentFolderStore,
  name: string,
): Promise<string | undefined> {
  const { canceled, filePath } = await dialog.showSaveDialog(window, describeExportDialog(folders, name));
  if (canceled || !filePath) return undefined;
  folders.remember('save', filePath);
  return filePath;
}

/** Shows an error dialog for a file that could not be opened. */
export async function showOpenError(window: BrowserWindow, error: unknown): Promise<void> {
  await dialog.showMessageBox(window, {
    type: 'error',
    title: 'Quorum Lab',
    message: 'The trace could not be opened.',
    detail: getErrorMessage(error),
    buttons: ['Close'],
  });
}
