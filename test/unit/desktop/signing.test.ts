import { describe, expect, it } from 'vitest';
import { getMacSigningOptions, signForWindows } from '../../../src-main/desktop/packaging/signing.ts';

describe('signing packages', () => {
  it('is skipped with a message if there is no certificate', async () => {
    const said: string[] = [];
    expect(getMacSigningOptions({}, (line) => said.push(line))).toEqual({});
    await signForWindows({ files: ['there-is-none.exe'] }, 'the installer', {}, (line) => said.push(line));
    expect(said).toEqual([
      'Left unsigned: MACOS_SIGNING_IDENTITY is not set.',
      'Left unsigned: the installer (neither WINDOWS_CERTIFICATE_FILE nor WINDOWS_SIGN_WITH_PARAMS is set).',
    ]);
  });

  it('on macOS hardens the runtime, allows V8’s JIT, and notarizes only with a complete API key', () => {
    const said: string[] = [];
    const identity = { MACOS_SIGNING_IDENTITY: 'Developer ID Application: Example' };
    const key = { APPLE_API_KEY: 'key.p8', APPLE_API_KEY_ID: 'ID' };
    const { osxSign, osxNotarize } = getMacSigningOptions({ ...identity, ...key }, (line) => said.push(line));
    if (typeof osxSign !== 'object') throw new Error('nothing would be signed');
    expect(osxSign).toMatchObject({ identity: identity.MACOS_SIGNING_IDENTITY, continueOnError: false });
    expect(osxSign.optionsForFile?.('any', { platform: 'darwin' })).toEqual({
      hardenedRuntime: true,
      entitlements: ['com.apple.security.cs.allow-jit'],
    });
    expect(osxNotarize).toBeUndefined();
    expect(said).toHaveLength(1);

    const whole = { ...identity, ...key, APPLE_API_ISSUER: 'issuer' };
    expect(getMacSigningOptions(whole, (line) => said.push(line)).osxNotarize).toBeDefined();
    expect(said).toHaveLength(1);
  });
});
