/** Works out a puzzle about the total order, with the protocol's own comparison. */
import { figureMetric, type Illustration } from "#sdk";
import { compare } from "./clock.ts";
import type { Update } from "./messages.ts";
import { operationOf, valueAfter } from "./operations.ts";

export interface Rig {
  readonly stamps: readonly number[];
  readonly target: number;
  /** The sorted updates for each pair of stamps that Paula and Rosa can have. */
  readonly outcomes: readonly {
    readonly p: number;
    readonly r: number;
    readonly line: readonly (Update & { operation: string; balance: number })[];
  }[];
}

const STAMPS = [1, 2, 3];

function lineFor(p: number, r: number) {
  return Object.entries({ p, q: 2, r })
    .map(([origin, ts]): Update => ({ origin, ts, number: 1 }))
    .toSorted(compare)
    .map((update, i, all) => ({
      ...update,
      operation: operationOf(update),
      balance: valueAfter(all.slice(0, i + 1)),
    }));
}

export const rig = figureMetric("rig", (): Illustration<Rig> => ({
  type: "illustration",
  name: "lamport-clocks/rig",
  title: "Start with $100, and go from left to right",
  facts: {
    stamps: STAMPS,
    target: 270,
    outcomes: STAMPS.flatMap((p) => STAMPS.map((r) => ({ p, r, line: lineFor(p, r) }))),
  },
}));
