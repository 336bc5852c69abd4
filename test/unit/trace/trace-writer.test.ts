import { expect, it } from 'vitest';
import { writeBookmark } from '../../../src-main/trace-tasks/trace-writer.ts';

it('does not call a killed writer slow', async () => {
  const killer = { watch: (pid) => process.kill(pid, 'SIGKILL'), forget: () => undefined };
  await expect(writeBookmark('run.qlab', 'run', { kind: 'remove', id: 'a' }, killer)).rejects.toThrow(
    /^The note was not written to run\.qlab, because the process that writes the trace ended unexpectedly \(.+\)\. Try again\.$/,
  );
});
