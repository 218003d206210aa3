/** The words of peer-to-peer distribution, in English. */
import type { Term } from "#sdk";

const TOPIC = "Scaling out";

export const terms: readonly Term[] = [
  {
    id: "peer-to-peer",
    term: "peer-to-peer",
    also: ["P2P", "swarm"],
    about: TOPIC,
    eli5: "Every child who gets a page also copies it for others.",
    expert:
      "Each participant is both client and server, so capacity grows with demand. The peers that exchange one file are its swarm.",
    related: ["client-and-server", "rarest-first", "tit-for-tat"],
  },
  {
    id: "rarest-first",
    term: "rarest first",
    about: TOPIC,
    eli5: "Ask for the page that the fewest children have.",
    expert:
      "A peer downloads first the chunks that the fewest of its neighbours have. That keeps peers useful to each other, and the file whole when a source leaves (Cohen 2003).",
    related: ["peer-to-peer"],
  },
  {
    id: "tit-for-tat",
    term: "tit for tat",
    also: ["choking"],
    about: TOPIC,
    eli5: "You give first to those who have given to you.",
    expert:
      "A peer uploads to the neighbours from which it downloads fastest, and refuses (chokes) the others. An optimistic unchoke tries one other neighbour regardless (Cohen 2003).",
    related: ["free-rider"],
  },
  {
    id: "free-rider",
    term: "free rider",
    about: TOPIC,
    eli5: "A child who takes pages and never copies one.",
    expert:
      "A peer that downloads and does not upload. It adds demand to a swarm, but no capacity.",
    related: ["tit-for-tat"],
  },
];
