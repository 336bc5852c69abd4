/**
 * A MessagePack reader for hashicorp/raft, which sends binary data as strings. Libraries decode strings as
 * UTF-8, which would corrupt that data, so this reader returns all strings as bytes.
 */

/** Floats and extensions are returned as their bytes, because Raft's messages have none that matter. */
type PackedValue = null | boolean | number | Buffer | PackedValue[] | PackedMap;

/** Thrown if the input ends inside a value. */
export class TruncatedInputError extends RangeError {
  /** The minimum input length with which reading can get further. */
  readonly needed: number;

  constructor(needed: number) {
    super('the input ends inside a value');
    this.needed = needed;
  }
}

/** A decoded map. As in Go, a field that is missing or of another type has the zero value. */
export class PackedMap extends Map<string, PackedValue> {
  number(name: string): number {
    const value = this.get(name);
    return typeof value === 'number' ? value : 0;
  }

  flag(name: string): boolean {
    return this.get(name) === true;
  }

  bytes(name: string): Buffer {
    const value = this.get(name);
    return Buffer.isBuffer(value) ? value : Buffer.alloc(0);
  }

  text(name: string): string {
    return this.bytes(name).toString();
  }

  map(name: string): PackedMap {
    const value = this.get(name);
    return value instanceof PackedMap ? value : new PackedMap();
  }

  maps(name: string): PackedMap[] {
    const value = this.get(name);
    return Array.isArray(value) ? value.filter((one) => one instanceof PackedMap) : [];
  }
}

/** Reads consecutive values from a buffer. Its methods throw `RangeError` for invalid or truncated input. */
export class MessagePackReader {
  position = 0;
  readonly #input: Buffer;

  constructor(input: Buffer) {
    this.#input = input;
  }

  /** Reads a big-endian unsigned integer that has no type byte. */
  readUnsigned(length: number): number {
    const start = this.skip(length);
    return length === 8 ? Number(this.#input.readBigUInt64BE(start)) : this.#input.readUIntBE(start, length);
  }

  /** Skips `length` bytes, and returns the position of the first. */
  skip(length: number): number {
    const start = this.position;
    if (start + length > this.#input.length) throw new TruncatedInputError(start + length);
    this.position += length;
    return start;
  }

  /** Reads a map. Nil counts as an empty map. */
  readMap(): PackedMap {
    const value = this.read() ?? new PackedMap();
    if (value instanceof PackedMap) return value;
    throw new RangeError('expected a map');
  }

  read(): PackedValue {
    const type = this.readUnsigned(1);
    if (type <= 0x7f) return type;
    if (type <= 0x8f) return this.#readFields(type - 0x80);
    if (type <= 0x9f) return this.#readItems(type - 0x90);
    if (type <= 0xbf) return this.#readBytes(type - 0xa0);
    if (type === 0xc0) return null;
    if (type === 0xc1) throw new RangeError('0xc1 is not a MessagePack type');
    if (type <= 0xc3) return type === 0xc3;
    // Each remaining family has consecutive type bytes, whose widths double.
    const width = (first: number, smallest = 1): number => smallest * 2 ** (type - first);
    if (type <= 0xc6) return this.#readBytes(this.readUnsigned(width(0xc4))); // bin
    if (type <= 0xc9) return this.#readBytes(this.readUnsigned(width(0xc7)) + 1); // ext
    if (type <= 0xcb) return this.#readBytes(width(0xca, 4)); // float
    if (type <= 0xcf) return this.readUnsigned(width(0xcc));
    if (type <= 0xd3) return this.#readSigned(width(0xd0));
    if (type <= 0xd8) return this.#readBytes(width(0xd4) + 1); // fixext
    if (type <= 0xdb) return this.#readBytes(this.readUnsigned(width(0xd9))); // str
    if (type <= 0xdd) return this.#readItems(this.readUnsigned(width(0xdc, 2)));
    if (type <= 0xdf) return this.#readFields(this.readUnsigned(width(0xde, 2)));
    return type - 0x100;
  }

  #readSigned(length: number): number {
    const start = this.skip(length);
    return length === 8 ? Number(this.#input.readBigInt64BE(start)) : this.#input.readIntBE(start, length);
  }

  #readBytes(length: number): Buffer {
    return this.#input.subarray(this.skip(length), this.position);
  }

  #readItems(count: number): PackedValue[] {
    const items: PackedValue[] = [];
    while (items.length < count) items.push(this.read());
    return items;
  }

  #readFields(count: number): PackedMap {
    const map = new PackedMap();
    for (let at = 0; at < count; at++) {
      const name = this.read();
      map.set(Buffer.isBuffer(name) ? name.toString() : JSON.stringify(name), this.read());
    }
    return map;
  }
}
