import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { generateScenarioFromRun } from '../../../src-main/scenarios/generate-scenario.ts';
import type { EventPayload, TraceEvent } from '../../../src-main/trace/model/events.ts';

const SECOND = 1e9;

class Run {
  readonly events: TraceEvent[] = [];
  #seq = 0;

  record(payload: EventPayload, atNs: number, source = 'lab', cause?: string): string {
    const seq = ++this.#seq;
    const head = { source, incarnation: 1, seq, atNs, step: 0, ...(cause === undefined ? {} : { cause }) };
    this.events.push({ ...head, ...payload });
    return `${source}/1/${seq}`;
  }

  /** Records a command from the window, `at` seconds after the first leader was elected. */
  ask(command: object, at: number, refused?: string): string {
    const said = refused === undefined ? {} : { refused };
    return this.record({ kind: 'operator', command, origin: 'window', ...said }, (2 + at) * SECOND);
  }

  begin(fault: string, type: string, at: number, cause: string): void {
    this.record(
      { kind: 'fault-started', fault, type, targets: ['n1'], parameters: {} },
      (2 + at) * SECOND,
      'lab',
      cause,
    );
  }

  get text(): string {
    const nodes = ['n1', 'n2', 'n3'];
    const info = { title: 'By hand', nodes, profile: 'raft-paper', durationNs: 12 * SECOND, seed: 7 };
    return generateScenarioFromRun({ info, options: { preVote: true }, events: this.events });
  }

  /**
   * The steps of the generated scenario, without the initial leadership transfer that reproduces the run's
   * first leader, and without the start of the measurement.
   */
  get steps(): readonly object[] {
    const { steps } = parseScenario('again.yaml', this.text);
    return steps.filter((step, at) => step.measure === undefined && (at > 0 || step.transfer === undefined));
  }
}

function begun(): Run {
  const run = new Run();
  run.record({ kind: 'run-started', nodes: ['n1', 'n2', 'n3'] }, 0);
  run.record({ kind: 'role', from: 'candidate', to: 'leader', term: 1, reason: 'votes' }, 2 * SECOND, 'n1');
  return run;
}

describe('a scenario generated from a run', () => {
  it.each([
    [false, { within: 4_000, timesOut: true }],
    [true, {}],
  ])(
    'expects the addition of an absent voter to time out, unless it was committed: %s',
    (isCommitted, fields) => {
      const run = begun();
      run.ask(
        { kind: 'change-membership', changes: [{ kind: 'add-voter', node: 'n4' }], unstarted: ['n4'] },
        1,
      );
      if (isCommitted) run.record({ kind: 'configuration', stage: 'committed' } as never, 4 * SECOND, 'n1');
      run.ask({ kind: 'kill', node: 'n3' }, 5);
      const { within, timesOut } = run.steps[0] as Record<string, unknown>;
      expect({ within, timesOut }).toEqual(fields);
    },
  );

  it('counts time from when every node became a proposer in basic Paxos', () => {
    const run = new Run();
    const nodes = ['n1', 'n2', 'n3'];
    run.record({ kind: 'run-started', nodes }, 0);
    for (const node of nodes)
      run.record({ kind: 'role', from: 'follower', to: 'proposer', term: 0, reason: '' }, 2 * SECOND, node);
    run.ask({ kind: 'kill', node: 'n3' }, 1.5);
    const info = { title: 'Basic', nodes, profile: 'raft-paper', durationNs: 12 * SECOND, seed: 7 };
    const text = generateScenarioFromRun({ info, protocol: 'basic-paxos', options: {}, events: run.events });
    const { cluster, steps } = parseScenario('again.yaml', text);
    expect(cluster.awaitLeader).toBe(true);
    expect(steps).toMatchObject([{ at: 1_500, kill: { node: 'n3' } }, { at: 10_000 }]);
  });

  it('uses a campaign step to get the same leader in Paxos, which has no leadership transfer', () => {
    const run = begun();
    run.ask({ kind: 'kill', node: 'n1' }, 1.5);
    const info = {
      title: 'Paxos',
      nodes: ['n1', 'n2', 'n3'],
      profile: 'etcd',
      durationNs: 12 * SECOND,
      seed: 7,
    };
    const text = generateScenarioFromRun({
      info,
      protocol: 'paxos',
      options: { windowSlots: 8 },
      events: run.events,
    });
    const { cluster, steps } = parseScenario('again.yaml', text);
    expect(cluster).toMatchObject({ protocol: 'paxos', profile: 'etcd', options: { windowSlots: 8 } });
    expect(steps.slice(0, 2)).toMatchObject([{ campaign: 'n1', refused: 'allowed' }, { at: 1_500 }]);
  });

  it('has the run’s cluster and options, and its commands at their original times', () => {
    const run = begun();
    const workload = { clients: 4, perSecond: 50, keys: 10, valueBytes: 64, readRatio: 0.5 };
    run.ask({ kind: 'workload', ...workload }, 1);
    run.ask({ kind: 'kill', node: 'n1' }, 1.5);
    run.ask({ kind: 'heal' }, 4);
    expect(parseScenario('again.yaml', run.text)).toMatchObject({
      title: 'By hand again',
      cluster: { nodes: 3, profile: 'raft-paper', options: { preVote: true }, awaitLeader: true },
      steps: [
        { transfer: 'n1' },
        { at: 1_000, workload },
        { at: 1_500, kill: { kind: 'node', node: 'n1', fault: { type: 'kill' } } },
        { at: 4_000, heal: 'all' },
        { at: 10_000, end: 'run' },
      ],
    });
  });

  it('keeps stable phases that had a bound, and does not await a change that was not awaited', () => {
    const run = begun();
    run.ask({ kind: 'stable-phase', healthy: ['n1', 'n2'], boundMs: 2_000, calmMs: 500 }, 1);
    run.ask({ kind: 'stable-phase', healthy: ['n1', 'n2'] }, 4);
    const changes = [{ kind: 'remove', node: 'n3' }];
    run.ask({ kind: 'change-membership', changes, transition: 'auto', awaited: false }, 5);
    expect(run.steps).toMatchObject([
      { stable: { healthy: ['n1', 'n2'], commitWithin: 2_000, noLeaderChange: 500 } },
      { remove: ['n3'], awaited: false },
      { end: 'run' },
    ]);
  });

  it('preserves keys and values that look like other YAML types', () => {
    const run = begun();
    const texts = ['007', '1.0', '0x10', 'null', 'true', '2024-01-02', ' a ', '9007199254740993', '# é'];
    for (const [at, text] of texts.entries()) run.ask({ kind: 'put', key: text, value: text }, at + 1);
    expect(run.steps.flatMap((step) => ('put' in step ? [step.put] : []))).toEqual(
      texts.map((text) => ({ key: text, value: text, awaited: false })),
    );
  });

  it('omits rejected commands', () => {
    const run = begun();
    run.ask({ kind: 'kill', node: 'n2' }, 1);
    run.ask({ kind: 'kill', node: 'n2' }, 2);
    run.ask({ kind: 'kill', node: 'n2' }, 2, 'n2 is already down.');
    expect(run.steps).toMatchObject([{ at: 1_000 }, { end: 'run' }]);
  });

  it('names a fault that was healed individually', () => {
    const run = begun();
    const fault = { type: 'loss', links: ['n1>n2'], share: 0.5 };
    run.begin('f1', 'loss', 1, run.ask({ kind: 'inject', fault, forMs: 3_000 }, 1));
    run.begin('f2', 'pause', 2, run.ask({ kind: 'pause', node: 'n3' }, 2));
    run.ask({ kind: 'end-fault', fault: 'f2' }, 3);
    expect(run.steps).toMatchObject([
      { fault: { kind: 'whole', fault }, for: 3_000 },
      { pause: {}, as: 'fault-2' },
      { heal: 'fault-2' },
      { end: 'run' },
    ]);
  });

  it('writes a partition as its groups', () => {
    const run = begun();
    const links = ['n1>n2', 'n1>n3', 'n2>n1', 'n3>n1'];
    run.begin('f1', 'partition', 1, run.ask({ kind: 'inject', fault: { type: 'partition', links } }, 1));
    expect(run.steps[0]).toMatchObject({ partition: { shape: { groups: [['n1'], ['n2', 'n3']] } } });
  });

  it('identifies held messages by sender and type, because their ids differ in another run', () => {
    const run = begun();
    const fault = { type: 'hold', links: ['n1>n2', 'n3>n2'] };
    run.begin('f1', 'hold', 1, run.ask({ kind: 'inject', fault }, 1));
    for (const [message, from] of [
      ['n1/1/5', 'n1'],
      ['n1/1/6', 'n1'],
      ['n3/1/9', 'n3'],
    ] as const)
      run.record(
        { kind: 'hold', message, from, type: 'AppendEntries', term: 1, fault: 'f1' },
        4 * SECOND,
        'n2',
      );
    run.ask({ kind: 'release', node: 'n2', which: ['n1/1/5', 'n1/1/6', 'n3/1/9'], how: 'drop' }, 3);
    expect(run.steps.slice(1, 3)).toMatchObject([
      { release: { on: 'n2', from: 'n1', messages: ['AppendEntries'], count: 2, how: 'drop' } },
      { release: { on: 'n2', from: 'n3', messages: ['AppendEntries'], count: 1, how: 'drop' } },
    ]);
  });

  it('skips the messages that had been held longer than the released one', () => {
    const run = begun();
    const held = ['n1/1/5', 'n1/1/6', 'n1/1/7', 'n1/1/8'];
    for (const message of held)
      run.record(
        { kind: 'hold', message, from: 'n1', type: 'AppendEntries', term: 1, fault: 'f1' },
        SECOND,
        'n2',
      );
    run.ask({ kind: 'release', node: 'n2', which: ['n1/1/7'], how: 'deliver' }, 3);
    run.record({ kind: 'release', message: 'n1/1/7', how: 'deliver' }, 5 * SECOND, 'n2');
    run.ask({ kind: 'release', node: 'n2', which: ['n1/1/8', 'n1/1/5', 'n1/1/6'], how: 'deliver' }, 4);
    expect(run.steps).toMatchObject([
      { release: { on: 'n2', from: 'n1', skip: 2, count: 1 } },
      { release: { on: 'n2', from: 'n1', skip: 2, count: 1 } },
      { release: { on: 'n2', from: 'n1', count: 2 } },
      { end: 'run' },
    ]);
  });

  it('transfers leadership so that the same node is the leader when a fault is injected', () => {
    const run = begun();
    run.ask({ kind: 'kill', node: 'n1' }, 1);
    run.record({ kind: 'role', from: 'candidate', to: 'leader', term: 2, reason: 'votes' }, 4 * SECOND, 'n3');
    run.ask({ kind: 'pause', node: 'n3' }, 3);
    run.ask({ kind: 'pause', node: 'n2' }, 3.5);
    expect(run.steps).toMatchObject([
      { kill: { node: 'n1' } },
      { at: 3_000, transfer: 'n3' },
      { at: 3_000, pause: { node: 'n3' } },
      { pause: { node: 'n2' } },
      { end: 'run' },
    ]);
  });

  it('does not transfer leadership while messages are held', () => {
    const run = begun();
    run.begin('f1', 'hold', 1, run.ask({ kind: 'inject', fault: { type: 'hold', links: ['n1>n2'] } }, 1));
    run.record({ kind: 'role', from: 'candidate', to: 'leader', term: 2, reason: 'votes' }, 4 * SECOND, 'n3');
    run.ask({ kind: 'kill', node: 'n3' }, 3);
    expect(run.steps).toMatchObject([{ fault: {} }, { kill: { node: 'n3' } }, { end: 'run' }]);
  });

  it('waits for a leader even if clients started before the first election', () => {
    const run = new Run();
    run.record({ kind: 'run-started', nodes: ['n1', 'n2', 'n3'] }, 0);
    run.ask({ kind: 'workload', clients: 4 }, -1);
    run.record({ kind: 'role', from: 'candidate', to: 'leader', term: 1, reason: 'votes' }, 2 * SECOND, 'n2');
    const { cluster, steps } = parseScenario('again.yaml', run.text);
    expect(cluster.awaitLeader).toBe(true);
    expect(steps).toMatchObject([{ workload: { clients: 4 } }, { transfer: 'n2' }, { end: 'run' }]);
  });

  it('distinguishes adding a node from promoting one', () => {
    const run = begun();
    run.ask({ kind: 'add-node', node: 'n4', as: 'learner' }, 1);
    run.ask(
      {
        kind: 'change-membership',
        changes: [
          { kind: 'add-voter', node: 'n4' },
          { kind: 'remove', node: 'n1' },
        ],
      },
      2,
    );
    expect(run.steps).toMatchObject([
      { add: [{ node: 'n4', as: 'learner' }] },
      { promote: ['n4'], remove: ['n1'] },
      { end: 'run' },
    ]);
  });

  it('does not wait for a leader if the user started the first election', () => {
    const run = new Run();
    run.record({ kind: 'run-started', nodes: ['n1', 'n2', 'n3'] }, 0);
    run.ask({ kind: 'campaign', node: 'n2' }, -1);
    run.record({ kind: 'role', from: 'candidate', to: 'leader', term: 1, reason: 'votes' }, 2 * SECOND, 'n2');
    const { cluster, steps } = parseScenario('again.yaml', run.text);
    expect(cluster.awaitLeader).toBe(false);
    expect(steps[0]).toMatchObject({ at: 0, campaign: 'n2' });
  });
});

it('measures the repetition of a run that was driven by hand whole, as that run is measured', () => {
  const run = begun();
  run.begin('f1', 'kill', 1, run.ask({ kind: 'kill', node: 'n1' }, 1));
  expect(parseScenario('again.yaml', run.text).steps.find(({ transfer }) => !transfer)).toEqual({
    measure: 'start',
  });
});
