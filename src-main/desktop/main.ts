/**
 * The entry point of the desktop app. Only one instance runs per data folder: a second one passes its traces
 * and links to the first and exits.
 *
 * Do not await Electron at the top level, because it becomes ready only after this module has run.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { app, dialog, powerSaveBlocker, session, shell, type BrowserWindow } from 'electron';
import { formatLink } from '../api/links.ts';
import { recoverAfterCrash } from '../lab/runs/crash-recovery.ts';
import { openDataRoot, type DataRoot } from '../lab/files/data-root.ts';
import { createAppBackend, type AppBackend } from '../lab/lab.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import {
  chooseExportFile,
  chooseProgram,
  chooseTraces,
  showOpenError,
  useExportDialogForDownloads,
} from './dialogs.ts';
import { serveApiOverIpc } from './ipc.ts';
import { RecentFolderStore } from './last-folders.ts';
import { openLog } from './log.ts';
import { setMenu } from './menu.ts';
import {
  QueueOfTracesAndLinksToOpen,
  parseTracesAndLinksToOpen,
  type TraceOrLinkToOpen,
} from './open-requests.ts';
import { registerAppScheme, servePage } from './app-scheme.ts';
import { printToPdf } from './print-to-pdf.ts';
import { restoreShellPath } from './restore-shell-path.ts';
import { applySecurityRestrictions, denyPermissions } from './security.ts';
import { openWindow, showWindow } from './window.ts';

/** The time allowed for stopping clusters and closing traces. After that, the app exits anyway. */
const CLOSE_MS_MAX = 15_000;

const requests = new QueueOfTracesAndLinksToOpen();
let window: BrowserWindow | undefined;

function main(): void {
  let dataRoot: DataRoot;
  try {
    dataRoot = openDataRoot();
  } catch (error) {
    dialog.showErrorBox('Quorum Lab', getErrorMessage(error));
    app.exit(1);
    return;
  }
  // Keep Chromium's files, including the single-instance lock, in the data folder.
  app.setPath('userData', path.join(dataRoot.folder, 'desktop'));
  if (!app.requestSingleInstanceLock()) {
    app.exit(0);
    return;
  }
  // Without a graphics card, Chromium's GPU process exits immediately and is sometimes not restarted, so the
  // page would never load.
  if (process.platform === 'linux' && !existsSync('/dev/dri')) app.disableHardwareAcceleration();
  registerAppScheme();
  applySecurityRestrictions();
  if (app.isPackaged) app.setAsDefaultProtocolClient('quorum-lab');

  app.on('second-instance', (_event, argv, cwd) => {
    requests.add(...parseTracesAndLinksToOpen(argv, cwd));
    if (window) showWindow(window);
  });
  app.on('open-file', (event, file) => {
    event.preventDefault();
    requests.add({ kind: 'trace', file });
  });
  app.on('open-url', (event, link) => {
    event.preventDefault();
    requests.add(...parseTracesAndLinksToOpen([link], '/'));
  });
  app.on('window-all-closed', () => app.quit());
  requests.add(...parseTracesAndLinksToOpen(process.argv.slice(1), process.cwd()));

  void Promise.all([app.whenReady(), restoreShellPath()]).then(() => start(dataRoot));
}

function start(dataRoot: DataRoot): void {
  const log = openLog(dataRoot.logs);
  log.info({ version: app.getVersion(), electron: process.versions['electron'] }, 'started');
  app.on('render-process-gone', (_event, contents, details) => {
    log.error(details, 'the renderer process exited');
    if (details.reason !== 'clean-exit' && !contents.isDestroyed()) contents.reload();
  });
  app.on('child-process-gone', (_event, details) => log.warn(details, 'a Chromium child process exited'));

  void recoverAfterCrash((text) => log.info(text)).catch((error: unknown) =>
    log.error(error, 'crash recovery failed'),
  );
  const folders = new RecentFolderStore(path.join(dataRoot.folder, 'folders.json'));
  const lab = createAppBackend({
    kind: 'desktop',
    openDialog: async () => (window ? chooseTraces(window, folders) : []),
    saveDialog: async (name) => (window && (await chooseExportFile(window, folders, name))) ?? null,
    programDialog: async () => window && chooseProgram(window, folders),
    printToPdf,
    preventSleep: () => {
      const id = powerSaveBlocker.start('prevent-app-suspension');
      return () => powerSaveBlocker.stop(id);
    },
    showInFolder: (file) => shell.showItemInFolder(file),
    log: (level, text) => log[level](text),
  });
  closeLabOnQuit(lab, (error) => log.error(error, 'closing the lab failed'));
  servePage(session.defaultSession);
  denyPermissions(session.defaultSession);
  useExportDialogForDownloads(session.defaultSession, folders);
  window = openLabWindow(lab, dataRoot);
  setMenu({
    openTrace: () => {
      if (window) void openChosen(window, folders);
    },
    showFolder: () => void shell.openPath(dataRoot.folder),
    showLogs: () => void shell.openPath(dataRoot.logs),
  });
}

function openLabWindow(lab: AppBackend, dataRoot: DataRoot): BrowserWindow {
  const opened = openWindow(path.join(dataRoot.folder, 'window.json'));
  serveApiOverIpc(opened.webContents, {
    call: (method, params) => lab.callText(method, params),
    subscribe: (stream, params, push, onEnd) => lab.subscribe(stream, params, push, onEnd),
    openFile: (file, ...more) => lab.openFile(file, ...more),
    openLogs: (logs, addTo) => lab.openLogs(logs, addTo),
    // The page is ready to open links.
    listening: (sendLink) => requests.setHandler((request) => void open(opened, lab, request, sendLink)),
  });
  return opened;
}

async function open(
  shownIn: BrowserWindow,
  lab: AppBackend,
  request: TraceOrLinkToOpen,
  sendLink: (link: string) => void,
): Promise<void> {
  try {
    sendLink(
      request.kind === 'link'
        ? request.link
        : formatLink({ runId: await lab.openFile(request.file, ...(request.more ?? [])), view: 'summary' }),
    );
  } catch (error) {
    if (!shownIn.isDestroyed()) await showOpenError(shownIn, error);
  }
}

async function openChosen(shownIn: BrowserWindow, folders: RecentFolderStore): Promise<void> {
  const [file, ...more] = await chooseTraces(shownIn, folders);
  if (file !== undefined) requests.add({ kind: 'trace', file, more });
}

/** Stops clusters and closes traces before the app exits. */
function closeLabOnQuit(lab: AppBackend, onError: (error: unknown) => void): void {
  let closing = false;
  app.on('will-quit', (event) => {
    event.preventDefault();
    if (closing) return;
    closing = true;
    const deadline = new Promise((resolve) => setTimeout(resolve, CLOSE_MS_MAX));
    void Promise.race([lab.close().catch(onError), deadline]).finally(() => {
      // Release the lock explicitly, or its socket would remain in the temporary folder.
      app.releaseSingleInstanceLock();
      app.exit(0);
    });
  });
}

main();
