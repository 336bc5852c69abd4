import path from 'node:path';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { INVARIANT_SETS_BY_PROTOCOL } from '../../../src-main/checks/model/protocol-rules.ts';
import { PROTOCOL_SPECIFIC_RULES } from '../../../src-main/checks/model/rule-book.ts';
import { PROTOCOL_LOADERS } from '../../../src-main/consensus/load-protocol.ts';
import { PROTOCOLS } from '../../../src-main/consensus/protocols.ts';
import { STORAGE_TABLES_BY_PROTOCOL } from '../../../src-main/consensus/storage-tables.ts';
import { DISK_SUMMARY_TRACKER_FACTORIES } from '../../../src-main/node/disk/disk-summary-tracker.ts';
import { CRASH_POINT_MATCHERS } from '../../../src-main/node/faults/crash-points.ts';
import { DISK_RECONSTRUCTORS } from '../../../src-main/node/restore/disks.ts';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import { SCHEDULE_BIASES } from '../../../src-main/simulation/schedule/bias.ts';
import { RANDOM_PROTOCOL_OPTION_GENERATORS } from '../../../src-main/simulation/schedule/generate-options.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { PROTOCOL_INFO } from '../../../src-main/trace/model/protocols/protocols.ts';
import { plainSchedule, writer } from '../simulation/plain-schedule.ts';
import { createFixedLeader } from './fixed-leader.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const ID = 'fixed-leader';

/**
 * Every registry in which a new protocol must be listed, with the registry's source file and the value to add
 * for the fixed-leader protocol.
 */
const RECORDS: readonly (readonly [file: string, record: object, entry: unknown])[] = [
  [
    'consensus/protocols.ts',
    PROTOCOLS,
    { create: createFixedLeader, options: PROTOCOLS.raft.options, bugs: [] },
  ],
  ['consensus/load-protocol.ts', PROTOCOL_LOADERS, PROTOCOL_LOADERS.raft],
  ['consensus/storage-tables.ts', STORAGE_TABLES_BY_PROTOCOL, STORAGE_TABLES_BY_PROTOCOL.raft],
  ['trace/model/protocols/protocols.ts', PROTOCOL_INFO, { name: 'Fixed leader', messages: {}, groups: [] }],
  ['checks/model/protocol-rules.ts', INVARIANT_SETS_BY_PROTOCOL, { safety: () => [], evidence: [] }],
  ['checks/model/rule-book.ts', PROTOCOL_SPECIFIC_RULES, []],
  ['node/disk/disk-summary-tracker.ts', DISK_SUMMARY_TRACKER_FACTORIES, DISK_SUMMARY_TRACKER_FACTORIES.raft],
  ['node/faults/crash-points.ts', CRASH_POINT_MATCHERS, {}],
  ['node/restore/disks.ts', DISK_RECONSTRUCTORS, DISK_RECONSTRUCTORS.raft],
  [
    'simulation/schedule/generate-options.ts',
    RANDOM_PROTOCOL_OPTION_GENERATORS,
    RANDOM_PROTOCOL_OPTION_GENERATORS.raft,
  ],
  ['simulation/schedule/bias.ts', SCHEDULE_BIASES, {}],
];

/** Registries that are private to their file. The simulation runs without an entry in them. */
const PRIVATE_RECORDS = ['trace/model/coverage/abilities.ts'];

const MISSED = new RegExp(`Property '"?${ID}"?' is missing`);

/**
 * The path of a file that exists only in memory. If it existed on disk, the real sources would no longer
 * compile.
 */
const DECLARED = path.join(import.meta.dirname, 'declared-fixed-leader.ts');
const DECLARATION = `
import type { TimerSettings } from '../../../src-main/consensus/protocol-definition.ts';
declare module '../../../src-main/consensus/protocols.ts' {
  interface ProtocolTypeMap {
    readonly '${ID}': { readonly options: TimerSettings; readonly bug: never };
  }
}`;

function hostWithDeclaration(options: ts.CompilerOptions): ts.CompilerHost {
  const host = ts.createCompilerHost(options);
  const { getSourceFile } = host;
  host.getSourceFile = (file, language, ...more) =>
    file === DECLARED
      ? ts.createSourceFile(file, DECLARATION, language)
      : getSourceFile(file, language, ...more);
  return host;
}

describe('a new protocol', () => {
  beforeAll(() => {
    for (const [, record, entry] of RECORDS) Object.assign(record, { [ID]: entry });
  });
  afterAll(() => {
    for (const [, record] of RECORDS) Reflect.deleteProperty(record, ID);
  });

  it('causes a compile error in every registry that lacks it, and nowhere else', () => {
    const files = ts.sys
      .readDirectory(path.join(root, 'src-main'), ['.ts'])
      .filter((file) => ts.sys.readFile(file)?.includes('ProtocolId') === true);
    const { config } = ts.readConfigFile(path.join(root, 'tsconfig.json'), (file) =>
      ts.sys.readFile(file),
    ) as {
      config: { compilerOptions: object };
    };
    const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
    const program = ts.createProgram([DECLARED, ...files], options, hostWithDeclaration(options));
    const lacking = files.filter((file) =>
      program
        .getSemanticDiagnostics(program.getSourceFile(file))
        .some(({ messageText }) => MISSED.test(ts.flattenDiagnosticMessageText(messageText, '\n'))),
    );
    expect(lacking.map((file) => path.relative(path.join(root, 'src-main'), file)).sort()).toEqual(
      [...RECORDS.map(([file]) => file), ...PRIVATE_RECORDS].map((file) => path.normalize(file)).sort(),
    );
  });

  it('runs in the simulation once it is registered', () => {
    const events: TraceEvent[] = [];
    const plain = plainSchedule({ clients: [writer('c1', 20)] });
    const schedule = { ...plain, protocol: ID } as unknown as Schedule;
    const listener = toJournalListener((event) => events.push(event));
    const simulation = new Simulation(schedule, listener, (_node, error) => {
      throw error instanceof Error ? error : new Error(String(error));
    });
    simulation.start();
    while (simulation.timeline.next(schedule.untilNs));
    const completed = events.filter(({ kind }) => kind === 'complete');
    expect(completed).toHaveLength(20);
    expect(completed.every((event) => event.kind === 'complete' && event.outcome === 'ok')).toBe(true);
    const ends = [...simulation.nodes.values()].map(({ status }) => [status?.appliedIndex, status?.lastHash]);
    expect(ends).toEqual([ends[0], ends[0], ends[0]]);
    expect(ends[0]?.[0]).toBe(20);
  });
});
