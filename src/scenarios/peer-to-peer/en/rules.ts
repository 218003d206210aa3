/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { RAREST_FIRST, TIT_FOR_TAT } from "../state.ts";

export const rules: readonly Rule[] = [
  {
    id: RAREST_FIRST,
    label: "rarest first",
    eli5: "Ask for the page that the fewest children have.",
    expert:
      "A peer asks for the chunk with the fewest copies that it knows of. Off: it asks in the file’s order, so all have the same chunks, and the last ones exist only on the server.",
    source: "Cohen 2003",
    realWorld:
      "BitTorrent keeps it. Legout, Urvoy-Keller and Michiardi (2006) measured real swarms and found that it keeps the diversity of the pieces close to ideal.",
  },
  {
    id: TIT_FOR_TAT,
    label: "tit for tat",
    eli5: "Copy pages first for the children who have copied pages for you.",
    expert:
      "A peer unchokes the interested neighbour that has lately sent it the most; every fourth time it draws one at random. Off: it always draws, and a free rider is served as well as anybody.",
    source: "Cohen 2003; BEP 3",
    realWorld:
      "Gnutella had no such rule. Adar and Huberman found in 2000 that almost 70 % of its users shared no files.",
  },
];
