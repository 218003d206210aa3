/** PBFT's three phases as a row of steps, with what the current one's message means. */
import { Chip, Text } from "../../kit/index.ts";

const PHASES = [
  { name: "pre-prepare", x: -86, meaning: "“I propose this order.”" },
  { name: "prepare", x: 10, meaning: "“Here’s what I was told.”" },
  { name: "commit", x: 95, meaning: "“I have a certificate.”" },
] as const;

/** Draws the row around the origin, or nothing if this kind of message belongs to no phase. */
export function Phases({ kind }: { readonly kind: string }) {
  const current = PHASES.find(({ name }) => name === kind);
  if (!current) return null;
  return (
    <>
      {PHASES.map(({ name, x }, i) => (
        <Chip
          key={name}
          x={x}
          text={`${i + 1}. ${name}`}
          hue={name === kind ? "blue" : "gray"}
          look={name === kind ? "solid" : "soft"}
          size={13}
        />
      ))}
      <Text y={31} text={current.meaning} hue="blue" size={17} />
    </>
  );
}
