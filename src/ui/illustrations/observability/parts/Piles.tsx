/** This file draws each service's calls as a pile of envelopes that its worker holds up. */
import { At, color, EDGE, Envelope, Explained, Person, SCENERY, Text } from "../../kit/index.ts";
import { Paper, type SheetProps } from "./Paper.tsx";
import { lookOf } from "./workers.ts";

/** A pile has this many envelopes in each layer, and room for this many layers. */
const [ACROSS, LAYERS] = [3, 15];

export function Piles({ evidence: { counts }, services, width, height }: SheetProps<"counts">) {
  const [size, person] = width > 450 ? [18, 84] : [13, 54];
  const span = (width - 8) / services.length;
  const letter = 0.3 * span;
  const tray = height - person - 2 * size - 6;
  const rise = (tray - 2.6 * size - 0.4 * letter) / LAYERS;
  // The first service gets one call for each order.
  const usual = counts[0] ?? 0;
  // A pile leans more as it grows.
  const leanAt = (layer: number) => 0.22 * span * (layer / LAYERS) ** 2.5;
  const yOf = (layer: number) => tray - 0.36 * letter - layer * rise;
  return (
    <>
      <Paper width={width} height={height} />
      {services.map(({ id }, i) => {
        const count = counts[i] ?? 0;
        const drawn = Math.min(count, ACROSS * LAYERS);
        const layers = Math.ceil(drawn / ACROSS);
        const isSwamped = count > 2 * usual;
        const arms = [-1, 1]
          .map(
            (side) =>
              `M${side * 0.28 * person} ${0.8 * person} l${side * 0.2 * person} ${-0.3 * person} L${side * 0.42 * person} 4`,
          )
          .join(" ");
        return (
          <At key={id} x={4 + (i + 0.5) * span}>
            <At y={tray}>
              <path
                d={arms}
                strokeWidth={0.11 * person + 3}
                style={{ fill: "none", stroke: EDGE }}
              />
              <path
                d={arms}
                strokeWidth={0.11 * person}
                style={{ fill: "none", stroke: color("blue") }}
              />
              <Person
                id={id}
                look={lookOf(id)}
                shirt="blue"
                mood={isSwamped ? "worried" : "neutral"}
                y={6 + person / 2}
                size={person}
              />
              <rect
                x={-0.45 * span}
                width={0.9 * span}
                height={6}
                rx={3}
                strokeWidth={1.5}
                style={{ fill: SCENERY.wood, stroke: EDGE }}
              />
            </At>
            <Text y={height - size} text={id} size={size} />
            {Array.from({ length: drawn }, (_, k) => {
              const layer = Math.floor(k / ACROSS);
              const isExtra = isSwamped && k >= usual;
              return (
                <At
                  key={k}
                  x={0.86 * letter * ((k % ACROSS) - 1) + leanAt(layer)}
                  y={yOf(layer)}
                  rotate={(isExtra ? 18 : 6) * Math.sin(2.4 * k + i)}
                >
                  <Explained as={i === 0 && k === 0 && "Envelope: one call to this service"}>
                    <Envelope hue={isExtra ? "purple" : "blue"} size={letter} />
                  </Explained>
                </At>
              );
            })}
            <Text
              x={leanAt(layers)}
              y={yOf(layers) - 0.9 * size}
              text={`${count} ${count === 1 ? "call" : "calls"}`}
              hue={isSwamped ? "purple" : undefined}
              size={isSwamped ? 1.25 * size : size}
            />
            {isSwamped && (
              <Text
                x={-0.42 * span}
                y={yOf(0.75 * layers)}
                anchor="end"
                text="extra calls →"
                hue="purple"
                size={size}
              />
            )}
          </At>
        );
      })}
    </>
  );
}
