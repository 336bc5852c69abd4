/**
 * Parses and validates one record from etcd's robustness tests: a request, its response, and the call and
 * return times.
 */
import { z } from 'zod';
import { EdnNumeral } from './edn.ts';
import { parseJsonLine, createLineError } from '../files/json-line.ts';
import type { NumberedLine } from '../files/lines.ts';

export type KeyRange = z.infer<typeof rangeSchema>;
export type TxnStep = z.infer<typeof stepSchema>;
export type RangeResponse = z.infer<typeof answerSchema>;

/**
 * A condition of an etcd transaction: the key must have this modification revision or this version. If both
 * are 0, the key must not exist.
 */
export interface EtcdCondition {
  readonly key: string;
  readonly revision: number;
  readonly version: number;
}

export interface EtcdRecord {
  readonly client: number;
  readonly callNs: number;
  readonly returnNs: number;
  readonly request: {
    readonly type: string;
    readonly range: KeyRange | undefined;
    readonly txn:
      | {
          readonly conditions: readonly EtcdCondition[];
          readonly onSuccess: readonly TxnStep[];
          readonly onFailure: readonly TxnStep[];
        }
      | undefined;
    /** The id of the lease that the request revokes. */
    readonly revokes: string | undefined;
  };
  readonly answer: {
    /**
     * The error message, if any. An error means that the request's outcome is unknown, unless `isRefused` is
     * set.
     */
    readonly error: string;
    /** True if the server rejected the request. */
    readonly isRefused: boolean;
    /** True if the request was executed but its response is unknown. */
    readonly isLost: boolean;
    readonly revision: number;
    readonly range: RangeResponse | undefined;
    readonly txn: { readonly failed: boolean; readonly results: readonly RangeResponse[] } | undefined;
  };
}

const whole = z.number().default(0);
/** A lease id has 64 bits, so it is kept as text. `0` means no lease. */
const leaseId = z
  .union([z.number().transform(String), z.instanceof(EdnNumeral).transform((id) => id.text)])
  .default('0');
const text = z.string().default('');
const list = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
const maybe = <Item extends z.ZodType>(item: Item) => item.nullish().transform((value) => value ?? undefined);

const valueSchema = z
  .object({ Value: text, Hash: whole })
  .nullish()
  .transform((value) => asValue(value?.Value ?? '', value?.Hash ?? 0));
/** `end` is exclusive, and empty for a single key. `revision` is the revision to read at, or 0 for the current one. */
const rangeSchema = z
  .object({ Start: z.string(), End: text, Revision: whole })
  .transform(({ Start: start, End: end, Revision: revision }) => ({ start, end, revision }));
const stepSchema = z
  .object({
    Type: z.enum(['range-operation', 'put-operation', 'delete-operation']),
    Range: maybe(rangeSchema),
    Put: maybe(z.object({ Key: z.string(), Value: valueSchema, LeaseID: leaseId })),
    Delete: maybe(z.object({ Key: z.string() })),
  })
  .transform(({ Type, Range, Put, Delete }) => ({
    range: Type === 'range-operation' ? Range : undefined,
    put:
      Type === 'put-operation' && Put !== undefined
        ? { key: Put.Key, value: Put.Value, lease: Put.LeaseID }
        : undefined,
    deletes: Type === 'delete-operation' ? Delete?.Key : undefined,
  }));
/** `count` is the total number of matching keys. `found` may have fewer if the request had a limit. */
const answerSchema = z
  .object({ KVs: list(z.object({ Key: z.string(), Value: valueSchema })), Count: whole })
  .transform(({ KVs, Count: count }) => ({
    found: KVs.map(({ Key: key, Value: value }) => ({ key, value })),
    count,
  }));

const recordSchema = z.object({
  Input: z.object({
    Type: z.string().max(64),
    Range: maybe(rangeSchema),
    Txn: maybe(
      z.object({
        Conditions: list(z.object({ Key: z.string(), ExpectedRevision: whole, ExpectedVersion: whole })),
        OperationsOnSuccess: list(stepSchema),
        OperationsOnFailure: list(stepSchema),
      }),
    ),
    LeaseRevoke: maybe(z.object({ LeaseID: leaseId })),
  }),
  Call: z.number().int().min(0).max(Number.MAX_SAFE_INTEGER),
  Output: z.object({
    Range: maybe(answerSchema),
    Txn: maybe(z.object({ Failure: z.boolean().default(false), Results: list(answerSchema) })),
    Revision: whole,
    Error: text,
    ClientError: text,
    Persisted: z.boolean().default(false),
    PartialResponse: z.boolean().default(false),
  }),
  Return: z.number().int().min(0).max(Number.MAX_SAFE_INTEGER),
});
const clientSchema = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);

/**
 * Parses and validates one record.
 *
 * @throws ExchangeError that names the line and field of any invalid input.
 */
export function readEtcdRecord(file: string, line: NumberedLine, remedy: string): EtcdRecord {
  const fields = parseJsonLine(file, line, remedy, { keepsNumbers: true });
  const read = recordSchema.safeParse(fields);
  const client = clientSchema.safeParse(fields['ClientId'] ?? fields['ClientID']);
  const issue = read.success ? client.error?.issues[0] : read.error.issues[0];
  if (!read.success || !client.success)
    throw createLineError(
      file,
      line.number,
      `${issue?.path.join('.') || 'ClientId'} does not match the format of etcd’s robustness tests: ${issue?.message ?? 'unexpected format'}`,
      remedy,
    );
  const { Input, Output, Call: callNs, Return: returnNs } = read.data;
  if (returnNs < callNs)
    throw createLineError(
      file,
      line.number,
      `the operation returns at ${returnNs} ns, before it was called at ${callNs} ns`,
      remedy,
    );
  const { Type: type, Range: range, Txn, LeaseRevoke } = Input;
  return {
    client: client.data,
    callNs,
    returnNs,
    request: {
      type,
      range,
      txn: Txn && {
        conditions: Txn.Conditions.map(
          ({ Key: key, ExpectedRevision: revision, ExpectedVersion: version }) => ({
            key,
            revision,
            version,
          }),
        ),
        onSuccess: Txn.OperationsOnSuccess,
        onFailure: Txn.OperationsOnFailure,
      },
      revokes: LeaseRevoke?.LeaseID,
    },
    answer: {
      error: Output.Error || Output.ClientError,
      isRefused: Output.ClientError !== '',
      isLost: Output.Persisted || Output.PartialResponse,
      revision: Output.Revision,
      range: Output.Range,
      txn: Output.Txn && { failed: Output.Txn.Failure, results: Output.Txn.Results },
    },
  };
}

/** Returns the key-value pairs in the response, except for reads at an old revision. */
export function getReturnedKeyValues({ request, answer }: EtcdRecord): RangeResponse['found'] {
  const ranges =
    (request.range?.revision ?? 0) > 0 ? [] : [answer.range ?? [], answer.txn?.results ?? []].flat();
  return ranges.flatMap(({ found }) => found);
}

/**
 * Normalises a value so that requests and responses can be compared. In responses, a long value is replaced
 * by its hash, whereas some requests contain the value itself.
 */
function asValue(value: string, hash: number): string {
  const bytes = new TextEncoder().encode(value);
  if (hash === 0 && bytes.length < HASHED_BYTES_MIN) return value;
  return `#${(hash === 0 ? fnv1a(bytes) : hash).toString(16)}`;
}

const HASHED_BYTES_MIN = 20;

/** Computes the 32-bit FNV-1a hash. */
function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
