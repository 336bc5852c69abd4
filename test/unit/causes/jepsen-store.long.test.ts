import { afterAll, describe, expect, it } from 'vitest';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import {
  campaign,
  diagnoseStore,
  elect,
  formatGrudge,
  isolate,
  NODES,
  SETUP,
  writeStore,
  type Fault,
  type JepsenTest,
  type Line,
} from './jepsen-store.ts';
import { listCauses } from './list-causes.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** fir takes over from elm 13.5 s into the history, and elm learns of it later. */
const FAILOVER: readonly Line[] = [
  ...SETUP,
  ...elect(13.5, 'fir', 3, ['oak']),
  [18.2, 'elm', 'raft: e1 became follower at term 3'],
  [18.2, 'elm', 'raft: raft.node: e1 elected leader f2 at term 3'],
];
const PARTITION: JepsenTest = { lines: FAILOVER, faults: [[12, 18, isolate('elm')]] };
const diagnose = (test: JepsenTest) => diagnoseStore(folder, writeStore(test));
const listIncidents = ({ incidents }: Awaited<ReturnType<typeof diagnose>>): string[] =>
  incidents.map((one) => `${one.kind} at ${one.time}: ${listCauses(one)?.join(', ')}`);
const CAUSED = ['leader-lost at 00:00:02 UTC: network elm logged'];

describe('the time zones of a store', () => {
  it.each<[string, Partial<JepsenTest>]>([
    ['UTC', {}],
    ['servers in UTC-5', { serverZones: [-300, -300, -300] }],
    ['servers in UTC-3:30', { serverZones: [-210, -210, -210] }],
    ['servers in UTC+5:45', { serverZones: [345, 345, 345] }],
    ['servers in UTC+14', { serverZones: [840, 840, 840] }],
    ['a zone for each server', { serverZones: [765, -570, 0] }],
    ['servers 15 minutes apart', { serverZones: [330, 345, 330] }],
    ['a control node in UTC+9:30', { controlZone: 570, isDated: true }],
    ['one local time everywhere', { controlZone: -480, serverZones: [-480, -480, -480], isDated: true }],
    ['a zone for each machine', { controlZone: -660, serverZones: [825, 60, -210], isDated: true }],
    ['a test that is longer than the difference', { seconds: 7_200, serverZones: [60, 60, 60] }],
    ['the same, to the west', { seconds: 7_200, serverZones: [-30, -30, -30] }],
  ])('do not change the incident or its time: %s', async (_name, zones) => {
    expect(listIncidents(await diagnose({ ...PARTITION, ...zones }))).toEqual(CAUSED);
  });

  it('are stated in the notes of the import', async () => {
    const { notes } = await diagnose({ ...PARTITION, serverZones: [345, -210, 0] });
    expect(notes.join()).toContain('were read as UTC+05:45 and UTC-03:30');
  });

  it('follow a server that states its zone, if the control node states none', async () => {
    const files = writeStore({ ...PARTITION, controlZone: 330, serverZones: [0, -300, -300] });
    const path = 'latest/elm/etcd.log';
    files[path] = files[path]?.replaceAll(/^(\S+) (\S+) .*/gm, '$1T$2Z stderr F $&') ?? '';
    expect(listIncidents(await diagnoseStore(folder, files))).toEqual(CAUSED);
  });

  it.each<[string, Partial<JepsenTest>]>([
    ['are off by no time zone', { serverZones: [-307, -307, -307] }],
    ['are from another day', { serverZones: [2_880, 2_880, 2_880] }],
    [
      'fit several zones',
      { lines: FAILOVER.slice(SETUP.length), seconds: 3_600, serverZones: [300, 300, 300] },
    ],
  ])('give a fault no time if the logs %s', async (_name, test) => {
    const summary = await diagnose({ ...PARTITION, ...test });
    expect(summary.incidents.find(({ faults }) => faults.length > 0)).toMatchObject({
      kind: 'fault',
      time: 'unknown',
      utc: null,
      cause: expect.not.stringMatching(/\d\d:\d\d/),
      recovery: expect.not.stringMatching(/\d\d:\d\d/),
      row: { when: 'unknown', what: expect.stringContaining('for 6.00 s') },
    });
    expect(summary.headline).not.toContain('because');
    expect([summary.outcome, ...summary.caveats].join()).toContain('not aligned with the logs');
  });
});

it.each<[string, (text: string) => string | Buffer]>([
  ['a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['spaces for tabs, and trailing blanks', (text) => text.replaceAll('\t', '    ').replaceAll('\n', ' \n')],
  ['no-break spaces', (text) => text.replaceAll(' ', '\u00A0')],
])('a store that was saved with %s has the same incident', async (_name, save) => {
  const files = Object.entries(writeStore({ ...PARTITION, serverZones: [345, 345, -210] }));
  const saved = Object.fromEntries(files.map(([path, text]) => [path, save(text)]));
  expect(listIncidents(await diagnoseStore(folder, saved))).toEqual(CAUSED);
});

describe('a fault of the nemesis', () => {
  it.each([
    [`"Cut off ${formatGrudge('elm', (node) => `:${node}`)}"`, 'network elm logged'],
    ['{"elm" [:paused "etcd"]}', 'overloaded elm logged'],
    ['{"elm" [:killed "etcd"]}', 'restart elm logged'],
  ])('is the cause of the election that follows: %s', async (result, cause) => {
    const summary = await diagnose({ lines: FAILOVER, faults: [[12, 18, result]] });
    expect(listIncidents(summary)).toEqual([`leader-lost at 00:00:02 UTC: ${cause}`]);
  });

  it('is the cause of the election with which an isolated follower returns', async () => {
    const lines: Line[] = [
      ...SETUP,
      ...[3, 4, 5].flatMap((term) => campaign(7.5 + 2 * term, 'oak', term)),
      [18.1, 'elm', 'raft: e1 [term: 2] received a MsgAppResp message with higher term from a3 [term: 5]'],
      [18.1, 'elm', 'raft: e1 became follower at term 5'],
      ...elect(19.4, 'fir', 6, ['elm', 'oak']),
    ];
    const summary = await diagnose({ lines, faults: [[12, 18, isolate('oak')]] });
    expect(listIncidents(summary)).toEqual([
      'leader-lost at 00:00:02 UTC: disruptive-member oak likely, network oak likely',
    ]);
    expect(summary.incidents[0]?.row.what).toMatch(/^elm was deposed/);
  });

  const running = NODES.map((node): Line => [39, node, 'mvcc: store.index: compact 7']);
  it.each<[string, Fault]>([
    ['isolated a follower that started no election', [12, 18, isolate('oak')]],
    ['began after the election', [15, 18, isolate('elm')]],
    ['ended seconds before it', [10, 10.6, isolate('elm')]],
    ['was too short for a timeout', [12, 12.1, isolate('elm')]],
    ['paused a follower', [12, 13, '{"oak" [:paused "etcd"]}']],
    ['does not say what it did', [12, 18, '{"elm" :done}']],
  ])('is no cause if it %s', async (_name, fault) => {
    const { incidents } = await diagnose({ lines: [...FAILOVER, ...running], faults: [fault] });
    const failover = incidents.find(({ claims }) => claims.some((claim) => claim.type === 'leader-elected'));
    expect(failover?.causes.flatMap(({ injected }) => injected)).toEqual([]);
  });
});
