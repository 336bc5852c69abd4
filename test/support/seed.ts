/** The seed of the tests. It is fixed in the suites, and `npm run campaign` draws a new one and prints it. */
const given = process.env['QUORUM_LAB_SEED'] || '1';
if (!/^[1-9]\d{0,8}$/.test(given))
  throw new Error(`QUORUM_LAB_SEED is "${given}". Use an integer from 1 to 999999999.`);

export const TEST_SEED: number = Number(given);
