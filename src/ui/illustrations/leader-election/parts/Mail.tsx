import { At, Envelope, Person } from "../../kit/index.ts";

const PER_LAYER = 7;

/** Draws Maya behind a pile that has one envelope for each message. The origin is the bottom center. */
export function Mail({ count, size }: { readonly count: number; readonly size: number }) {
  const mood = count < 15 ? "neutral" : "worried";
  return (
    <>
      <Person id="Maya" y={-size / 2} size={size} mood={mood} />
      {Array.from({ length: count }, (_, i) => {
        const layer = Math.floor(i / PER_LAYER);
        return (
          <At
            key={i}
            x={((i % PER_LAYER) - 3) * size * (0.19 - 0.016 * layer)}
            y={-0.11 * size * layer}
            rotate={((i * 17) % 40) - 20}
          >
            <Envelope size={0.26 * size} hue="gray" />
          </At>
        );
      })}
    </>
  );
}
