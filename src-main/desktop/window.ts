/** Creates the desktop window. */
import path from 'node:path';
import { BrowserWindow, nativeTheme, screen } from 'electron';
import { APP_PAGE_URL } from './app-scheme.ts';
import { toHexColour, isWindowOnScreen, readWindowState, writeWindowState } from './window-state.ts';

const FIRST_SIZE = { width: 1280, height: 800 };
const SMALLEST = { minWidth: 960, minHeight: 600 };
/** The longest delay between the page loading and the window being shown. */
const SHOWN_MS_MAX = 1_000;
/** The background colour of each theme. On the first launch, the system's theme selects the colour. */
const FIRST_BACKGROUNDS = { dark: '#0f1318', light: '#f3f5f8' } as const;

/** Opens the window and shows it once the page is ready. Its position and size are saved in `stateFile`. */
export function openWindow(stateFile: string): BrowserWindow {
  const state = readWindowState(stateFile);
  const displays = screen.getAllDisplays().map((display) => display.workArea);
  const bounds = state && isWindowOnScreen(state.bounds, displays) ? state.bounds : FIRST_SIZE;
  let background = state?.background ?? FIRST_BACKGROUNDS[nativeTheme.shouldUseDarkColors ? 'dark' : 'light'];
  const window = new BrowserWindow({
    ...bounds,
    ...SMALLEST,
    title: 'Quorum Lab',
    backgroundColor: background,
    show: false,
    autoHideMenuBar: true,
    webPreferences: {
      // In the build output, `preload` is next to this file's folder.
      preload: path.join(import.meta.dirname, '../preload/preload.cjs'),
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
      navigateOnDragDrop: false,
      disableBlinkFeatures: 'Auxclick',
    },
  });
  if (state?.maximized) window.maximize();

  let isShown = false;
  const showFirst = (): void => {
    if (isShown || window.isDestroyed()) return;
    isShown = true;
    window.show();
    void rememberBackground();
  };
  window.once('ready-to-show', showFirst);
  // On Wayland, a hidden window may never receive `ready-to-show`.
  window.webContents.once('did-finish-load', () => setTimeout(showFirst, SHOWN_MS_MAX));
  async function rememberBackground(): Promise<void> {
    const computed: unknown = await window.webContents.executeJavaScript(
      'getComputedStyle(document.body).backgroundColor',
    );
    background = toHexColour(computed) ?? background;
    if (!window.isDestroyed()) window.setBackgroundColor(background);
  }
  window.on('close', () =>
    writeWindowState(stateFile, {
      bounds: window.getNormalBounds(),
      maximized: window.isMaximized(),
      background,
    }),
  );
  void window.loadURL(APP_PAGE_URL);
  return window;
}

/** Restores the window and brings it to the front. */
export function showWindow(window: BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}
