import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { checkHistory } from '../../../../src-main/cli/traces/check-history.ts';
import { UsageError } from '../../../../src-main/cli/output.ts';
import { createProgram } from '../../../../src-main/cli/definitions/create-program.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'check-history-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.restoreAllMocks());

const log = (...ops: string[]): string =>
  ['Started', ...ops.map((op) => `INFO  jepsen.util - ${op}`)].join('\n');
const SOUND = ['0 :invoke :write 3', '0 :ok :write 3', '1 :invoke :read nil', '1 :ok :read 3'];

/** Runs the command in this process. */
async function check(text: string, ...flags: string[]): Promise<{ exit: number | undefined; said: string }> {
  const file = path.join(folder, 'history');
  writeFileSync(file, text);
  return checkPath(file, ...flags);
}

async function checkPath(
  file: string,
  ...flags: string[]
): Promise<{ exit: number | undefined; said: string }> {
  let exit: number | undefined;
  let said = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => {
    said += String(chunk);
    return true;
  });
  const program = createProgram();
  program.commands
    .find((command) => command.name() === 'check-history')
    ?.action(async (named, parsed) => {
      exit = await checkHistory(named, parsed);
    });
  const usual = ['--format', 'jepsen', '--model', 'cas-register'];
  await program.parseAsync(['check-history', file, ...usual, ...flags], { from: 'user' });
  return { exit, said };
}

describe('quorum-lab check-history', () => {
  it('reads a history that is compressed with gzip, also in a folder, and names that file in errors', async () => {
    const file = path.join(folder, 'store', 'jepsen.log.gz');
    mkdirSync(path.dirname(file));
    writeFileSync(file, gzipSync(log(...SOUND)));
    for (const named of [file, path.dirname(file)])
      expect((await checkPath(named)).said).toContain('jepsen.log.gz: linearizable, 2 operations');
    writeFileSync(file, gzipSync(log()));
    await expect(checkPath(file)).rejects.toThrow(`${file} contains no client operations`);
  });

  it('exits with 0 for a linearizable history and counts every call', async () => {
    const unknown = ['2 :invoke :read nil', '2 :fail :read :timed-out', '3 :invoke :cas [1 2]'];
    const { exit, said } = await check(log(...SOUND, ...unknown, '3 :fail :cas [1 2] :refused'), '--json');
    expect(exit).toBe(0);
    expect(JSON.parse(said)).toEqual({
      file: path.join(folder, 'history'),
      verdict: 'linearizable',
      operations: 4,
      keys: 1,
      ms: expect.any(Number) as number,
      reason: null,
      explanation: null,
      violatedKeys: 0,
      explanations: [],
    });
  });

  it('escapes control characters in a value, which could otherwise clear the terminal', async () => {
    const { said } = await check(log('1 :invoke :read nil', String.raw`1 :ok :read "\u001b[2Jé\u009b"`));
    expect(said).toContain(String.raw`read \u001b[2Jé\u009b (process 1)`);
    expect(said).not.toMatch(/(?!\n)\p{Cc}/u);
  });

  it('suggests a correctly quoted initial value and rejects an invalid one', async () => {
    const { said } = await check(log('1 :invoke :read nil', '1 :ok :read "1"'));
    expect(said).toContain(`Specify it with --initial '"1"'.`);
    const counted = log('1 :invoke :add 1', '1 :ok :add 1');
    await expect(check(counted, '--model', 'counter', '--initial', 'x')).rejects.toThrow(
      'The initial value of a counter must be an integer, not x.',
    );
  });

  it('exits with 1 for a non-linearizable history and names the relevant lines', async () => {
    const wrong = log(...SOUND, '1 :invoke :read nil', '1 :ok :read 4');
    const { exit, said } = await check(wrong, '--json');
    expect(exit).toBe(1);
    expect(JSON.parse(said)).toMatchObject({
      verdict: 'not-linearizable',
      operations: 3,
      explanation: { contradiction: [{ id: 'line 6', invoked: 6, completed: 7 }], failsAt: 7 },
    });
    expect((await check(wrong)).said).toContain('called at line 6, returned at line 7');
  });

  it('exits with 1 if the check does not finish in time', async () => {
    const calls = Array.from({ length: 30 }, (_, at) => `${at} :invoke :enqueue ${at}`);
    const returns = calls.map((call) => call.replace('invoke', 'ok'));
    const never = ['30 :invoke :dequeue nil', '30 :ok :dequeue :none-of-these'];
    const flags = ['--model', 'queue', '--seconds', '1', '--json'];
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const { exit, said } = await check(log(...calls, ...returns, ...never), ...flags);
    expect(exit).toBe(1);
    const reason = 'checking the history did not finish within 1 s';
    expect(JSON.parse(said)).toMatchObject({ verdict: 'unknown', reason });
  });

  it('infers the model and reports it', async () => {
    const calls = ['0 :invoke :add 3', '0 :ok :add 3', '1 :invoke :read nil', '1 :ok :read #{3}'];
    const { exit, said } = await check(log(...calls), '--model', 'auto', '--json');
    expect(exit).toBe(0);
    expect(JSON.parse(said)).toMatchObject({ verdict: 'linearizable', model: 'set' });
  });

  it('accepts the initial value of a register', async () => {
    const calls = log('0 :invoke :read nil', '0 :ok :read 0');
    const without = await check(calls);
    expect(without.exit).toBe(1);
    expect(without.said).toContain('Specify it with --initial 0.');
    expect((await check(calls, '--initial', '0')).exit).toBe(0);
    const lock = check(log('0 :invoke :acquire nil'), '--model', 'mutex', '--initial', '0');
    await expect(lock).rejects.toThrow(/The mutex model has a fixed initial state/);
  });

  it('rejects a call that the requested model does not support, with its line', async () => {
    const refusal = check(log(...SOUND, '4 :invoke :push 3'));
    await expect(refusal).rejects.toThrow(
      /history, line 6: the operation calls push, which the cas-register model does not support/,
    );
  });

  it('rejects a malformed operation, with its file and line', async () => {
    const refusal = check(log(...SOUND, '1 :okay :read 3'));
    await expect(refusal).rejects.toThrow(UsageError);
    await expect(refusal).rejects.toThrow(
      /history, line 6: the line starts like an operation but is not a valid one/,
    );
  });
});
