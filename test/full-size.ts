/** The suites run a sample of seeds, hosts and engines. `npm run campaign:full` runs all of them. */
export const isFullSize = process.env['QUORUM_LAB_FULL_SIZE'] === '1';

/** Returns `sample` in the suites and `full` in the campaign. */
export const sized = <T>(sample: T, full: T): T => (isFullSize ? full : sample);
