/** fast-check with the seed of the tests. By default, it would draw a new seed for every property. Await `fc.assert`. */
import * as fc from 'fast-check';
import { TEST_SEED } from './seed.ts';

fc.configureGlobal({ seed: TEST_SEED });

export default fc;
