import { BrowserWindow } from 'electron';

/**
 * Opens a window with a read-only page that runs no scripts and has no access to the backend. It closes with
 * its parent window.
 */
export function openStaticPageWindow(url: string, parent: BrowserWindow | null): void {
  const window = new BrowserWindow({
    ...(parent === null ? {} : { parent }),
    width: 900,
    height: 800,
    autoHideMenuBar: true,
    webPreferences: {
      javascript: false,
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
    },
  });
  void window.loadURL(url);
}
