/** A client of one register, `x`. */
import { SECOND } from "./clock.ts";
import type { Lab } from "./lab.ts";

export interface Register {
  write(value: number): Promise<unknown>;
  read(): Promise<number>;
  /** Errors after which a write certainly had no effect. */
  readonly refusal?: RegExp;
}

/** Writes and reads in turn, with a pause of 0.5 s. c1 writes 101, 102, …; c2 writes 201, 202, … */
export function writeAndRead(lab: Lab, client: string, register: Register): void {
  lab.every(SECOND / 2, (count) => {
    if (count % 2 === 0) return lab.ask(client, { f: "read", key: "x" }, () => register.read());
    const value = 100 * Number(client.slice(1)) + (count + 1) / 2;
    return lab.ask(client, { f: "write", key: "x", value }, () => register.write(value), register);
  });
}
