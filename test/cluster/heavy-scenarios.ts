/**
 * Scenarios with up to nine nodes that crash and restart constantly. They time out if they share the CPU with
 * other scenarios.
 */
export const HEAVY = ['membership-crashes'];
