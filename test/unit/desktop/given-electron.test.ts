import { expect, it } from 'vitest';
import { parseLocalElectron } from '../../../src-main/desktop/packaging/local-electron.ts';

it.each([
  ['linux', '41.1.0:/my zips', '/my zips', undefined],
  ['linux', '41.1.0:z:/sqlite.node', 'z', '/sqlite.node'],
  ['win32', '41.1.0:C:\\my zips', 'C:\\my zips', undefined],
  ['win32', '41.1.0:C:/zips:D:\\sqlite.node', 'C:/zips', 'D:\\sqlite.node'],
  ['win32', '41.1.0:zips:sqlite.node', 'zips', 'sqlite.node'],
] as const)(
  'on %s, QUORUM_LAB_ELECTRON=%s names the folder %s',
  (platform, value, zipFolder, sqliteBinding) => {
    expect(parseLocalElectron(value, platform)).toEqual({ version: '41.1.0', zipFolder, sqliteBinding });
  },
);

it('an empty value is ignored, and a malformed one is an error', () => {
  expect(parseLocalElectron('')).toBeUndefined();
  expect(() => parseLocalElectron('41.1.0')).toThrow('VERSION:FOLDER[:SQLITE]');
});
