/** What the promises are called, and what is said when one is broken. */
import { disksSurvive } from "../../../kernel/assumptions.ts";
import type { InvariantInfo } from "../../../protocols/judging.ts";
import { GROUPS, KAFKA, type InGroup } from "./notes.ts";

const assumes = [disksSurvive];

export const invariantInfo = {
  noneSkipped: {
    id: "none-skipped",
    title: "No event is skipped",
    eli5: "A consumer that takes over a partition leaves out no event that its group has yet to process.",
    source: KAFKA,
    assumes,
  },
  inOrder: {
    id: "partition-order",
    title: "Order within a partition",
    eli5: "A group processes an event only after all earlier events of the same partition.",
    source: KAFKA,
    assumes,
  },
  offsetsGrow: {
    id: "offsets-grow",
    title: "Committed offsets never go back",
    eli5: "Work that a group has committed stays committed.",
    source: GROUPS,
    assumes,
  },
} satisfies Record<string, InvariantInfo>;

export const proofs = {
  skipped: (node: string, { partition, offset }: InGroup, next: number) => ({
    eli5: `${node} starts at page ${offset}. But nobody in its team has read page ${next}.`,
    expert: `${node} starts P${partition} at offset ${offset}, but its group has not processed offset ${next}.`,
  }),
  early: (node: string, { partition, offset }: InGroup, next: number) => ({
    eli5: `${node} has read page ${offset} before anybody in its team has read page ${next}.`,
    expert: `${node} has processed offset ${offset} of P${partition}, but its group has not processed offset ${next}.`,
  }),
  back: (_: string, { partition, offset }: InGroup, last: number) => ({
    eli5: `The bookmark has moved back from page ${last} to page ${offset}.`,
    expert: `The committed offset of P${partition} has gone back from ${last} to ${offset}.`,
  }),
};
