import { expect, it } from 'vitest';
import { toReadableLogLine } from '../../../../src-renderer/wording/log-line.ts';

it('shows the message of a JSON line first, and keeps IDs exact', () => {
  const line = 'etcd[7]: {"level":"warn","ts":"10:00:01","id":18446744073709551615,"msg":"took \\"2\\" s"}';
  expect(toReadableLogLine(line)).toEqual({
    message: 'etcd[7]: 10:00:01 warn took "2" s',
    fields: 'id=18446744073709551615',
  });
});

it('keeps the digits of a nested number', () => {
  expect(toReadableLogLine('{"msg":"m","to":{"id":18446744073709551615,"s":1.50}}').fields).toBe(
    'to={"id":18446744073709551615,"s":1.50}',
  );
});

it.each(['plain {text}', '{"msg":"cut o', '{"other":1}', ''])('leaves %j as it is', (line) => {
  expect(toReadableLogLine(line)).toEqual({ message: line, fields: '' });
});
