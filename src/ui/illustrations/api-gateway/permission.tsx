/** Three callers try to cancel one ticket, and each gets past a different number of checks. */
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const CALLERS = [
  { id: "eve", status: "401\nbad key" },
  { id: "bot", status: "403\nforbidden" },
  { id: "alice", status: null },
];

function Picture({ width, height }: PictureProps<null>) {
  const xOf = (check: number) => width * (0.34 + 0.34 * check);
  return (
    <>
      <rect width={width} height={height} rx={6} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      {["Authentication\nat Gateway", "Authorization\nat Tickets"].map((text, i) => (
        <At key={text} x={xOf(i)}>
          <Text y={52} text={text} />
          <rect
            x={-14}
            y={76}
            width={28}
            height={height - 84}
            rx={4}
            strokeWidth={1.5}
            style={{ fill: SCENERY.velvet, stroke: EDGE }}
          />
        </At>
      ))}
      {CALLERS.map(({ id, status }, passed) => (
        <At key={id} y={110 + 72 * passed}>
          {id === "bot" ? (
            <Emblem name="robot" x={36} y={-6} size={48} />
          ) : (
            <Person id={id} x={36} y={-6} size={50} mood={passed > 0 ? "happy" : "sad"} />
          )}
          <Text x={36} y={28} text={id} size={13} />
          <Arrow
            from={[66, 0]}
            to={[Math.min(width - 48, xOf(passed) - 18), 0]}
            hue="blue"
            width={4}
          />
          {[0, 1].slice(0, passed + 1).map((i) => (
            <Mark key={i} kind={i < passed ? "check" : "cross"} x={xOf(i)} size={32} />
          ))}
          {status ? (
            <Chip x={xOf(passed) + 20} anchor="start" text={status} hue="bad" size={13} />
          ) : (
            <Emblem name="admission-tickets" x={width - 26} size={40} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, Eve fails authentication with a 401, Bot fails authorization with a 403, and Alice cancels her own ticket.",
  Picture,
} satisfies Drawing<null>;
