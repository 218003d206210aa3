/** The shop and its customer stand at the right end of the street. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import {
  along,
  At,
  Chip,
  Clickable,
  Emblem,
  Handle,
  Mark,
  Person,
  Text,
  Token,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { HashPower } from "./HashPower.tsx";
import type { Layout } from "./layout.ts";
import { machinesOf } from "./machines.ts";
import { customerMood, shopMood } from "./moods.ts";
import { Goods, Storefront } from "./Props.tsx";
import { Rack } from "./Rack.tsx";
import { isRobbed } from "./risk.ts";

/** Draws the shop and its customer, each with the goods and the coin if it has them. */
export function Trade({
  facts,
  messages,
  layout,
}: PictureProps<Town> & { readonly layout: Layout }) {
  const { shop, customer, customerShare, sale } = facts;
  const { actionOn, nodeOf, you, isForChild, isPlanning } = useEnvironment();
  const { middle, scale } = layout;
  const isDown = (id: string): boolean => nodeOf(id)?.status === "crashed";
  // The final challenge is about one bike, so it leaves out the sales after the theft.
  const isOver = facts.day !== undefined && sale === "reversed";
  const shipment = messages.find(
    ({ label, fate }) => label === "Bike" && fate === "flying" && !isOver,
  );
  const isSold = sale === "delivered" || sale === "reversed";
  const isPaying =
    sale === "unpaid" ||
    (!isSold && messages.some(({ label, fate }) => label === "Payment" && fate === "flying"));
  const floor = 40 * scale;
  // Outside the final challenge, a machine is only a picture of about 7% of the hash power.
  const machinesFor = (share: number): number =>
    facts.day ? machinesOf(share, share) : Math.max(1, Math.floor(share / 7));
  const machines = machinesFor(customerShare);
  const [goodsX, goodsY] = along(
    [layout.shop + 22 * scale, middle + 6 * scale],
    [layout.customer - 4 * scale, middle + 24 * scale],
    shipment?.progress ?? Number(isSold),
  );
  const buyer = (
    <Person
      id={customer}
      size={76 * scale}
      mood={isDown(customer) ? "asleep" : customerMood(facts)}
    />
  );
  const store = (
    <>
      <At opacity={isDown(shop) ? 0.4 : 1}>
        <Storefront scale={scale} />
      </At>
      <Person
        id={shop}
        look={3}
        x={-24 * scale}
        y={-36 * scale}
        size={50 * scale}
        mood={isDown(shop) ? "asleep" : shopMood(facts)}
      />
      {isRobbed(facts) && <Mark kind="alert" x={24 * scale} y={-38 * scale} size={38 * scale} />}
      {isDown(shop) && <Mark kind="cross" x={52 * scale} y={-92 * scale} />}
    </>
  );
  return (
    <g>
      <At x={layout.shop} y={middle + floor}>
        {facts.links ? (
          <Clickable
            subject={{ type: "node", id: shop }}
            x={-62 * scale}
            y={-100 * scale}
            width={124 * scale}
            height={104 * scale}
          >
            {store}
          </Clickable>
        ) : (
          store
        )}
        <Text y={15} text={shop === you ? "You" : shop} size={13} />
      </At>
      <At x={layout.customer} y={middle}>
        {customerShare > 0 && !isForChild && (
          <At x={scale < 1 ? 19 : 48} y={floor - 4} scale={scale}>
            <Emblem name="pick" y={-17 * machines - 12} size={22 + 0.4 * customerShare} />
            <Rack count={machines} hue="lime" />
          </At>
        )}
        {facts.links || customerShare > 0 ? (
          <Clickable
            subject={{ type: "node", id: customer }}
            x={-32 * scale}
            y={-floor}
            width={64 * scale}
            height={2 * floor}
          >
            {buyer}
            {isDown(customer) && <Mark kind="cross" x={28 * scale} y={-floor} />}
          </Clickable>
        ) : (
          buyer
        )}
        {isPlanning && (
          <Handle
            setting="set share"
            at={(share) => [scale < 1 ? 19 : 48, floor - 4 - 17 * scale * machinesFor(100 * share)]}
          />
        )}
        <Text y={floor + 15} text={facts.day ? "You" : customer} size={13} />
        {isForChild ? (
          <HashPower share={customerShare} y={floor + 28} columns={scale < 1 ? 4 : 11} />
        ) : (
          customerShare > 0 && (
            <Text
              x={facts.day && scale < 1 ? -8 : 0}
              y={floor + 31}
              text={facts.day ? `${machines} machines` : `${customerShare}%`}
              size={13}
            />
          )
        )}
      </At>
      {[
        { label: "Wait", x: layout.shop, half: 62 * scale },
        { label: "Deliver", x: layout.customer + (scale < 1 ? 0 : 12), half: scale < 1 ? 30 : 60 },
      ].map(
        ({ label, x, half }) =>
          actionOn({ type: "choice", label }) && (
            <At key={label} x={x} y={middle}>
              <Clickable
                subject={{ type: "choice", label }}
                x={-half}
                y={-64 * scale}
                width={2 * half}
                height={108 * scale}
              >
                <Chip
                  y={scale < 1 ? -60 : -72}
                  text={label}
                  hue="blue"
                  size={scale < 1 ? 13 : 16}
                />
              </Clickable>
            </At>
          ),
      )}
      <At x={goodsX} y={goodsY}>
        <Token
          choices={["Deliver", "Wait"]}
          x={-28 * scale}
          y={-26 * scale}
          width={56 * scale}
          height={52 * scale}
        >
          <Goods size={(isSold ? 50 : 48) * scale} />
        </Token>
      </At>
      {!isPaying && !shipment && (
        <At
          x={sale === "delivered" ? layout.shop + 24 * scale : layout.customer - 38 * scale}
          y={middle + (sale === "reversed" ? -8 : 8) * scale}
        >
          <Emblem name="coin" size={36 * scale} />
          {!facts.links && customerMood(facts) === "sad" && (
            <Mark kind="check" x={14 * scale} y={-14 * scale} size={8 + 14 * scale} />
          )}
        </At>
      )}
    </g>
  );
}
