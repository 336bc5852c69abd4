/** The ways in which the campaign's clusters are set up. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import type { Member } from '../program.ts';
import type { Settings, SettingsPlace } from './member-settings.ts';

export interface EtcdSetup {
  /** By default, `script`. */
  readonly place?: SettingsPlace;
  readonly settings?: (member: Member) => Settings;
  /** Set if peers and the operator need certificates. The campaign's own client keeps a plain port. */
  readonly hasTls?: true;
  /** Set if the faulty member founded the cluster alone, so that its settings list only itself. */
  readonly isGrown?: true;
  /** Set to add a fourth member as a learner. Needs `isGrown`. */
  readonly hasLearner?: true;
}

export function getPeerUrl({ host, peerPort }: Member, { hasTls }: EtcdSetup): string {
  return `${hasTls ? 'https' : 'http'}://${host}:${peerPort}`;
}

export function getClientUrl({ apiPort, gossipPort }: Member, { hasTls }: EtcdSetup): string {
  return hasTls ? `https://127.0.0.1:${gossipPort}` : `http://127.0.0.1:${apiPort}`;
}

export function formatInitialCluster(members: readonly Member[], setup: EtcdSetup): string {
  return members.map((member) => `${member.name}=${getPeerUrl(member, setup)}`).join(',');
}

export function createSettings(member: Member, all: readonly Member[], setup: EtcdSetup): Settings {
  return {
    name: member.name,
    'data-dir': member.folder,
    'listen-peer-urls': getPeerUrl({ ...member, host: '127.0.0.1' }, setup),
    'initial-advertise-peer-urls': getPeerUrl(member, setup),
    'listen-client-urls': [...new Set([getClientUrl(member, {}), getClientUrl(member, setup)])].join(','),
    'advertise-client-urls': getClientUrl(member, setup),
    'initial-cluster': formatInitialCluster(all, setup),
    logger: 'zap',
    ...(setup.hasTls && createTlsSettings(path.dirname(member.folder))),
    ...setup.settings?.(member),
  };
}

function createTlsSettings(folder: string): Settings {
  return Object.fromEntries(
    ['', 'peer-'].flatMap((side) => [
      [`${side}cert-file`, path.join(folder, 'cert.pem')],
      [`${side}key-file`, path.join(folder, 'key.pem')],
      [`${side}trusted-ca-file`, path.join(folder, 'cert.pem')],
      [`${side}client-cert-auth`, 'true'],
    ]),
  );
}

/** Writes `key.pem` and the self-signed `cert.pem`, which all members and the operator share. */
export function writeCertificate(folder: string): void {
  const hosts = ['0.1', '1.1', '1.2', '1.3', '1.4'].map((end) => `IP:127.0.${end}`).join(',');
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /O=remedies -addext subjectAltName=${hosts} -keyout key.pem -out cert.pem`;
  execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'pipe' });
}
