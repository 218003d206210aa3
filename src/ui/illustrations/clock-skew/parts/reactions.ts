/** These functions decide when the clients find out about a typo or a lost price. */
import type { Street } from "../../../../protocols/hybrid-logical-clocks/street.ts";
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

/** Returns the typo that a client has just read, if any. */
export function typoReadBy(client: string, { messages }: Props): string | null {
  const last = messages.findLast(({ from, to }) => from === client || to === client);
  return last?.fate === "arrived" && isTypo(last.label) ? last.label : null;
}
