/**
 * Signs packages if the environment provides credentials. Otherwise the package is built unsigned and a
 * message is printed.
 */
import type { Options } from '@electron/packager';
import { sign } from '@electron/windows-sign';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the macOS signing options. `MACOS_SIGNING_IDENTITY` names a certificate in the keychain.
 * `APPLE_API_KEY` (a file), `APPLE_API_KEY_ID` and `APPLE_API_ISSUER` enable notarisation, without which
 * macOS refuses to open a downloaded app.
 */
export function getMacSigningOptions(
  environment: Environment = process.env,
  say: (line: string) => void = console.error,
): Pick<Options, 'osxSign' | 'osxNotarize'> {
  const { MACOS_SIGNING_IDENTITY: identity } = environment;
  if (!identity) {
    say('Left unsigned: MACOS_SIGNING_IDENTITY is not set.');
    return {};
  }
  const osxSign = {
    identity,
    continueOnError: false,
    // V8 needs the JIT entitlement.
    optionsForFile: () => ({ hardenedRuntime: true, entitlements: ['com.apple.security.cs.allow-jit'] }),
  };
  const { APPLE_API_KEY: key, APPLE_API_KEY_ID: keyId, APPLE_API_ISSUER: issuer } = environment;
  if (key && keyId && issuer)
    return { osxSign, osxNotarize: { appleApiKey: key, appleApiKeyId: keyId, appleApiIssuer: issuer } };
  say('Signed but not notarised: APPLE_API_KEY, APPLE_API_KEY_ID and APPLE_API_ISSUER are not all set.');
  return { osxSign };
}

/**
 * Signs Windows executables with Microsoft's signing tool. It uses `WINDOWS_CERTIFICATE_FILE` and
 * `WINDOWS_CERTIFICATE_PASSWORD`, or `WINDOWS_SIGN_WITH_PARAMS` for a key that is stored elsewhere.
 */
export async function signForWindows(
  what: { readonly appDirectory: string } | { readonly files: string[] },
  name: string,
  environment: Environment = process.env,
  say: (line: string) => void = console.error,
): Promise<void> {
  if (environment['WINDOWS_CERTIFICATE_FILE'] || environment['WINDOWS_SIGN_WITH_PARAMS']) await sign(what);
  else say(`Left unsigned: ${name} (neither WINDOWS_CERTIFICATE_FILE nor WINDOWS_SIGN_WITH_PARAMS is set).`);
}
