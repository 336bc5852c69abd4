/** Tests how the loss of a leader is described, and that a deposed leader never leads its new term. */
import { afterAll, describe, expect, it } from 'vitest';
import { createLossLoader } from '../../../src-main/explain/elections/load-loss.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import { selectClaims } from '../../../src-main/api/index.ts';
import { listLinksBetweenGroups } from '../../../src-main/trace/model/faults/links.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';
import { importLogs, stamp } from '../server-logs/short-logs.ts';
import { election, start, type Happened } from '../server-logs/written-logs.ts';
import { elect, replicate, sampleHeader, SampleRun, startNode } from '../trace/sample-run.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Returns the summary's claim and the sentence for the first loss. */
async function describeLoss(file: string) {
  const trace = openTrace(file);
  try {
    const ask = async (name, params) => trace.query(name, params);
    const { run, incidents } = await loadIncidents(ask);
    const [claim] = incidents.flatMap(({ claims }) => selectClaims(claims, 'leader-lost'));
    const load = createLossLoader(ask);
    expect(await load(run.elections[0])).toBeNull();
    return [claim.how, (await load({ startedNs: run.periods[0].fromNs }))?.sentence];
  } finally {
    trace.close();
  }
}

describe('the loss of a leader', () => {
  const isolate = (node: string) => ({ partition: { isolate: node } });
  const later = { after: '700ms', say: 'Later' };
  const heal = { heal: 'all' };
  it.each<[string, string, object[]]>([
    ['went-down', 'n1 was killed.', [{ kill: 'n1' }]],
    ['went-down', 'n1 was paused.', [{ pause: 'n1' }]],
    ['transferred', 'n1 transferred its leadership to n2.', [{ transfer: 'n2' }]],
    ['lost-quorum', 'n1 was isolated.', [isolate('n1'), later, heal]],
    ['lost-quorum', 'n1 lost its quorum.', [{ kill: 'n2' }, { kill: 'n3' }]],
    ['lost-quorum', 'n1 lost its quorum.', [isolate('n2'), later, isolate('n3'), later, heal]],
    ['deposed', 'n2 had a higher term, and deposed n1.', [isolate('n2'), later, heal]],
  ])('is %s in a simulation: %s', async (how, sentence, steps) => {
    const file = await simulate(folder, {
      cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false },
      steps: [{ campaign: 'n1' }, later, ...steps, { after: '1s', end: 'run' }],
    });
    expect(await describeLoss(file)).toEqual([how, sentence]);
  });

  it('names the sender of a higher term in server logs', async () => {
    const story: Happened[] = [
      ...start(0, 'ada', 1, 3),
      ...election(1_000, 'ada', 'bob', [], 2),
      [9_000, 'ada', 'a1 [term: 2] received a MsgAppResp message with higher term from e3 [term: 5]'],
      [9_001, 'ada', 'a1 became follower at term 5'],
      ...election(11_000, 'ada', 'bob', [], 6),
    ];
    const ada = story
      .filter(([, writer]) => writer === 'ada')
      .map(([ms, , msg, more]) => JSON.stringify({ level: 'info', ts: stamp(ms / 1_000), msg, ...more }))
      .join('\n');
    const { out } = await importLogs(folder, { ada });
    expect(await describeLoss(out)).toEqual(['deposed', 'eve had a higher term, and deposed ada.']);
    const { segments } = withTrace(out, (trace) => trace.query('lanes', { fromNs: 0, toNs: 20e9 }));
    expect(segments.filter(({ role }) => role === 'leader').map(({ term }) => term)).toEqual([2, 6]);
  });
});

describe('a leader whose step-down is recorded after its new term', () => {
  const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const TERM_NS = 200e6;
  const term = { kind: 'term', from: 1, to: 2, reason: '' } as const;

  /** n2 has a higher term. A partition cuts off some nodes, and then n1 receives that term, after the `earlier` nodes. */
  async function record(cutOff: string[], earlier: string[] = []): Promise<string> {
    const run = new SampleRun(folder.file('run'));
    run.record('lab', { kind: 'run-started', nodes: NODES });
    for (const node of NODES) startNode(run.at(10), node, 1);
    elect(run.at(150), 'n1', 'n2', 1, 0);
    replicate(run.at(170), 'n1', ['n3', 'n4'], 1, 1);
    run.at(180).record('n2', term);
    const targets = listLinksBetweenGroups([NODES.filter((node) => !cutOff.includes(node))], NODES);
    run
      .at(190)
      .record('lab', { kind: 'fault-started', fault: 'f1', type: 'partition', targets, parameters: {} });
    for (const node of earlier) run.at(199).record(node, term);
    const message = run.at(199).message('n2', 'n1', 'RequestVote', 2, {}, { undelivered: true });
    const cause = run
      .at(199.9)
      .record('n1', { kind: 'deliver', message, from: 'n2', type: 'RequestVote', term: 2 });
    run.at(200).record('n1', term, cause);
    run
      .at(200.006)
      .record('n1', { kind: 'role', from: 'leader', to: 'follower', term: 2, reason: '' }, cause);
    run.close();
    const file = folder.file('qlab');
    await TraceRecording.start(file, run.spoolFolder, sampleHeader(NODES)).close('complete', 'over');
    return file;
  }

  it('was deposed, unless a fault took its quorum first', async () => {
    const deposed = ['deposed', 'n2 had a higher term, and deposed n1.'];
    expect(await describeLoss(await record(['n5']))).toEqual(deposed);
    expect(await describeLoss(await record(['n5'], ['n3']))).toEqual(deposed);
    expect(await describeLoss(await record(['n3', 'n4', 'n5']))).toEqual([
      'lost-quorum',
      'n1 lost its quorum.',
    ]);
  });

  it('does not lead that term', async () => {
    const file = await record(['n5']);
    const readRoles = (atNs: number) =>
      withTrace(file, (trace) => [
        trace.query('stateAt', { atNs }).nodes[0].role,
        trace.query('lanes', { fromNs: atNs, toNs: atNs + 1 }).segments[0].role,
      ]);
    expect([TERM_NS - 1, TERM_NS].flatMap(readRoles)).toEqual(['leader', 'leader', 'follower', 'follower']);
  });
});
