/**
 * Builds stub Electron archives for Windows and macOS, whose executables only report how they were started.
 */
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { LocalElectronArchive } from '../../src-main/desktop/packaging/local-electron.ts';
import { runExternalProgram } from '../../src-main/desktop/packaging/tool.ts';

const VERSION = '41.1.0';
/**
 * Electron's "fuse wire", the feature switches embedded in its binary: a sentinel, the version, the number of
 * fuses, and the default of each fuse.
 */
const FUSES = Buffer.from('dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX\u0001\u000810110001', 'latin1');

function archive(folder: string, platform: string, files: Readonly<Record<string, string | Buffer>>) {
  const content = path.join(folder, `electron-${platform}`);
  const common = { LICENSE: 'Electron', 'LICENSES.chromium.html': '<p>Chromium</p>', version: VERSION };
  for (const [name, text] of Object.entries({ ...common, ...files })) {
    const file = path.join(content, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    chmodSync(file, 0o755);
  }
  const arch = platform === 'win32' ? 'x64' : process.arch;
  const zip = path.join(folder, `electron-v${VERSION}-${platform}-${arch}.zip`);
  runExternalProgram('zip', ['-r', '-q', zip, '.'], content);
  rmSync(content, { recursive: true });
  return { version: VERSION, zipFolder: folder };
}

/**
 * Builds a Windows stub. Its executable is an NSIS installer that installs nothing. It writes its command
 * line to `started.txt` in its own folder, and keeps running for ten seconds if `stay.txt` exists there.
 */
export function windowsElectron(folder: string): LocalElectronArchive {
  const script = path.join(folder, 'electron.nsi');
  const program = path.join(folder, 'electron.exe');
  const lines = [
    'Unicode true',
    'CRCCheck off',
    'SilentInstall silent',
    'RequestExecutionLevel user',
    `OutFile "${program}"`,
    'VIProductVersion 41.1.0.0',
    'VIAddVersionKey ProductName Electron',
    'VIAddVersionKey FileVersion 41.1.0',
    'VIAddVersionKey FileDescription Electron',
    'VIAddVersionKey LegalCopyright GitHub',
    'Section',
    'FileOpen $0 "$EXEDIR\\started.txt" w',
    'FileWrite $0 $CMDLINE',
    'FileClose $0',
    'IfFileExists "$EXEDIR\\stay.txt" 0 +2',
    'Sleep 10000',
    'SectionEnd',
  ];
  writeFileSync(script, lines.join('\n'));
  runExternalProgram('makensis', ['-V2', '-XTarget amd64-unicode', script]);
  return archive(folder, 'win32', {
    'electron.exe': Buffer.concat([readFileSync(program), FUSES]),
    'locales/en-US.pak': '',
    'locales/de.pak': '',
    'resources/default_app.asar': '',
  });
}

export function macElectron(folder: string): LocalElectronArchive {
  const list = (name: string) => `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict><key>CFBundleExecutable</key><string>${name}</string><key>CFBundleIconFile</key><string>electron.icns</string></dict></plist>`;
  const frameworks = 'Electron.app/Contents/Frameworks';
  return archive(folder, 'darwin', {
    'Electron.app/Contents/Info.plist': list('Electron'),
    'Electron.app/Contents/MacOS/Electron': '#!/bin/sh\necho "${ELECTRON_RUN_AS_NODE-window}" "$@"\n',
    'Electron.app/Contents/Resources/default_app.asar': '',
    [`${frameworks}/Electron Framework.framework/Electron Framework`]: FUSES,
    [`${frameworks}/Electron Helper.app/Contents/Info.plist`]: list('Electron Helper'),
    [`${frameworks}/Electron Helper.app/Contents/MacOS/Electron Helper`]: '',
  });
}
