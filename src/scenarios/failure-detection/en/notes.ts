/** What nodes tell of themselves. For a child, friends in bed knock on the wall to show that they are still awake. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatSpan, type Micros } from "../../../kernel/time.ts";
import type { LogEvents } from "../../../protocols/notes.ts";

export const CHANDRA_TOUEG = "Chandra & Toueg 1996";

type Silence = Readonly<{ peer: NodeId; silence: Micros }>;

export const logEvents = {
  started: (node) => ({
    eli5: `${node} is awake and listens.`,
    expert: `${node} starts and trusts all its peers.`,
    weight: "detail",
  }),
  sent: (node) => ({
    eli5: `${node} knocks: “I am still awake.”`,
    expert: `${node} sends a heartbeat to each peer.`,
    weight: "detail",
  }),
  suspected: (node, { peer, silence }: Silence) => ({
    eli5: `${node} hears no knock and thinks that ${peer} is asleep.`,
    expert: `${node} suspects ${peer} after ${formatSpan(silence)} of silence.`,
    source: CHANDRA_TOUEG,
    weight: "turn",
  }),
  trusted: (node, { peer, silence }: Silence) => ({
    eli5: `${node} hears a knock: ${peer} is awake!`,
    expert: `${node} trusts ${peer} again: a heartbeat has arrived after ${formatSpan(silence)}.`,
    source: CHANDRA_TOUEG,
  }),
} satisfies LogEvents;
