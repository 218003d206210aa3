import type { Check } from "../../../../protocols/lease-lock/depot.ts";
import { At, Chip, EDGE, Panel, SCENERY, Text, type Hue } from "../../kit/index.ts";
import { Padlock } from "./Props.tsx";

const [WIDTH, HEIGHT] = [202, 92];

/** Draws the storage's comparison of a token with the highest one that it had seen. The origin is the bottom left corner. */
export function Verdict({
  check: { client, token, newest, isAccepted },
  hue,
}: {
  readonly check: Check;
  readonly hue: Hue;
}) {
  return (
    <At y={-HEIGHT}>
      <Panel x={0} y={0} width={WIDTH} height={HEIGHT} hue={hue} />
      <Padlock x={38} y={34} size={40} token={token} />
      <Text x={90} y={41} text={["<", "=", ">"][1 + Math.sign(token - newest)]!} size={32} />
      <Text x={146} y={15} text={token > newest ? "fence was" : "fence"} size={13} />
      <Chip x={146} y={41} text={String(newest)} hue="ink" look="solid" size={18} />
      <Text
        x={WIDTH / 2}
        y={74}
        text={
          !isAccepted
            ? `${client} is rejected`
            : token > newest
              ? `Fence rises to ${token}`
              : `${client} gets through`
        }
        hue={hue}
        size={19}
      />
    </At>
  );
}

/** Draws a token that has bounced off the fence. The origin is where it hit. */
export function Bounce({ token }: { readonly token: number }) {
  return (
    <>
      <path
        d="M0 -26 L6 -11 L20 -16 L12 -2 L22 8 L8 9 L5 25 L-4 11 L-19 17 L-12 3 L-24 -8 L-8 -9 Z"
        strokeWidth={2.5}
        style={{ fill: SCENERY.sun, stroke: EDGE }}
      />
      <path
        d="M-28 -8 Q-48 -24 -66 -8 M-26 4 Q-42 -8 -56 2"
        strokeWidth={3}
        style={{ fill: "none", stroke: EDGE }}
      />
      <At x={-84} y={18} rotate={-20}>
        <Padlock size={42} token={token} />
      </At>
    </>
  );
}
