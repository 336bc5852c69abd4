/** The largest number of clients in a workload. Replay pages need it, so it is apart from the schema, which loads zod. */
export const CLIENTS_MAX = 256;
