/** Builds ZIP and tar archives in memory, including entries that no archiver would write. */
import { crc32, deflateRawSync } from 'node:zlib';
import { Header } from 'tar';

export type ArchiveEntries = Record<string, string | Buffer>;

/** @param declaredSize Replaces the true uncompressed size of every entry. */
export function buildZip(entries: ArchiveEntries, declaredSize?: number): Buffer {
  const parts: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const [path, content] of Object.entries(entries)) {
    const [name, plain] = [Buffer.from(path), Buffer.from(content)];
    const packed = deflateRawSync(plain);
    // Version, flags (UTF-8), method (deflate), time, date (2026-05-02), checksum, sizes and name lengths.
    const common = Buffer.concat([
      ...[20, 0x800, 8, 0, 0x5ca2].map(uint16),
      ...[crc32(plain), packed.length, declaredSize ?? plain.length].map(uint32),
      ...[name.length, 0].map(uint16),
    ]);
    parts.push(uint32(0x04034b50), common, name, packed);
    directory.push(uint32(0x02014b50), uint16(20), common, Buffer.alloc(10), uint32(offset), name);
    offset += 4 + common.length + name.length + packed.length;
  }
  const count = Object.keys(entries).length;
  const listing = Buffer.concat(directory);
  const end = [
    uint32(0x06054b50),
    ...[0, 0, count, count].map(uint16),
    uint32(listing.length),
    uint32(offset),
  ];
  return Buffer.concat([...parts, listing, ...end, uint16(0)]);
}

/** @param links Symbolic links, from their path to their target. They precede the files. */
export function buildTar(entries: ArchiveEntries, links: Record<string, string> = {}, type = 'File'): Buffer {
  const header = (fields: ConstructorParameters<typeof Header>[0] & object): Buffer => {
    const block = Buffer.alloc(512);
    new Header({ mode: 0o644, mtime: new Date(Date.UTC(2026, 4, 2)), ...fields }).encode(block);
    return block;
  };
  return Buffer.concat([
    ...Object.entries(links).map(([path, linkpath]) =>
      header({ path, linkpath, type: 'SymbolicLink', size: 0 }),
    ),
    ...Object.entries(entries).flatMap(([path, content]) => {
      const bytes = Buffer.from(content);
      return [header({ path, type, size: bytes.length }), bytes, Buffer.alloc(-bytes.length & 511)];
    }),
    Buffer.alloc(1024),
  ]);
}

function uint16(value: number): Buffer {
  return Buffer.from([value & 0xff, value >> 8]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}
