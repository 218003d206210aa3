/** The rules that protect chosen slots from a new leader, and who keeps them. */
import type { Rule } from "../../../kernel/settings.ts";
import { INTERSECT, PHASE_1 } from "../state.ts";
import { LAMPORT } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: PHASE_1,
    label: "phase 1 on takeover",
    eli5: "A new head cook first asks what the others have written. Without it, a line that was settled may be written over.",
    expert:
      "A new leader runs phase 1 for all open slots before it proposes. Off: it takes a higher ballot and trusts its own log.",
    source: LAMPORT,
    realWorld:
      "Google’s Chubby omits phase 1 only while its master stays the same. The master even repeats it now and then: in a loaded system, in under one per cent of the instances (Chandra et al. 2007).",
  },
  {
    id: INTERSECT,
    label: "quorums intersect",
    eli5: "A new head cook asks so many cooks that one of them must know each settled line. With one cook fewer, a line can be missed.",
    expert:
      "The two quorums together are larger than the cluster: Q1 + Q2 = N + 1. Off: a new leader needs one promise fewer, but always its own.",
    source: "Howard, Malkhi & Spiegelman 2016",
    realWorld:
      "Howard, Malkhi and Spiegelman showed in 2016 that Paxos needs no majorities: only quorums of different phases must intersect.",
  },
];
