/** Reads and writes the few protocol buffer messages of etcd that the lab needs. */

const VARINT = 0;
const BYTES = 2;
const FIXED_LENGTHS: Readonly<Record<number, number>> = { 1: 8, 5: 4 };
const EMPTY = Buffer.alloc(0);

/** The fields of one message, by field number. An absent field is zero or empty. */
export class ProtobufMessage {
  readonly #numbers: number[] = [];
  readonly #bytes: Buffer[][] = [];
  readonly #buffer: Buffer;
  /** Where each number starts in the buffer. */
  readonly #starts: number[] = [];

  /** @throws RangeError if the bytes are not a protocol buffer. */
  constructor(buffer: Buffer = EMPTY) {
    this.#buffer = buffer;
    let at = 0;
    // Values above 2^53, such as member ids, lose precision.
    const readVarint = (): number => {
      for (let value = 0, weight = 1; ; weight *= 128) {
        const byte = buffer.readUInt8(at++);
        value += (byte & 127) * weight;
        if (byte < 128) return value;
      }
    };
    while (at < buffer.length) {
      const tag = readVarint();
      const [field, type] = [tag >>> 3, tag & 7];
      if (type === VARINT) {
        this.#starts[field] = at;
        this.#numbers[field] = readVarint();
      } else {
        const length = type === BYTES ? readVarint() : (FIXED_LENGTHS[type] ?? Infinity);
        if (at + length > buffer.length) throw new RangeError(`field ${field} does not fit into its message`);
        (this.#bytes[field] ??= []).push(buffer.subarray(at, (at += length)));
      }
    }
  }

  number(field: number): number {
    return this.#numbers[field] ?? 0;
  }

  /** Like {@link number}, without the loss of precision. */
  bigint(field: number): bigint {
    let value = 0n;
    for (const [at, byte] of this.#buffer.subarray(this.#starts[field] ?? Infinity).entries()) {
      value |= BigInt(byte & 127) << BigInt(7 * at);
      if (byte < 128) break;
    }
    return value;
  }

  bytes(field: number): Buffer {
    return this.#bytes[field]?.[0] ?? EMPTY;
  }

  has(field: number): boolean {
    return this.#bytes[field] !== undefined;
  }

  repeated(field: number): readonly Buffer[] {
    return this.#bytes[field] ?? [];
  }

  text(field: number): string {
    return this.#bytes[field]?.[0]?.toString() ?? '';
  }

  message(field: number, position = 0): ProtobufMessage {
    return new ProtobufMessage(this.#bytes[field]?.[position]);
  }
}

export type ProtobufField = readonly [field: number, value: number | bigint | string | Buffer];

/** The space that a field needs besides its bytes: a tag and a 64-bit number. */
const FIELD_BYTES_MAX = 12;

export function encodeProtobuf(...fields: readonly ProtobufField[]): Buffer {
  let size = 0;
  for (const [, value] of fields)
    size +=
      FIELD_BYTES_MAX +
      (typeof value === 'number' || typeof value === 'bigint' ? 0 : Buffer.byteLength(value));
  const buffer = Buffer.allocUnsafe(size);
  let at = 0;
  const writeVarint = (value: number): void => {
    let rest = value;
    for (; rest > 127; rest = Math.floor(rest / 128)) buffer[at++] = (rest % 128) | 128;
    buffer[at++] = rest;
  };
  for (const [field, value] of fields) {
    writeVarint(field * 8 + (typeof value === 'number' || typeof value === 'bigint' ? VARINT : BYTES));
    if (typeof value === 'number') writeVarint(value);
    else if (typeof value === 'bigint') {
      // The two lowest groups of seven bits are written first, so that the rest fits into a double.
      const low = Number(value & 0x3fffn);
      buffer[at++] = low | 128;
      buffer[at++] = (low >> 7) | 128;
      writeVarint(Number(value >> 14n));
    } else {
      writeVarint(Buffer.byteLength(value));
      at += typeof value === 'string' ? buffer.write(value, at) : value.copy(buffer, at);
    }
  }
  return buffer.subarray(0, at);
}
