/** The same request and retry at two booths: one that forgets each order, and one that keeps a ledger. */
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Awning, Cards, Note, PRICE, Ticket } from "./parts/props.tsx";
import { kindOf } from "./parts/trip-kind.ts";

function Picture({ facts: sold, width, height, messages }: PictureProps<number>) {
  const retry = messages.find((message) => kindOf(message) === "retry");
  const ticket = messages.find(({ from, fate }) => from === "s1" && fate === "flying");
  const [booth, row, size] = [0.3 * width, 0.46 * height, width > 500 ? 18 : 13];
  const boothX = width - booth / 2 - 14;
  return (
    <>
      <Cards rows={2} width={width} height={height} />
      {[false, true].map((remembers, i) => {
        const charged = remembers ? Math.min(1, sold) : sold;
        return (
          <At key={i} y={13 + i * (height / 2 - 3)}>
            <Text
              x={18}
              y={14}
              anchor="start"
              text={remembers ? "With order numbers" : "Without order numbers"}
              size={size + 2}
            />
            <Person
              id="c1"
              x={0.12 * width}
              y={0.5 * row}
              size={0.52 * row}
              mood={sold < 2 || ticket ? "neutral" : remembers ? "happy" : "sad"}
            />
            {sold > 1 && !ticket && (
              <At x={0.12 * width + 0.17 * row} y={0.66 * row} rotate={-12}>
                <Ticket size={0.075 * width} />
              </At>
            )}
            <Chip
              x={0.12 * width}
              y={0.84 * row}
              text={`Paid $${PRICE * charged}`}
              size={size}
              hue={charged > 1 ? "bad" : "good"}
              look="solid"
            />
            <At x={boothX}>
              <rect
                x={-booth / 2}
                y={8}
                width={booth}
                height={row - 14}
                rx={5}
                strokeWidth={2}
                style={{ fill: SCENERY.velvet, stroke: EDGE }}
              />
              <Awning width={booth + 10} drop={0.08 * row} />
              <rect
                x={-booth / 2 + 7}
                y={0.22 * row}
                width={booth - 14}
                height={0.68 * row}
                rx={4}
                strokeWidth={1.5}
                style={{ fill: SCENERY.paper, stroke: EDGE }}
              />
            </At>
            <At y={0.565 * row}>
              <Ticket x={0.5 * width} size={0.05 * width} />
              <Mark kind="cross" x={0.53 * width} y={-4} size={size} />
              <Text
                x={0.465 * width}
                anchor="end"
                text={width > 500 ? "response lost" : "lost"}
                size={Math.max(13, size - 2)}
                hue="bad"
              />
            </At>
            {["request", "retry"].map((name, k) => {
              const isRepeat = remembers && k > 0;
              const progress = k < sold ? 1 : retry?.progress;
              if (progress === undefined) return null;
              return (
                <At key={name} y={(0.4 + 0.33 * k) * row}>
                  <Arrow from={[0.24 * width, 0]} to={[boothX - booth / 2 - 4, 0]} />
                  <Note x={(0.26 + 0.32 * progress) * width} size={0.075 * width} isRetry={k > 0} />
                  {k > 0 && ticket && (
                    <Ticket
                      x={(0.64 - 0.38 * ticket.progress) * width}
                      y={0.15 * row}
                      size={0.06 * width}
                    />
                  )}
                  {progress > 0.8 && (
                    <Chip x={0.39 * width} text={remembers ? `${name} 41` : name} size={size} />
                  )}
                  {k < sold &&
                    width > 500 &&
                    (isRepeat ? (
                      <Emblem name="ledger" x={boothX - 0.32 * booth} size={40} />
                    ) : (
                      <Ticket x={boothX - 0.32 * booth} size={44} />
                    ))}
                  {k < sold && (
                    <Text
                      x={boothX + (width > 500 ? 26 : 0)}
                      size={size}
                      hue={k > 0 ? (remembers ? "good" : "bad") : undefined}
                      text={
                        isRepeat
                          ? "Seen 41:\nresend F7"
                          : `Sell seat F${7 + k}${remembers ? ",\nrecord 41" : ""}`
                      }
                    />
                  )}
                </At>
              );
            })}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: sold }) =>
    `Alice paid $${PRICE * sold}. With an order number, she would have paid $${PRICE * Math.min(1, sold)}.`,
  Picture,
} satisfies Drawing<number>;
