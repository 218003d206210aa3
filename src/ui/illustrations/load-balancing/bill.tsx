/** The store with the bill for a payment. */
import type { Store } from "../../../protocols/load-balancing/pictures.ts";
import { At, Chip, EDGE, SURFACE, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import store from "./store.tsx";

/** What every payment costs, in dollars. */
const PRICE = 20;

/** Draws a receipt with a line for each charge. */
function Receipt({ charges }: { readonly charges: readonly string[] }) {
  return (
    <>
      <path
        d="M-42 -46 H42 V40 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 l-10.5 -5 l-10.5 5 Z"
        strokeWidth={1.8}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <Text y={-36} text="Bill" hue="blue" size={13} />
      {charges.slice(0, 2).map((id, i) => (
        <Text key={i} y={-20 + 16 * i} text={`${id}: $${PRICE}`} size={13} />
      ))}
      <Chip
        y={19}
        text={`Total $${PRICE * charges.length}`}
        hue={charges.length > 1 ? "bad" : "gray"}
        look={charges.length > 1 ? "solid" : "soft"}
        size={14}
      />
    </>
  );
}

function Picture(props: PictureProps<Store>) {
  const { charges } = props.facts;
  return (
    <store.Picture {...props} price={`$${PRICE}`}>
      {charges && (
        <At x={props.width > 500 ? 77 : 47} y={props.height - 48}>
          <Receipt charges={charges} />
        </At>
      )}
    </store.Picture>
  );
}

export default {
  sizes: store.sizes,
  describe(props) {
    const { charges } = props.facts;
    return store.describe(props) + (charges ? ` The bill is $${PRICE * charges.length}.` : "");
  },
  Picture,
} satisfies Drawing<Store>;
