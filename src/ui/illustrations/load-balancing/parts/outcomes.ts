/** Works out from the recent messages what became of the customers at a server. */
import type { Traveler } from "../../kit/index.ts";

type Hop = Pick<Traveler, "from" | "to" | "label" | "fate">;

const nameOn = ({ label }: Hop): string | undefined => label.split(" ")[1];

/** Returns the latest customer whose response from this server reached the balancer. */
export function servedBy(server: string, messages: readonly Hop[]): string | undefined {
  const response = messages.findLast(
    ({ from, label, fate }) => from === server && fate === "arrived" && label.startsWith("For "),
  );
  return response && nameOn(response);
}

/** Returns a customer whose message to or from this server was lost, unless the balancer has resent the request. */
export const strandedAt = (
  { id, open }: { readonly id: string; readonly open: readonly string[] },
  messages: readonly Hop[],
): string | undefined =>
  open.find((name) =>
    messages.some(
      (one) => one.fate === "lost" && [one.from, one.to].includes(id) && nameOn(one) === name,
    ),
  );

/** Returns the count on a compared server's sign. Both signs keep the compared counts while the picked server's customer walks. */
export const comparedCount = (
  { count, seen }: { readonly count: number; readonly seen: number },
  picked: string | undefined,
  messages: readonly Hop[],
): number =>
  messages.some((one) => one.to === picked && one.fate === "flying" && nameOn(one)) ? seen : count;
