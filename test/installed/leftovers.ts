/** Checks which files remain after the package is removed. */
import { reportCheck, HOME, USER, type Machine } from './machine.ts';

/**
 * Files that may remain: the user's data, the URL handler registration, and caches that libraries share
 * between programs.
 */
const THE_PERSONS = [
  '.local/share/quorum-lab/',
  '.config/mimeapps.list',
  '.cache/dconf/',
  '.cache/fontconfig/',
  'incident.qlab',
  'said',
].map((name) => `${HOME}/${name}`);

const lines = (text: string) => text.split('\n').filter((line) => line !== '');

export function checkNoLeftovers(machine: Machine): void {
  const places = ['/usr', '/etc', '/var/lib', '/opt'];
  const named = ['-name', '*quorum-lab*', '-not', '-path', '/var/lib/dpkg/*'];
  const left = lines(machine.asRoot('find', ...places, '-xdev', ...named));
  const written = ['/tmp', '/var/tmp', '/dev/shm', HOME];
  const own = ['-ignore_readdir_race', '-xdev', '-user', USER, '-not', '-type', 'd'];
  const skeleton = ['-not', '-name', '.bash*', '-not', '-name', '.profile'];
  const files = lines(machine.asRoot('find', ...written, ...own, ...skeleton));
  left.push(...files.filter((file) => !THE_PERSONS.some((known) => file.startsWith(known))));
  reportCheck(`only the user's data remains after the purge ${left.join(' ')}`.trim(), left.length === 0);
}
