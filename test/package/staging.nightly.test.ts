/**
 * Tests the packaging steps that all platforms share. It uses a minimal project in a folder whose name would
 * break an unquoted shell command.
 */
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { packApp } from '../../src-main/desktop/packaging/app.ts';
import { packNpm } from '../../src-main/desktop/packaging/npm.ts';
import { stagePackageFiles } from '../../src-main/desktop/packaging/stage.ts';

const checkout = path.resolve(import.meta.dirname, '../..');

let project: string;
let staged: string;
beforeEach(() => {
  project = mkdtempSync(path.join(tmpdir(), 'staging a & b-'));
  staged = path.join(project, 'stage');
  for (const name of ['out', 'resources']) mkdirSync(path.join(project, name));
  writeFileSync(path.join(project, 'LICENSE'), '');
  writeFileSync(path.join(project, 'package.json'), readFileSync(path.join(checkout, 'package.json')));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(project, { recursive: true });
});

function stagedRepository(): unknown {
  stagePackageFiles(project, staged);
  return (JSON.parse(readFileSync(path.join(staged, 'package.json'), 'utf8')) as { repository?: unknown })
    .repository;
}

it('the manifest names the repository in a GitHub workflow, and no repository otherwise', () => {
  vi.stubEnv('GITHUB_SERVER_URL', 'https://git.example');
  vi.stubEnv('GITHUB_REPOSITORY', 'someone/lab');
  expect(stagedRepository()).toEqual({ type: 'git', url: 'git+https://git.example/someone/lab.git' });
  vi.stubEnv('GITHUB_REPOSITORY', undefined);
  expect(stagedRepository()).toBeUndefined();
});

it('the npm package is written to a path with spaces', () => {
  stagePackageFiles(project, staged);
  const file = packNpm(staged, project);
  expect(path.dirname(file)).toBe(project);
  expect(existsSync(file)).toBe(true);
});

it.each<[string, RequestListener]>([
  ['drops the connection', (request) => request.socket.destroy()],
  ['returns 404', (_request, response) => response.writeHead(404).end()],
])(
  'downloading Electron from a server that %s fails with the archive name and a remedy',
  async (_how, answer) => {
    const server = createServer(answer).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/electron.zip`;
    const download = {
      cacheRoot: path.join(project, 'cache'),
      mirrorOptions: { resolveAssetURL: () => Promise.resolve(url) },
    };
    stagePackageFiles(project, staged);
    const packed = packApp(checkout, staged, project, {
      platform: 'linux',
      arch: 'x64',
      executable: 'app',
      resources: 'resources',
      options: { download, tmpdir: path.join(project, 'temporary') },
      complete: () => undefined,
    });
    await expect(packed).rejects.toThrow(
      /^Could not download electron-v[\d.]+-linux-x64\.zip \(.+\)\. .*QUORUM_LAB_ELECTRON=/,
    );
  },
);
