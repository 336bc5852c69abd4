/**
 * `node test/package/installer-in-wine.ts` runs the Windows installer under Wine (Debian's `wine64`). It
 * installs, upgrades and uninstalls a stub app, and checks what is left behind.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';
import { packWindowsInstaller, packWindowsApp } from '../../src-main/desktop/packaging/windows.ts';
import { reportCheck, until } from '../installed/machine.ts';
import { windowsElectron } from './electron-stubs.ts';
import { inWine, type Wine } from './wine.ts';

const root = path.resolve(import.meta.dirname, '../..');

async function main(wine: Wine): Promise<void> {
  const { folder } = wine;
  const staged = path.join(folder, 'stage');
  stagePackageFiles(root, staged);
  const app = await packWindowsApp(root, staged, folder, windowsElectron(folder));
  // Build a 64-bit installer. Installers are normally 32-bit programs, which `wine64` alone cannot run.
  const installer = packWindowsInstaller(root, app, '1.2.3', folder, ['-XTarget amd64-unicode']);
  const home = wine
    .run('cmd', '/c', 'echo %USERPROFILE%')
    .stdout.trim()
    .replace(/^C:/, '')
    .replaceAll('\\', '/');
  const data = path.join(wine.prefix, 'drive_c', home, 'AppData');
  const installed = path.join(data, 'Local/Programs/Quorum Lab');
  const commands = path.join(data, 'Local/Microsoft/WindowsApps');
  const has = (name: string) => existsSync(path.join(installed, name));
  mkdirSync(commands, { recursive: true });
  const kept = path.join(data, 'Roaming/Quorum Lab/runs/kept.qlab');
  mkdirSync(path.dirname(kept), { recursive: true });
  writeFileSync(kept, '');

  reportCheck(
    'the installer installs the app',
    wine.run(installer, '/S').status === 0 && has('Quorum Lab.exe'),
  );
  const command = `%LOCALAPPDATA%\\Microsoft\\WindowsApps\\quorum-lab.cmd`;
  wine.run('cmd', '/c', command, 'run', 'leader-crash');
  const started = readFileSync(path.join(installed, 'started.txt'), 'utf8');
  reportCheck(
    'the command starts the CLI',
    started.endsWith('\\resources\\app.asar\\out\\main\\cli.js" run leader-crash'),
  );
  const opener = wine.run(
    'reg',
    'query',
    'HKCU\\Software\\Classes\\QuorumLab.Trace\\shell\\open\\command',
  ).stdout;
  reportCheck('traces open in the window', opener.includes('\\Quorum Lab.exe" "%1"'));

  writeFileSync(path.join(installed, 'stay.txt'), '');
  rmSync(path.join(installed, 'started.txt'));
  const running = wine.start([path.join(installed, 'Quorum Lab.exe')]);
  await until('the app to start', () => has('started.txt'));
  reportCheck(
    'the installer changes nothing while the app is running',
    wine.run(installer, '/S').status === 3 && has('stay.txt'),
  );
  await until('the app to exit', () => running.exitCode !== null);
  reportCheck('an upgrade removes the old files', wine.run(installer, '/S').status === 0 && !has('stay.txt'));

  wine.run(path.join(installed, 'uninstall.exe'), '/S');
  await until('the uninstaller to finish', () => !existsSync(installed));
  const classes = wine.run('reg', 'query', 'HKCU\\Software\\Classes', '/s').stdout;
  const left = existsSync(path.join(commands, 'quorum-lab.cmd')) || /qlab|quorum/i.test(classes);
  reportCheck("uninstalling leaves only the user's runs", !left && existsSync(kept));
}

await inWine(main);
