/** `npm run rewrite -- twins`: records the runs in `test/twins/stored` again, on real processes and a real etcd. */
import { withGeneratedRun } from './generate-run.ts';
import { STORED_RUNS, storeRun } from './stored-runs.ts';

for (const id of STORED_RUNS)
  await withGeneratedRun(id, async (run) => {
    const { failure, operations } = run.result!;
    if (failure !== null) throw new Error(`The run ${id.kind}:${id.seed} stopped early: ${failure}`);
    console.log(
      `${await storeRun(run)}: ${run.info.events} events, ${operations.acknowledged} acknowledged operations`,
    );
  });
