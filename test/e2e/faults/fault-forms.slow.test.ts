/** Checks the command that the form of each fault sends. The effects of faults are tested in `test/cluster/faults`. */
import { expect, it } from 'vitest';
import { FAULT_CATALOGUE } from '../../../src-main/trace/wording/faults/catalogue.ts';
import { inCluster } from '../harness/in-cluster.ts';

const SHARE = { 'fraction of messages': '15' };

/** Each row has a type, how the form is opened, what is entered, and the parameters that the command must have. */
const LINK_FORMS = [
  ['partition', 'Alt+c', {}, {}],
  [
    'delay',
    'mouse',
    { 'delay: distribution': 'fixed', 'delay: milliseconds': '250' },
    { delay: { kind: 'fixed', ms: 250 } },
  ],
  [
    'loss',
    'Alt+l',
    { ...SHARE, 'type of reply': 'AppendEntriesReply' },
    { share: 0.15, messages: ['AppendEntriesReply'] },
  ],
  ['duplicate', 'mouse', SHARE, { share: 0.15 }],
  ['reorder', 'mouse', { ...SHARE, 'delayed by': '300' }, { share: 0.15, byMs: 300 }],
  ['rate', 'mouse', { limit: '3000' }, { bytesPerSecond: 3000 }],
  ['clog', 'Alt+g', {}, {}],
  ['replay', 'Alt+y', { ...SHARE, after: '700' }, { share: 0.15, afterMs: 700 }],
  ['hold', 'Alt+h', {}, {}],
  ['corrupt', 'mouse', SHARE, { share: 0.15 }],
  ['reset', 'Alt+t', { every: '400' }, { everyMs: 400 }],
  ['half-open', 'Alt+e', {}, {}],
  ['slice', 'mouse', { 'slices of': '40', 'gaps of': '30' }, { bytes: 40, gapMs: 30 }],
  ['slow-close', 'Alt+w', { delay: '2000' }, { ms: 2000 }],
];

/** The faults that wait for a write never take effect, because the cluster has no load. */
const NODE_FORMS = [
  [
    'kill',
    'mouse',
    { at: 'append-after-write', 'on occurrence': '50' },
    { point: 'append-after-write', nth: 50 },
  ],
  ['pause', 'mouse', {}, {}],
  ['cpu-stall', 'mouse', { 'busy for': '10', every: '900' }, { busyMs: 10, everyMs: 900 }],
  ['slow-apply', 'mouse', {}, {}],
  ['clock-step', 'mouse', { 'jump by': '20' }, { byMs: 20 }],
  ['clock-drift', 'Alt+Shift+D', { speed: '0.5' }, { rate: 0.5 }],
  ['clock-strobe', 'mouse', { 'jump by': '20', every: '150' }, { byMs: 20, everyMs: 150 }],
  ['clock-freeze', 'Alt+Shift+F', {}, {}],
  ['slow-disk', 'mouse', { 'extra delay: milliseconds': '300' }, { write: { kind: 'fixed', ms: 300 } }],
  ['slow-restore', 'Alt+Shift+O', { 'extra delay': '500' }, { byMs: 500 }],
  ['failing-sync', 'Alt+Shift+S', { 'which fsync fails (1 = the next one)': '50' }, { nth: 50 }],
  ['full-disk', 'mouse', { 'bytes left': '900000' }, { bytesLeft: 900_000 }],
  ['lying-disk', 'mouse', {}, {}],
  [
    'power-loss',
    'Alt+Shift+P',
    { 'unsynced data kept': '0', 'after which write (1 = the next one)': '50' },
    { kept: 0, nth: 50 },
  ],
];

/** Each of these takes a node down, and healing repairs no disk. They come last, each on a node of its own. */
const DESTRUCTIVE_FORMS = [
  ['stop', 'Alt+q', {}, {}, 'n2'],
  ['stale-disk', 'Alt+Shift+C', {}, {}, 'n3'],
  ['bit-rot', 'mouse', { in: 'log', 'seed that selects the bit': '7' }, { file: 'log', seed: 7 }, 'n4'],
  ['wiped-disk', 'Alt+Shift+E', {}, {}, 'n5'],
];

async function expectLastInjection(window, command) {
  const findLast = async () => {
    const filter = { kinds: ['operator'] };
    const { events } = await window.query('events', {
      fromNs: 0,
      toNs: await window.now(),
      limit: 500,
      filter,
    });
    return events.findLast(({ event }) => event.command.kind === 'inject')?.event.command;
  };
  await expect.poll(findLast).toEqual({ kind: 'inject', ...command });
  // The next test starts with Heal all, which is disabled until the page shows the fault.
  if (command.fault.type !== 'clock-step') await window.page.getByTestId('active-faults').waitFor();
}

async function injectOnNode(window, [type, how, fields, parameters, node = 'n2']) {
  await (how === 'mouse' ? window.onNode(node, type, fields) : window.byKey(type, how, [node], fields));
  await expectLastInjection(window, { fault: { type, node, ...parameters } });
}

it('has a row for every type of fault', () => {
  const tested = [...LINK_FORMS, ...NODE_FORMS, ...DESTRUCTIVE_FORMS].map(([type]) => type);
  expect(tested.sort()).toEqual(FAULT_CATALOGUE.map(({ type }) => type).sort());
});

inCluster('the form of a fault', (whole) => {
  it.each(LINK_FORMS)('sends %s for the chosen links (%s)', async (type, how, fields, parameters) => {
    const window = await whole();
    const links = ['n1>n2', 'n3>n1'];
    await (how === 'mouse' ? window.onLinks(links, type, fields) : window.byKey(type, how, links, fields));
    await expectLastInjection(window, { fault: { type, links, ...parameters } });
  });

  it.each(NODE_FORMS)('sends %s for the chosen node (%s)', async (...row) =>
    injectOnNode(await whole(), row),
  );

  it('sends a duration in milliseconds', async () => {
    const window = await whole();
    await window.byKey('clog', 'Alt+g', ['n1>n2'], { duration: '2.5' });
    await expectLastInjection(window, { fault: { type: 'clog', links: ['n1>n2'] }, forMs: 2500 });
  });

  it('sends the faults that take a node down', async () => {
    const window = await whole();
    await window.execute({ kind: 'copy-disk', node: 'n3' });
    for (const row of DESTRUCTIVE_FORMS) await injectOnNode(window, row);
  });
});
