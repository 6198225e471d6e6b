// @ts-check
// The parts of MessagePack and Protocol Buffers that Terraform's plugin protocol needs here.

/** @typedef {null | boolean | number | string | Value[] | { [name: string]: Value }} Value */

/**
 * @param {number} tag
 * @param {number} size
 */
const header = (tag, size) => Buffer.from([tag, size >>> 24, size >>> 16, size >>> 8, size]);

/**
 * Encodes MessagePack. Numbers must be 32-bit integers.
 *
 * @param {Value} value
 * @returns {Buffer}
 */
export function pack(value) {
  if (value === null) return Buffer.from([0xc0]);
  if (typeof value === "boolean") return Buffer.from([value ? 0xc3 : 0xc2]);
  if (typeof value === "number") return header(0xd2, value);
  if (typeof value === "string")
    return Buffer.concat([header(0xdb, Buffer.byteLength(value)), Buffer.from(value)]);
  if (Array.isArray(value)) return Buffer.concat([header(0xdd, value.length), ...value.map(pack)]);
  const entries = Object.entries(value);
  return Buffer.concat([header(0xdf, entries.length), ...entries.flat().map(pack)]);
}

const LENGTH_DELIMITED = 2;

/**
 * Encodes a length-delimited protobuf field.
 *
 * @param {number} number
 * @param {Buffer} bytes
 */
export function encodeField(number, bytes) {
  const prefix = [(number << 3) | LENGTH_DELIMITED];
  let size = bytes.length;
  for (; size > 127; size >>>= 7) prefix.push((size & 127) | 128);
  return Buffer.concat([Buffer.from([...prefix, size]), bytes]);
}

/**
 * Every value of one field in a protobuf message. A varint is returned as its bytes.
 *
 * @param {Buffer} message
 * @param {number} number
 */
export function decodeField(message, number) {
  let offset = 0;
  const varint = () => {
    let value = 0;
    for (let scale = 1, byte = 128; byte > 127; scale *= 128) {
      byte = message.readUInt8(offset++);
      value += (byte & 127) * scale;
    }
    return value;
  };
  const values = [];
  while (offset < message.length) {
    const tag = varint();
    let start = offset;
    const size = varint();
    if ((tag & 7) === LENGTH_DELIMITED) [start, offset] = [offset, offset + size];
    if (tag >> 3 === number) values.push(message.subarray(start, offset));
  }
  return values;
}
