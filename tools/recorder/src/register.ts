/** A client workload for a single register, `x`. */
import { SECOND } from "./clock.ts";
import type { Lab } from "./lab.ts";

export interface Register {
  write(value: number): Promise<unknown>;
  read(): Promise<number>;
  /** Matches the errors that mean a write definitely had no effect. */
  readonly rejection?: RegExp;
}

/** Alternates writes and reads, pausing 0.5 s after each. c1 writes 101, 102, …, and c2 writes 201, 202, … */
export function writeAndRead(lab: Lab, client: string, register: Register): void {
  lab.every(SECOND / 2, (count) => {
    if (count % 2 === 0) return lab.perform(client, { f: "read", key: "x" }, () => register.read());
    const value = 100 * Number(client.slice(1)) + (count + 1) / 2;
    return lab.perform(
      client,
      { f: "write", key: "x", value },
      () => register.write(value),
      register,
    );
  });
}
