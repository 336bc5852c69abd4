/** Scenarios with up to nine nodes that die and come back all the time: beside others they wait for processors, and run out of time. */
export const HEAVY = ['membership-crashes'];
