/** Imitates Ubuntu's restriction of user namespaces with stubs, and follows the advice of the tar package. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';

const packaging = path.resolve(import.meta.dirname, '../../../resources/packaging');
const STUBS = {
  id: 'echo 1000',
  cat: 'echo "$RESTRICTED"',
  sudo: '"$@" profiles',
  apparmor_parser: '/bin/cat >loaded',
  'quorum-lab-window':
    'if [ "$1" != -p ]; then echo window; elif [ -e loaded ]; then echo "quorum-lab-1 (unconfined)"; else echo unconfined; fi',
};

function unpack(name) {
  const app = mkdtempSync(path.join(tmpdir(), name));
  onTestFinished(() => rmSync(app, { recursive: true }));
  cpSync(path.join(packaging, 'quorum-lab.sh'), path.join(app, 'quorum-lab'));
  cpSync(path.join(packaging, 'allow-sandbox.sh'), path.join(app, 'resources/allow-sandbox.sh'));
  const profiles = path.join(app, 'profiles');
  mkdirSync(profiles);
  for (const [stub, script] of Object.entries(STUBS))
    writeFileSync(path.join(app, stub), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: `${app}:${process.env.PATH}`, DISPLAY: ':0', RESTRICTED: '1' };
  return {
    app,
    run: (command) => spawnSync(command, { shell: true, cwd: app, env, encoding: 'utf8' }),
    readProfiles: () => readdirSync(profiles).map((file) => readFileSync(path.join(profiles, file), 'utf8')),
  };
}

describe.skipIf(process.platform !== 'linux')('the tar package on Ubuntu', () => {
  it('explains the restriction, and opens after the command that it printed', () => {
    const { app, run, readProfiles } = unpack("it's a $lab é ");
    expect(run('RESTRICTED=0 sh quorum-lab').stdout).toBe('window\n');
    const refused = run('sh quorum-lab');
    expect(refused).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining('AppArmor profile'),
    });
    expect(run(refused.stderr.split('\n')[1])).toMatchObject({ status: 0, stderr: '' });
    expect(readProfiles()).toEqual([
      expect.stringContaining(`"${app}/quorum-lab-window" flags=(unconfined)`),
    ]);
    expect(run('sh quorum-lab').stdout).toBe('window\n');
  });

  it('adds no profile that would match other programs', () => {
    const { run, readProfiles } = unpack('lab**');
    expect(run(run('sh quorum-lab').stderr.split('\n')[1]).stderr).toContain('as a pattern');
    expect(readProfiles()).toEqual([]);
  });
});
