/** One period's checks in SWIM, next to the ones that all-to-all heartbeats would take. */
import type { Load } from "../../../protocols/swim/close-ups.ts";
import { At, color, Head, Text, type Drawing, type PictureProps } from "../kit/index.ts";

function Picture({ facts: { ids, pings }, width, height }: PictureProps<Load>) {
  const radius = (height - 54) / 2;
  const place = (id: string) => {
    const angle = (2 * Math.PI * ids.indexOf(id)) / ids.length;
    return { x: 1.25 * radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  };
  const everyPair = ids.flatMap((a) => ids.flatMap((b) => (a === b ? [] : [[a, b] as const])));
  const sides = [
    { name: "SWIM", pairs: pings, hue: "blue" },
    { name: "All-to-all", pairs: everyPair, hue: "gray" },
  ] as const;
  return sides.map(({ name, pairs, hue }, i) => (
    <At key={name} x={(width * (i + 0.5)) / 2} y={radius + 16}>
      <path
        d={pairs
          .map(([a, b]) => `M${place(a).x} ${place(a).y} L${place(b).x} ${place(b).y}`)
          .join(" ")}
        strokeWidth={i === 0 ? 2.5 : 1.5}
        style={{ stroke: color(hue) }}
      />
      {ids.map((id) => (
        <Head key={id} id={id} size={24} mood={i === 0 ? "happy" : "worried"} {...place(id)} />
      ))}
      <Text y={radius + 27} text={`${name}: ${pairs.length}`} hue={hue} size={15} />
    </At>
  ));
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts: { ids, pings } }) =>
    `SWIM sends ${pings.length} pings, and all-to-all would send ${ids.length * (ids.length - 1)}.`,
  Picture,
} satisfies Drawing<Load>;
