/**
 * The Electron fuses: switches that are set in the binary at packaging time and cannot be changed by
 * arguments or the environment. They are as restrictive as possible, except where a comment explains why not.
 */
import { FuseV1Options, FuseVersion, type FuseV1Config } from '@electron/fuses';

export const fuses: FuseV1Config = {
  version: FuseVersion.V1,
  // Enabled, because the node, client, recorder and reader processes are forks of this binary running as
  // Node.js (`child_process.fork` sets ELECTRON_RUN_AS_NODE). Otherwise the desktop app would need its own
  // way to start them.
  [FuseV1Options.RunAsNode]: true,
  // Disabled, because the app stores no cookies, and enabling it would make the system keyring prompt for a
  // password at startup.
  [FuseV1Options.EnableCookieEncryption]: false,
  [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: false,
  [FuseV1Options.EnableNodeCliInspectArguments]: false,
  [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: true,
  [FuseV1Options.OnlyLoadAppFromAsar]: true,
  [FuseV1Options.GrantFileProtocolExtraPrivileges]: false,
};
