/**
 * Security restrictions for all pages: no navigating away, opening windows, embedding other pages or
 * accessing devices.
 */
import { app, BrowserWindow, shell, type Session } from 'electron';
import { CHROMIUM_LICENCES_URL_PATH } from '../lab/content/electron-licences.ts';
import { openStaticPageWindow } from './plain-page.ts';
import { isAppUrl, APP_PAGE_URL } from './app-scheme.ts';

/** The only permission that the UI needs: writing to the clipboard. */
const GRANTED = new Set(['clipboard-sanitized-write']);

/** Applies the restrictions to every page of this process. Call this before any page is created. */
export function applySecurityRestrictions(): void {
  // `enableSandbox` would override the user's --no-sandbox, and as root Chromium's processes would then crash
  // in a loop.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();
  // Chromium would download a dictionary from Google, even for a window that has `spellcheck: false`.
  app.on('session-created', (session) => {
    session.setSpellCheckerLanguages([]);
    session.setSpellCheckerEnabled(false);
  });
  app.on('web-contents-created', (_event, contents) => {
    contents.on('will-navigate', (event) => {
      if (!isAppUrl(event.url)) event.preventDefault();
    });
    contents.on('will-frame-navigate', (event) => {
      if (!event.isMainFrame || !isAppUrl(event.url)) event.preventDefault();
    });
    contents.on('will-redirect', (event) => event.preventDefault());
    contents.on('will-attach-webview', (event) => event.preventDefault());
    contents.setWindowOpenHandler(({ url }) => {
      // Links in the help pages open in the user's browser, never in the app.
      if (url.startsWith('https://')) void shell.openExternal(url);
      if (url === new URL(CHROMIUM_LICENCES_URL_PATH, APP_PAGE_URL).href)
        openStaticPageWindow(url, BrowserWindow.fromWebContents(contents));
      return { action: 'deny' };
    });
  });
}

export function denyPermissions(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, answer) => answer(GRANTED.has(permission)));
  session.setPermissionCheckHandler((_contents, permission) => GRANTED.has(permission));
  session.setDevicePermissionHandler(() => false);
}
