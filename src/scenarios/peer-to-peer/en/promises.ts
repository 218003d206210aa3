/** What each promise is called, and what is said when it is broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { plural } from "../../../text/plural.ts";

export const invariantInfo = {
  eachChunkOnce: {
    id: "each-chunk-once",
    title: "The server uploads every chunk once before any twice",
    eli5: "The teacher copies no page again while another has never been copied.",
    source: "Cohen 2003; BEP 16",
  },
  reciprocation: {
    id: "reciprocation",
    title: "Reciprocation: no peer passes over its givers twice in a row",
    eli5: "Children who have given you pages mostly come first.",
    source: "Cohen 2003; BEP 3",
  },
};

export const verdicts = {
  again: (chunk: number, missing: number) => ({
    eli5: `The teacher copies page ${chunk} again, though no child has ${plural(missing, "one of the others", "{n} of the others")} yet.`,
    expert: `The server uploads chunk ${chunk} again, while ${plural(missing, "one chunk has", "{n} chunks have")} never left it.`,
  }),
  passedOver: (node: NodeId, giver: NodeId, other: NodeId) => ({
    eli5: `${giver} has given pages to ${node} and wants one. But ${node} again picks somebody who has given nothing lately: ${other}.`,
    expert: `For the second time in a row ${node} unchokes a neighbour that has given it nothing lately, now ${other}, while ${giver} has and is interested.`,
  }),
};
