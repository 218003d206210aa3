/**
 * The run hash identifies the observable behavior of a run. Links and script files carry it, so a replay can tell whether it
 * still does what was recorded.
 *
 * It covers the time, node, cause, and numeric code of every trace event (`Journal.emit` adds those), the type and receiver of every
 * message, and every client operation with its result. It never reads node memory, disks, message payloads, log data, or any field
 * name, so refactoring a protocol doesn't change it. The hash is not cryptographic.
 */
import type { Operation, Outcome } from "./behavior.ts";
import { fingerprint, mix } from "./random.ts";
import type { World } from "./world.ts";

/**
 * The prefix that identifies the current hash format. Hashes without it use an earlier format that also covered node
 * memory.
 */
export const RUN_HASH_PREFIX = "v2-";

/**
 * A fixed number for each operation outcome. The run hash uses the number, so renaming an outcome doesn't change the
 * hash.
 */
const OUTCOME_CODE: Readonly<Record<Outcome, number>> = { ok: 1, fail: 2, unknown: 3 };

/** Returns the hash of the run so far: {@link RUN_HASH_PREFIX} and 16 hexadecimal digits. Takes constant time. */
export function runHash({ hashA, hashB, time, lastEvent }: World): string {
  const end = fingerprint(`${time} ${lastEvent}`);
  const hex = (value: number) => (mix(value) >>> 0).toString(16).padStart(8, "0");
  return RUN_HASH_PREFIX + hex(hashA ^ end) + hex(hashB + Math.imul(end, 0x9e3779b1));
}

/** Adds a sent message to the run hash. `type` is the fingerprint of the message type, and `receiver` is a node index. */
export function hashMessage(world: World, type: number, receiver: number): void {
  add(world, type, receiver);
}

/** Adds the start of a client operation to the run hash. */
export function hashCall(world: World, { f, key, value }: Operation): void {
  add(world, fingerprint(f) ^ mix(hashValue(key)), hashValue(value));
}

/** Adds the result of a client operation to the run hash. */
export function hashResult(world: World, outcome: Outcome, value: unknown): void {
  add(world, hashValue(value), OUTCOME_CODE[outcome]);
}

function add(world: World, a: number, b: number): void {
  world.hashA = Math.imul(world.hashA ^ a, 0x01000193);
  world.hashB = Math.imul(world.hashB ^ b, 0x85ebca6b);
}

/**
 * Hashes plain data to 32 bits. For an object, it hashes the values in order and ignores the keys and any undefined
 * values.
 */
function hashValue(value: unknown): number {
  switch (typeof value) {
    case "string":
      return fingerprint(value);
    case "number":
      return (value | 0) === value ? mix(value ^ 0x2545f491) : ~fingerprint(String(value));
    case "boolean":
      return value ? 2 : 3;
    case "object": {
      if (value === null) return 1;
      let hash = 4;
      for (const item of Array.isArray(value) ? value : Object.values(value))
        if (item !== undefined) hash = mix(Math.imul(hash, 31) + hashValue(item));
      return hash;
    }
    default:
      return 0;
  }
}
