import { afterAll, describe, expect, it } from 'vitest';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { importLogs, stamp } from './short-logs.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

type Format = (second: number, message: string, id: number) => string;

const day = (second: number, separator = '-'): string =>
  stamp(second).replace('T', ' ').slice(0, -1).replaceAll('-', separator);
const glog = (second: number, file: string, message: string): string =>
  `I0501 ${stamp(second).slice(11, -1)}000      19 ${file}:34] ${message}`;
const fabric =
  (channel: string): Format =>
  (second, message, id) =>
    `${day(second)} UTC 002e INFO [orderer.consensus.etcdraft] Step -> ${message} channel=${channel} node=${id}`;
const dgraph: Format = (second, message) => glog(second, 'log.go', message);

/** Returns the log of a member that wins a term. Raft's messages give its id in hexadecimal. */
function win(format: Format, id: number, term: number): string {
  const hex = id.toString(16);
  return [
    `${hex} became candidate at term ${term}`,
    `${hex} became leader at term ${term}`,
    `raft.node: ${hex} elected leader ${hex} at term ${term}`,
  ]
    .map((message) => `${format(term * 10, message, id)}\n`)
    .join('');
}

describe('the logs of a program that embeds etcd', () => {
  it.each<[string, string, Format]>([
    ['PD', 'today', (second, message) => `[${day(second, '/')} +00:00] [INFO] [raft.go:771] ["${message}"]`],
    ['PD', 'version 2', (second, message) => `${day(second, '/')} raft.go:857: [info] ${message}`],
    ['Fabric', 'today', fabric('trade')],
    [
      'Fabric',
      'version 1.4',
      (second, message, id) =>
        `${day(second)} UTC [orderer.consensus.etcdraft] Step -> INFO 02e ${message} channel=trade node=${id}`,
    ],
    ['Dgraph', 'today', dgraph],
    [
      'Docker Swarm',
      'today',
      (second, message) => `time="${stamp(second)}" level=info msg="${message}" module=raft`,
    ],
    [
      'Docker Swarm',
      'older versions',
      (second, message) =>
        `May 01 10:00:${second} localhost dockerd[7]: time="${stamp(second)}" level=info msg="${message}"`,
    ],
    [
      'Dgraph Zero',
      'a log viewer',
      (second, message) => `  | May 01 10:00:${second}.000 | localhost | dgraph-zero | ${message}`,
    ],
    [
      'etcd',
      'an unknown program',
      (second, message) => `${stamp(second)} <consensus> step(${message.length}) ${message}`,
    ],
  ])('are read and named for %s, in the format of %s', async (system, _version, format) => {
    const run = await importLogs(folder, { ada: win(format, 1, 2), bob: win(format, 11, 3) });
    expect(run.leaders).toEqual(['ada@2', 'bob@3']);
    expect(run.systems).toEqual([system, system]);
  });

  it('keep the channels of Fabric apart', async () => {
    const run = await importLogs(folder, {
      ada: win(fabric('trade'), 1, 2) + win(fabric('audit'), 2, 4),
      bob: win(fabric('trade'), 2, 3),
    });
    expect(run.leaders).toEqual(['ada@2', 'bob@3']);
    expect(run.notes).toContain('It leaves out Fabric channel audit');
  });

  it('keep Dgraph Zero and Alpha apart, although they use the same ids', async () => {
    const run = await importLogs(folder, {
      zero: `${win(dgraph, 1, 2)}${glog(21, 'zero.go', 'Got connection request')}\n`,
      alpha: `${win(dgraph, 1, 4)}${glog(41, 'draft.go', 'Skipping snapshot')}\n`,
    });
    expect(run.leaders).toHaveLength(1);
    expect(run.notes).toMatch(/Dgraph (Zero|Alpha).* It leaves out Dgraph (Zero|Alpha)/);
  });

  it('keep the groups of Dgraph Alpha apart by their members', async () => {
    const member = (id: number, peer: number): string =>
      `${dgraph(1, `${id} switched to configuration voters=(${id} ${peer})`, id)}\n${win(dgraph, id, 2)}`;
    const run = await importLogs(folder, { ada: member(1, 2), bob: member(3, 4) });
    expect(run.leaders).toEqual(['ada@2']);
  });

  it('keep their times among the lines of Kubernetes, which have no year and another time zone', async () => {
    const zap: Format = (second, msg) => JSON.stringify({ level: 'info', ts: stamp(second), msg });
    const other = 'I0102 03:00:00.000000       7 controller.go:1] synced\n';
    const run = await importLogs(folder, { ada: other + win(zap, 1, 2) + other + win(zap, 1, 3) });
    expect(run.leaders).toEqual(['ada@2', 'ada@3']);
    expect(run.systems).toEqual(['etcd']);
  });
});

it('reads JSON records that share a line with a fragment', async () => {
  const zap: Format = (second, msg) => JSON.stringify({ level: 'info', ts: stamp(second), msg });
  const run = await importLogs(folder, { ada: `end of a record"}${win(zap, 1, 2).replaceAll('\n', '')}\n` });
  expect(run.leaders).toEqual(['ada@2']);
  expect(run.describe('role')).toHaveLength(2);
});

it.each([
  ['Nomad', 'nomad', 'serf'],
  ['Consul', 'consul', 'serf'],
  ['Nomad', 'start.sh', 'nomad.client'],
  ['hashicorp/raft', 'start.sh', 'serf'],
])('names %s after the tag %s and the component %s', async (system, tag, component) => {
  const lines = [`${component}: ready`, 'raft: Election timeout reached, restarting election'];
  const run = await importLogs(folder, {
    ada: lines.map((text) => `May 01 10:00:00 ada ${tag}[7]: ${text}\n`).join(''),
  });
  expect(run.systems).toEqual([system]);
});
