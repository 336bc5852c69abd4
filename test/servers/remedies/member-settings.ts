/** Keeps the settings of the members in the files that an operator would edit. */
import { writeFileSync } from 'node:fs';
import { stringify } from 'yaml';
import type { Member } from '../program.ts';

/** Values by the name of the flag, without its dashes. */
export type Settings = Readonly<Record<string, string>>;

/** A script is executed. For a unit and a manifest, the campaign starts etcd as systemd and the kubelet would. */
export type SettingsPlace = 'script' | 'environment' | 'config-file' | 'manifest';

export interface WrittenSettings {
  readonly startedBy: string;
  /** The file whose values etcd uses. */
  readonly file: string;
  /** The arguments with which `env` starts the member. */
  readonly command: readonly string[];
}

/** Replaces systemctl in the operator's shell, whose working folder has the units. */
export const FAKE_SYSTEMCTL =
  'systemctl() { if [ "$1" = cat ]; then cat "$2"; else echo NeedDaemonReload=no; fi; }';

/** @param ignored Is exported beside a configuration file. */
export function writeSettings(
  { name, folder }: Member,
  place: SettingsPlace,
  settings: Settings,
  ignored: Settings = {},
): WrittenSettings {
  const flags = Object.entries(settings).map(([key, value]) => `--${key}=${value}`);
  const write = (extension: string, ...lines: string[]): string => {
    writeFileSync(`${folder}.${extension}`, `${lines.join('\n')}\n`);
    return `${folder}.${extension}`;
  };
  switch (place) {
    case 'script': {
      const file = write('sh', ['exec etcd', ...flags.map((flag) => `'${flag}'`)].join(' \\\n  '));
      return { startedBy: file, file, command: ['sh', file] };
    }
    case 'environment': {
      const file = write('env', ...listVariables(settings));
      write('service', '[Service]', `EnvironmentFile=${file}`, 'ExecStart=/usr/bin/etcd');
      return { startedBy: `${name}.service`, file, command: [...listVariables(settings), 'etcd'] };
    }
    case 'config-file': {
      // The guard must agree with etcd about a repeated key, a comment, quotes and CRLF.
      const lines = [
        'initial-cluster-state: new',
        'enable-grpc-gateway: true',
        ...stringify(nestTlsSettings(settings), {
          lineWidth: 0,
          defaultStringType: 'QUOTE_DOUBLE',
          defaultKeyType: 'PLAIN',
        })
          .split('\n')
          .map((line) => `${line} # a comment`),
        '# initial-cluster-state: existing',
      ];
      const file = write('yml', ...lines.map((line) => `${line}\r`));
      const exports = listVariables(ignored).map((variable) => `export '${variable}'`);
      const startedBy = write('sh', ...exports, `exec etcd --config-file '${file}'`);
      return { startedBy, file, command: ['sh', startedBy] };
    }
    case 'manifest': {
      const command = ['etcd', ...flags];
      const spec = { containers: [{ command, name: 'etcd' }], volumes: [{ hostPath: { path: folder } }] };
      const file = write('yaml', stringify({ kind: 'Pod', spec }, { lineWidth: 0, indentSeq: false }));
      return { startedBy: file, file, command };
    }
  }
}

function nestTlsSettings(settings: Settings): object {
  const top: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(settings)) {
    const [, peer, inner] = /^(peer-)?(.*-file|client-cert-auth)$/.exec(key) ?? [];
    const section = `${peer ?? 'client-'}transport-security`;
    if (inner === undefined) top[key] = value;
    else top[section] = Object.assign({ [inner]: value === 'true' || value }, top[section]);
  }
  return top;
}

function listVariables(settings: Settings): string[] {
  return Object.entries(settings).map(
    ([key, value]) => `ETCD_${key.toUpperCase().replaceAll('-', '_')}=${value}`,
  );
}

/** Reads the settings that a remedy has printed. Lines in the form of another place are ignored. */
export function readPrintedSettings(output: string, place: SettingsPlace): Settings {
  const flag = /^--([\w-]+)=(.*)$/gm;
  const form = {
    script: flag,
    manifest: flag,
    environment: /^ETCD_(\w+)=(.*)$/gm,
    'config-file': /^([a-z-]+): (.*)$/gm,
  };
  return Object.fromEntries(
    [...output.matchAll(form[place])].map(([, key = '', value = '']) => [
      key.toLowerCase().replaceAll('_', '-'),
      value,
    ]),
  );
}
