/** Tests that the check does not pass a trace by skipping a message that it cannot read. */
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';

const folder = new ExchangeFolder();
let good: string;
beforeAll(async () => {
  good = await simulate(folder, { steps: [{ after: '100ms', end: 'run' }] });
});
afterAll(() => folder.remove());

it.each(['{"kind":"send","to":', '{}', '7', '{"kind":"sned","type":"AppendEntries"}'])(
  'refuses a trace whose vote replies have become %s',
  async (body) => {
    const file = path.join(folder.path, 'damaged.qlab');
    copyFileSync(good, file);
    const database = openDatabase(file);
    database
      .prepare(`UPDATE event SET body = ? WHERE kind = 'send' AND body ->> '$.type' = 'RequestVoteReply'`)
      .run(body);
    database.close();
    await expect(checkTrace(file)).rejects.toThrow(/^event \S+ is damaged/);
  },
);
