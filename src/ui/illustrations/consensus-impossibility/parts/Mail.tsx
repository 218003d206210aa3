/** The texts of an endless run: the scheduler holds a few at a time, and the delivered ones pile up. */
import type { Ridge } from "../../../../protocols/consensus-impossibility/valence.ts";
import { Arrow, color, Envelope, Explained, type PictureProps } from "../../kit/index.ts";
import { hueFor, Token, valueOf } from "./Places.tsx";

/** A pile has room for this many texts. */
const MAX_PILE = 24;

export function Mail({
  facts: { hikers, delayed },
  width,
  height,
  messages,
  scale,
}: PictureProps<Ridge> & { readonly scale: number }) {
  const xOf = (id: string) => width * (0.15 + 0.35 * hikers.findIndex((one) => one.id === id));
  const y = 0.74 * height;
  return (
    <>
      {hikers.map(({ id }, i) =>
        messages
          .filter(({ to, fate }) => to === id && fate === "arrived")
          .slice(0, MAX_PILE)
          .map((text, k) => (
            <g
              key={text.id}
              transform={`translate(${xOf(id) + (i === 2 ? 62 : -62) * scale} ${y + (30 - 3.2 * k) * scale}) rotate(${9 * Math.sin(2.4 * k)})`}
            >
              <Explained as="Pile: the texts that have arrived">
                <Envelope hue={hueFor(valueOf(text))} size={36 * scale} />
              </Explained>
            </g>
          )),
      )}
      {messages.map((text) => {
        const type = text.label.startsWith("vote") ? "Vote" : "Proposal";
        const isHeld = delayed.some(
          (one) => one.from === text.from && one.to === text.to && one.type === type,
        );
        if (text.fate !== "flying" || !isHeld) return null;
        const side = Math.sign(xOf(text.from) - xOf(text.to));
        const [x, top] = [xOf(text.to) + 98 * scale * side, y - 46 * scale];
        const shoulder = 0.41 * height + 20 * scale;
        return (
          <g key={text.id}>
            <Arrow
              from={[x, top]}
              to={[xOf(text.to) + 40 * scale * side, y]}
              hue={hueFor(valueOf(text))}
              isDashed
            />
            <path
              d={`M${width / 2} ${shoulder} Q${x} ${shoulder} ${x} ${top}`}
              strokeWidth={7 * scale}
              style={{ fill: "none", stroke: color("orange") }}
            />
            <Explained as="Held text: it arrives once it can’t settle the run">
              <circle cx={x} cy={top} r={25 * scale} style={{ fill: color("orange") }} />
              <Token
                x={x}
                y={top}
                value={valueOf(text)}
                size={36 * scale}
                isProposal={type === "Proposal"}
              />
            </Explained>
          </g>
        );
      })}
    </>
  );
}
