import { describe, expect, it } from 'vitest';
import {
  checkElectronBinary,
  checkDisplay,
  checkSandbox,
  type SystemInfoProvider,
} from '../../../src-main/desktop/launcher/startup-checks.ts';

interface Given {
  platform?: NodeJS.Platform;
  environment?: Record<string, string>;
  isRoot?: boolean;
  files?: Record<string, string>;
  programs?: Record<string, { code: number; output: string }>;
}

function machine(given: Given = {}): SystemInfoProvider {
  return {
    platform: given.platform ?? 'linux',
    environment: given.environment ?? {},
    isRoot: given.isRoot ?? false,
    fileExists: (file) => given.files?.[file] !== undefined,
    readFile: (file) => given.files?.[file],
    run: (program) => Promise.resolve(given.programs?.[program]),
  };
}

describe('the check whether Electron can start', () => {
  it('finds no display if neither X nor Wayland is configured', () => {
    expect(checkDisplay(machine())?.reason).toContain('no display');
    expect(checkDisplay(machine({ platform: 'darwin' }))).toBeUndefined();
  });

  it('finds no display if the configured one has no socket', () => {
    expect(checkDisplay(machine({ environment: { DISPLAY: ':7' } }))?.reason).toContain('DISPLAY=:7');
    expect(
      checkDisplay(machine({ environment: { DISPLAY: ':7.0' }, files: { '/tmp/.X11-unix/X7': '' } })),
    ).toBeUndefined();
    expect(
      checkDisplay(
        machine({ environment: { DISPLAY: ':7' }, files: { '/proc/net/unix': '… @/tmp/.X11-unix/X7\n' } }),
      ),
    ).toBeUndefined();
  });

  it('accepts a Wayland display, and leaves a display on another host to Electron', () => {
    const wayland = { WAYLAND_DISPLAY: 'wayland-0', XDG_RUNTIME_DIR: '/run/user/1000' };
    expect(
      checkDisplay(machine({ environment: wayland, files: { '/run/user/1000/wayland-0': '' } })),
    ).toBeUndefined();
    expect(checkDisplay(machine({ environment: { DISPLAY: 'far:0' } }))).toBeUndefined();
  });

  it('rejects root on Linux, and suggests --no-sandbox without adding it', async () => {
    const obstacle = await checkSandbox(machine({ isRoot: true }), undefined);
    expect(obstacle?.remedy).toContain('--no-sandbox');
    expect(await checkSandbox(machine({ platform: 'win32' }), undefined)).toBeUndefined();
  });

  it('checks whether user namespaces are allowed', async () => {
    const may = machine({ programs: { unshare: { code: 0, output: '' } } });
    const mayNot = machine({ programs: { unshare: { code: 1, output: 'Operation not permitted' } } });
    const saysNot = machine({ files: { '/proc/sys/user/max_user_namespaces': '0\n' } });
    expect(await checkSandbox(may, undefined)).toBeUndefined();
    expect((await checkSandbox(mayNot, undefined))?.reason).toContain('namespaces');
    expect((await checkSandbox(saysNot, undefined))?.reason).toContain('namespaces');
  });

  it.each([
    ['kernel/unprivileged_userns_clone', '0', 'kernel.unprivileged_userns_clone=1'],
    ['user/max_user_namespaces', '0', 'user.max_user_namespaces=10000'],
  ])('names the setting that forbids namespaces: %s', async (file, value, remedy) => {
    const programs = { unshare: { code: 1, output: 'Operation not permitted' } };
    const allowing = { '/proc/sys/kernel/unprivileged_userns_clone': '1\n' };
    const files = { ...allowing, [`/proc/sys/${file}`]: `${value}\n` };
    const obstacle = await checkSandbox(machine({ programs, files }), undefined);
    expect(obstacle?.remedy).toBe(
      `enable them ("sudo sysctl ${remedy}"), or run "npm start -- --no-sandbox"`,
    );
  });

  it('advises a profile for the one binary on Ubuntu, until it has one', async () => {
    const ubuntu = (profile) =>
      machine({
        files: { '/proc/sys/kernel/apparmor_restrict_unprivileged_userns': '1\n' },
        programs: {
          unshare: { code: 1, output: '' },
          '/my lab/electron': { code: 0, output: `${profile}\n\n` },
        },
      });
    expect(await checkSandbox(ubuntu('unconfined'), undefined)).toBeUndefined();
    expect((await checkSandbox(ubuntu('unconfined'), '/my lab/electron'))?.remedy).toMatch(
      /allow-sandbox\.sh (['"])\/my lab\/electron\1/,
    );
    expect(await checkSandbox(ubuntu('quorum-lab-1 (unconfined)'), '/my lab/electron')).toBeUndefined();
  });

  it('names no setting if none forbids namespaces, as in a container', async () => {
    const programs = { unshare: { code: 1, output: 'Operation not permitted' } };
    const obstacle = await checkSandbox(machine({ programs }), undefined);
    expect(obstacle?.remedy).toBe('run "npm start -- --no-sandbox"');
  });

  it('uses this system’s package name for the sound library', async () => {
    const programs = {
      '/e/electron': { code: 127, output: '' },
      ldd: { code: 0, output: '\tlibasound.so.2 => not found\n' },
    };
    const remedyWith = async (installed: string): Promise<string | undefined> => {
      const files = { '/var/lib/dpkg/status': `Package: bash\n\nPackage: ${installed}\nVersion: 3\n` };
      return (await checkElectronBinary(machine({ programs, files }), '/e/electron'))?.remedy;
    };
    expect(await remedyWith('libssl3t64')).toContain('apt-get install libasound2t64"');
    expect(await remedyWith('libssl3')).toContain('apt-get install libasound2"');
  });

  it('names the missing libraries and the packages that provide them', async () => {
    const output =
      '\tlibnss3.so => not found\n\tlibgtk-3.so.0 => not found\n\tlibc.so.6 => /lib/libc.so.6 (0x1)\n';
    const obstacle = await checkElectronBinary(
      machine({ programs: { '/e/electron': { code: 127, output: '' }, ldd: { code: 0, output } } }),
      '/e/electron',
    );
    expect(obstacle?.reason).toBe('Electron needs the missing libraries libnss3.so, libgtk-3.so.0');
    expect(obstacle?.remedy).toContain('apt-get install libnss3 libgtk-3-0');
  });

  it('reports any other reason why the binary does not run', async () => {
    const broken = machine({ programs: { '/e/electron': { code: 126, output: 'Exec format error\n' } } });
    expect((await checkElectronBinary(broken, '/e/electron'))?.reason).toContain('Exec format error');
    const sound = machine({ programs: { '/e/electron': { code: 0, output: '45.4.1' } } });
    expect(await checkElectronBinary(sound, '/e/electron')).toBeUndefined();
  });
});
