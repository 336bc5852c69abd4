import { afterAll, expect, it } from 'vitest';
import { checkHistoryLinearizability } from '../../../../src-main/checks/histories/check-history.ts';
import { readHistory } from '../../../../src-main/checks/histories/read-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../../../src-main/checks/judge/judge.ts';
import { checkTrace } from '../../../../src-main/checks/trace/check-trace.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** The values are written so that they are both EDN and JSON, apart from `nil`. */
interface Call {
  readonly f: string;
  readonly asked: string;
  readonly gave?: string;
  readonly type?: string;
  readonly error?: string | undefined;
}

const WRITERS: Record<string, (type: string, f: string, value: string, error?: string) => string> = {
  edn: (type, f, value, error) =>
    `{:process 0, :type :${type}, :f :${f}, :value ${value}${error ? `, :error ${error}` : ''}}`,
  log: (type, f, value, error = '') => `INFO  jepsen.util - 0\t:${type}\t:${f}\t${value}\t${error}`,
  json: (type, f, value, error = 'null') =>
    `{"process": 0, "type": "${type}", "f": "${f}", "value": ${value.replace('nil', 'null')}, "error": ${error}}`,
};

async function checkFile(file: string): Promise<string> {
  const judging = { limits: DEFAULT_SEARCH_LIMITS, moment: String };
  return (await checkHistoryLinearizability(readHistory(file), {}, judging)).verdict;
}

/** Returns the verdicts of a file, of its trace, and of both exports of that trace. */
async function checkEveryRoute(ending: string, text: string): Promise<string[]> {
  const file = folder.write(ending, text);
  const { out } = await folder.imported(file);
  return [
    await checkFile(file),
    (await checkTrace(out)).linearizability.verdict,
    await checkFile(folder.exportedFile(out, 'jepsen')),
  ];
}

const write = (asked: string): Call => ({ f: 'write', asked });
const read = (gave: string, asked = 'nil'): Call => ({ f: 'read', asked, gave });
const failCas = (asked: string, error?: string): Call => ({ f: 'cas', asked, type: 'fail', error });
const append = (asked: string): Call => ({ f: 'append', asked });
const [BIG, NEXT] = ['9007199254740992', '9007199254740993'];

it.each<[string, boolean, ...Call[]]>([
  ['a cas that failed without an error', true, write('1'), failCas('[1, 2]'), read('1')],
  ['a cas that was refused', true, write('1'), failCas('[1, 2]', '"not the leader"')],
  ['a failed cas that took effect', false, write('1'), failCas('[1, 2]'), read('2')],
  ['a false mismatch', false, write('1'), failCas('[1, 2]', '["precondition-failed", "expected 1"]')],
  ['a true mismatch', true, write('3'), failCas('[1, 2]', '"compare failed"')],
  ['a large integer', true, write(NEXT), read(NEXT)],
  ['neighbouring large integers', false, write(`{"id" ${NEXT}}`), read(`{"id" ${BIG}}`)],
  ['neighbouring large keys', true, write(`[${NEXT}, 1]`), read(`[${BIG}, nil]`, `[${BIG}, nil]`)],
  ['a number and a string as keys', true, write('[1, 5]'), read('["1", nil]', '["1", nil]')],
  ['an integer read back as a double', false, write('1'), read('1.0')],
  ['two spellings of a double', true, write('1e22'), read('10.0E21')],
  ['appended digits', true, append('["k", "1"]'), append('["k", "2"]'), read('["k", "12"]', '["k", nil]')],
])('%s gets one verdict in every format', async (_what, isLinearizable, ...calls) => {
  for (const [ending, writeOp] of Object.entries(WRITERS)) {
    const text = calls
      .flatMap(({ f, asked, gave = asked, type = 'ok', error }) => [
        writeOp('invoke', f, asked),
        writeOp(type, f, gave, error),
      ])
      .join('\n');
    const verdicts = await checkEveryRoute(
      ending,
      ending === 'json' ? text.replaceAll('"id"', '"id":') : text,
    );
    expect(verdicts, ending).toEqual(Array(3).fill(isLinearizable ? 'linearizable' : 'not-linearizable'));
  }
});

it.each([
  ['a string on several lines', '"a\n \n\n b"', String.raw`"a\n \n\n b"`, '"a\nb"'],
  ['a symbol', 'idle', 'idle', '"idle"'],
  ['a tagged element', '#db/ref 7', '#db/ref 7N', '7'],
  ['a control character', String.raw`"\u001b[1m\u0000"`, String.raw`"\u001B[1m\u0000"`, String.raw`"\u0000"`],
])('%s in a field with a key keeps its verdict when exported', async (_what, written, same, other) => {
  for (const [gave, verdict] of [
    [same, 'linearizable'],
    [other, 'not-linearizable'],
  ]) {
    const text = [
      `:invoke, :f :put, :key "x", :value ${written}`,
      `:ok, :f :put, :key "x", :value ${written}`,
      ':invoke, :f :put, :key "y", :value 0',
      ':ok, :f :put, :key "y", :value 0',
      ':invoke, :f :get, :key "x", :value nil',
      `:ok, :f :get, :key "x", :value ${gave}`,
    ].map((fields) => `{:process 0, :type ${fields}}`);
    expect(await checkEveryRoute('edn', text.join('\n'))).toEqual(Array(3).fill(verdict));
  }
});
