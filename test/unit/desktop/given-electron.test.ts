import { expect, it } from 'vitest';
import { parseLocalElectron } from '../../../src-main/desktop/packaging/local-electron.ts';

it.each([
  ['linux', '33.2.1:/my zips', '/my zips', undefined],
  ['linux', '33.2.1:z:/sqlite.node', 'z', '/sqlite.node'],
  ['win32', '33.2.1:C:\\my zips', 'C:\\my zips', undefined],
  ['win32', '33.2.1:C:/zips:D:\\sqlite.node', 'C:/zips', 'D:\\sqlite.node'],
  ['win32', '33.2.1:zips:sqlite.node', 'zips', 'sqlite.node'],
] as const)(
  'on %s, QUORUM_LAB_ELECTRON=%s names the folder %s',
  (platform, value, zipFolder, sqliteBinding) => {
    expect(parseLocalElectron(value, platform)).toEqual({ version: '33.2.1', zipFolder, sqliteBinding });
  },
);

it('an empty value is ignored, and a malformed one is an error', () => {
  expect(parseLocalElectron('')).toBeUndefined();
  expect(() => parseLocalElectron('33.2.1')).toThrow('VERSION:FOLDER[:SQLITE]');
});
