/** Collects the facts for the puzzle about a hot key: where the recipes go as the ring gets more virtual nodes. */
import { clockwiseFrom, fingerprint, fixedPicture, virtualNodes } from "#sdk";
import { keysUpTo } from "./placement.ts";
import { emblemOf, FOODS } from "./values.ts";

const MEMBERS = ["s1", "s2", "s3", "s4"];

export interface Rush {
  /** The rings that the learner can choose from, with more and more virtual nodes. */
  readonly rings: readonly {
    readonly virtual: number;
    /** Each recipe's picture, and the indexes of the different servers clockwise from it. */
    readonly recipes: readonly { readonly emblem: string; readonly servers: readonly number[] }[];
  }[];
}

export const RUSH: Rush = {
  rings: [1, 20, 50, 100].map((virtual) => {
    const ring = virtualNodes(MEMBERS, virtual, fingerprint);
    return {
      virtual,
      recipes: keysUpTo(FOODS.length).map((key) => ({
        emblem: emblemOf(key),
        servers: [...clockwiseFrom(ring, fingerprint(key) >>> 0)].map((id) => MEMBERS.indexOf(id)),
      })),
    };
  }),
};

export const rush = fixedPicture(
  "rush",
  { name: "consistent-hashing/rush", title: "Who gets tonight’s orders?" },
  RUSH,
);
