/** What the promises are called, and what is said when one breaks. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import type { Row } from "../rows.ts";
import { CORRUPTION, TOMBSTONES, type Keyed } from "./notes.ts";

export const invariantInfo = {
  staysDeleted: {
    id: "stays-deleted",
    title: "Deleted rows stay deleted",
    eli5: "A deleted row does not come back, if all replicas learn of the delete within 10 s.",
    source: TOMBSTONES,
  },
  damageContained: {
    id: "damage-contained",
    title: "Damage is contained",
    eli5: "A damaged row is never returned to a client, and never replaces a good copy of itself.",
    source: CORRUPTION,
  },
};

export const results = {
  resurrected: (replica: NodeId, { key, value }: Keyed, deleted: Micros) => ({
    eli5: `${replica} had crossed ${key} out, but now has the old entry ${value} again.`,
    expert: `${key} was deleted at ${formatSeconds(deleted)}, but ${replica} has no tombstone any more and stores the older value ${value}.`,
  }),
  tooLate: "But the old value outlived the grace period of 10 s. Nothing was promised.",
  served: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} says that ${key} lives in ${value}. Nobody ever wrote that.`,
    expert: `${replica} returns the damaged value ${key} = ${value}.`,
  }),
  spread: (replica: NodeId, key: string, { value }: Row) => ({
    eli5: `${replica} has copied the smudged ${value} over its good entry.`,
    expert: `${replica} replaces its intact copy of ${key} with the damaged value ${value}.`,
  }),
};
