/** These functions decide when the clients find out about a typo or a lost price. */
import type { Shop, Street } from "../../../../protocols/hybrid-logical-clocks/street.ts";
import type { PictureProps } from "../../kit/index.ts";

type Props = PictureProps<Street>;

export const isTypo = (value: string | undefined): boolean => value === "$5" || value === "$50";

/** Returns whether a client can tell that their price is gone, because they have their reply and no shop shows it. */
export const isGone = (value: string, client: string, { facts, messages }: Props): boolean =>
  facts.shops.every(({ price }) => price?.value !== value) &&
  !messages.some(({ to, fate }) => to === client && fate === "flying");

/** Returns whether the typo has visibly beaten its correction. */
export const isFireSale = (props: Props): boolean =>
  props.facts.shops.some(
    ({ price, discarded }) =>
      discarded?.lostBy && isTypo(price?.value) && isGone(discarded.value, discarded.lostBy, props),
  );

/** Returns the client whose correction has replaced the typo in every shop, once they have their reply. */
export function fixerIn({
  facts: { shops, writes },
  messages,
}: Pick<Props, "facts" | "messages">): string | null {
  const fix = writes.at(-1);
  const hasStuck =
    fix !== undefined &&
    !isTypo(fix.value) &&
    shops.every(({ price, discarded }) => price?.value === fix.value && isTypo(discarded?.value)) &&
    !messages.some(({ to, fate }) => to === fix.client && fate === "flying");
  return hasStuck ? fix.client : null;
}

/** Returns the typo that a client has just read, if any. */
export function typoReadBy(client: string, { messages }: Props): string | null {
  const last = messages.findLast(({ from, to }) => from === client || to === client);
  return last?.fate === "arrived" && isTypo(last.label) ? last.label : null;
}

/** Returns whether a client's price is still in a shop's window, although an earlier write has a higher timestamp. */
export function isYetToLose(client: string, { shops, writes }: Street): boolean {
  const last = writes.at(-1);
  return (
    last?.client === client && !last.wins && shops.some(({ price }) => price?.value === last.value)
  );
}

/** Returns a shop's remembered time, unless both prices are stamped and it came from a message that isn't drawn. */
export function memoryToShow({ memory }: Shop, { writes }: Street): string | null {
  if (memory === null || memory === "nothing" || memory.includes("#") || writes.length < 2)
    return memory;
  return writes.some(({ stamp }) => stamp.startsWith(memory)) ? memory : null;
}
