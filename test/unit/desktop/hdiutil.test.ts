import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runHdiutil } from '../../../src-main/desktop/packaging/mac.ts';

describe.skipIf(process.platform === 'win32')('hdiutil', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
    vi.stubEnv('PATH', `${folder}${path.delimiter}${process.env['PATH']}`);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Installs a stand-in whose first calls fail. */
  function install(failures: number, reason: string): void {
    const script = `#!/bin/sh
cd "$(dirname "$0")"
echo "$@" >> calls
[ "$(grep -c '' calls)" -gt ${failures} ] || { echo 'hdiutil: create failed - ${reason}' >&2; exit 1; }
`;
    writeFileSync(path.join(folder, 'hdiutil'), script, { mode: 0o755 });
  }
  const readCalls = (): string => readFileSync(path.join(folder, 'calls'), 'utf8');

  it('is retried until the resource is free', async () => {
    install(2, 'Resource busy');
    await runHdiutil(['create'], [0, 0, 0, 0]);
    expect(readCalls()).toBe('create\n'.repeat(3));
  });

  it.each([
    ['Resource busy', 3],
    ['No space left on device', 1],
  ])('fails with "%s" after %i calls', async (reason, calls) => {
    install(9, reason);
    await expect(runHdiutil(['create'], [0, 0])).rejects.toThrow(reason);
    expect(readCalls()).toBe('create\n'.repeat(calls));
  });
});
