/** The account as one row of coins, which two withdrawals claim from opposite ends. */
import type { Branch, Teller } from "../../../../protocols/event-sourcing/branch.ts";
import { At, Chip, color, SCENERY, Scenery, Text, tint, useEnvironment } from "../../kit/index.ts";
import { Total } from "./Ledger.tsx";
import type { Area } from "./money.ts";
import { sumOf } from "./split.ts";

/** In every run of the race, the account starts with eight coins of 10, and each client asks for six. */
const [COINS, ASKED, VALUE] = [8, 6, 10];

function claimOf({ phase, check }: Teller): "paid" | "approved" | null {
  if (check) return check.isAppended ? "paid" : null;
  return phase === "appending" ? "approved" : null;
}

export function Claims({ facts, width, height }: Area & { readonly facts: Branch }) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [left, total, size] = isWide ? [24, 150, 16] : [8, 78, 13];
  const pitch = (width - total - 1.5 * left) / COINS;
  const [middle, radius] = [height / 2 - 2, 0.41 * pitch];
  const reach = radius + (isWide ? 20 : 22);
  const claims = facts.tellers.map((teller, row) => ({
    ...teller,
    state: claimOf(teller),
    first: row === 0 ? 0 : COINS - ASKED,
    side: row === 0 ? -1 : 1,
  }));
  return (
    <>
      <Scenery y={-4} width={width} height={height + 4} rx={6} fill={SCENERY.wood} />
      {Array.from({ length: COINS }, (_, i) => {
        const owners = claims.filter(
          ({ state, first }) => state && i >= first && i < first + ASKED,
        );
        const paid = owners.filter(({ state }) => state === "paid").length;
        const isContested = owners.length > 1;
        return (
          <At key={i} x={left + pitch * (i + 0.5)} y={middle}>
            <circle
              r={radius}
              strokeWidth={isContested ? 3.5 : 2}
              strokeDasharray={paid > 0 ? "5 5" : undefined}
              style={{
                fill:
                  paid > 1
                    ? tint("bad")
                    : paid > 0
                      ? "none"
                      : `light-dark(${SCENERY.sun}, ${tint("orange", 0.45)})`,
                stroke: isContested ? color("bad") : color("brown"),
              }}
            />
            {paid !== 1 && (
              <Text
                text={paid > 1 ? `−${VALUE}` : `${VALUE}`}
                size={isWide ? 20 : 13}
                weight={800}
                hue={paid > 1 ? "bad" : undefined}
              />
            )}
          </At>
        );
      })}
      {claims.map(({ client, handler, state, first, side }) => {
        if (!state) return null;
        const half = (ASKED * pitch) / 2 - 2;
        const amount = ASKED * VALUE;
        return (
          <At key={client} x={left + pitch * (first + ASKED / 2)} y={middle + side * reach}>
            <path
              d={`M${-half} ${-side * 16} V0 H${half} V${-side * 16}`}
              fill="none"
              strokeWidth={3}
              style={{ stroke: color("purple") }}
            />
            <Chip
              text={
                state === "paid"
                  ? `${amount} goes to ${client}`
                  : `${handler} ${isForChild ? "says yes to" : "approves"} these ${amount}`
              }
              hue="purple"
              look={state === "paid" ? "solid" : "soft"}
              size={size}
            />
          </At>
        );
      })}
      <At x={width - total / 2} y={middle}>
        <Total sum={sumOf(facts)} width={total} height={0.6 * height} />
      </At>
    </>
  );
}
