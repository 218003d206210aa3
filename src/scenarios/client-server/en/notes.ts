/** What client and server tell of themselves. For a child, friends put slips of paper through a hatch, and a cook makes pancakes. */
import type { LogEvents } from "../../../protocols/notes.ts";

const RPC = "Birrell & Nelson 1984, §3";

interface OfCall {
  readonly op: number;
}

export const logEvents = {
  asked: (client) => ({
    eli5: `${client} puts a slip through the hatch: “A pancake, please!”`,
    expert: `${client} calls the server.`,
    weight: "detail",
  }),
  "asked-again": (client, _: OfCall) => ({
    eli5: `No pancake has come. ${client} writes a second slip.`,
    expert: `${client} has had no response in time and sends its request again.`,
    source: RPC,
  }),
  "gave-up": (client, _: OfCall) => ({
    eli5: `${client} has waited for too long and goes away hungry.`,
    expert: `${client} has had no response in time and gives up. It does not know whether the server has done the work.`,
    source: RPC,
  }),
  "came-too-late": (client, _: { readonly id: string }) => ({
    eli5: `A pancake comes for ${client}, but ${client} no longer waits for it.`,
    expert: `A response reaches ${client} after its call has ended. ${client} discards it.`,
    source: RPC,
  }),
  "started-empty": (server) => ({
    eli5: `${server} is back at the stove. All slips are gone.`,
    expert: `${server} has restarted with an empty queue: requests were in memory only.`,
    weight: "detail",
  }),
} satisfies LogEvents;
