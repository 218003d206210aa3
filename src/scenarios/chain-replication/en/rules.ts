/** The rules of the chain, and who keeps them. */
import type { Rule } from "../../../kernel/settings.ts";
import { LEASED, READ_AT_TAIL, RESEND } from "../messages.ts";
import { LEASES, PAPER } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: READ_AT_TAIL,
    label: "read at the tail",
    eli5: "Only what the last in the row has may be told. Otherwise you can hear the new answer first and the old one later.",
    expert:
      "A read returns only what the tail has. Off: any server answers with its newest value, committed or not.",
    source: PAPER,
    realWorld:
      "The paper of 2004 measures a variant that reads anywhere, and calls it weak-chain. CRAQ (2009) reads anywhere too, but asks the tail about keys that are being written.",
  },
  {
    id: RESEND,
    label: "send Sent again",
    eli5: "Everybody keeps a note until the last in the row has it, and passes it on again if needed. Otherwise a lost note leaves a gap.",
    expert:
      "A server sends unacknowledged updates again, and its successor accepts no gap. Off: each update is sent once, and the successor takes whatever comes next.",
    source: PAPER,
    realWorld:
      "van Renesse and Schneider (2004) need the Sent list for one case of failure: that of a server in the middle.",
  },
  {
    id: LEASED,
    label: "read only with a lease",
    eli5: "A child who has not heard from the teacher for a while stops answering. The row may have gone on without that child.",
    expert:
      "A server answers reads only while its lease from the master runs. Off: a tail that was cut off and removed keeps serving old values.",
    source: LEASES,
    realWorld:
      "The paper assumes that the master is never wrong about a failure. In DeepSeek’s 3FS, a service exits after half of the manager’s timeout without contact.",
  },
];
