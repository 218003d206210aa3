/** Chooses the request that a client sends when the user clicks it. */
import { actionsSoFar, type RunSnapshot } from "./activity.ts";
import type { LabGuide } from "./manifest.ts";

/** Returns the client's next request in script syntax (`write x v1`), or null if the lab has no requests for it. */
export function nextRequest(run: RunSnapshot, guide: LabGuide, client: string): string | null {
  const requests = guide.requests?.[client] ?? guide.requests?.["*"];
  if (!requests) return null;
  const sent = actionsSoFar(run).filter((action) => action.type === "client");
  const own = sent.filter(({ text }) => text.startsWith(`client ${client} `));
  return requests[own.length % requests.length]!.replace("{value}", `v${sent.length + 1}`);
}
