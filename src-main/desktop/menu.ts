/** The application menu. It does not bind the keyboard shortcuts that the UI handles itself. */
import { Menu, type MenuItemConstructorOptions } from 'electron';

interface MenuActions {
  openTrace(): void;
  showFolder(): void;
  showLogs(): void;
}

export function setMenu(actions: MenuActions): void {
  const onMac = process.platform === 'darwin';
  const template: MenuItemConstructorOptions[] = [
    ...(onMac ? [{ role: 'appMenu' } as const] : []),
    {
      label: '&File',
      submenu: [
        { label: '&Open trace…', accelerator: 'CmdOrCtrl+O', click: () => actions.openTrace() },
        { type: 'separator' },
        { role: onMac ? 'close' : 'quit' },
      ],
    },
    { role: 'editMenu' },
    {
      label: '&View',
      submenu: [
        { role: 'resetZoom' },
        { role: 'zoomIn' },
        { role: 'zoomOut' },
        { type: 'separator' },
        { role: 'togglefullscreen' },
        { role: 'toggleDevTools' },
      ],
    },
    { role: 'windowMenu' },
    {
      role: 'help',
      submenu: [
        { label: 'Show &data folder', click: () => actions.showFolder() },
        { label: 'Show &logs', click: () => actions.showLogs() },
      ],
    },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}
