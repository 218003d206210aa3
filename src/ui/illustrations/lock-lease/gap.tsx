/** A timeline of one lease, with the gap between its holder's last check and the arrival of her write. */
import type { Gap } from "../../../protocols/lease-lock/depot.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

function Picture({ facts, width, height, time }: PictureProps<Gap>) {
  const { client, granted, checked, ended, arrived, isAccepted } = facts;
  if (granted === null || client === null)
    return <Text x={width / 2} y={height / 2} text="No one has the lock yet." hue="gray" />;
  const [size, font] = width > 500 ? [130, 22] : [76, 14];
  const now = Math.max(arrived ?? time, ended ?? time, granted + 1);
  const xOf = (at: number) => 14 + ((at - granted) / (now - granted)) * (width - size);
  const [bridge, end] = [0.52 * height, xOf(ended ?? time)];
  const isLate = ended !== null && ended < (arrived ?? time);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.7 * height} width={width} height={0.3 * height} fill={SCENERY.water} />
      <g strokeWidth={2.5} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        {[20, end / 2, end - 20].map((x, i) => (
          <rect key={i} x={x} y={bridge} width={14} height={0.24 * height} />
        ))}
        <rect x={14} y={bridge} width={Math.max(0, end - 14)} height={2 * font} rx={4} />
      </g>
      <Text x={24} y={bridge + font} anchor="start" text={`${client}’s lease`} size={font} />
      {isLate && (
        <>
          <Text x={end - 8} y={bridge + font} anchor="end" text="expires" size={font} />
          <Emblem name="shark" x={xOf(now)} y={0.72 * height} size={0.8 * size} />
        </>
      )}
      {[checked, arrived].map(
        (at, i) =>
          at !== null && (
            <At key={i} x={xOf(at)} y={bridge}>
              <Person
                id={client}
                y={-size / 2}
                size={size}
                mood={i > 0 && isLate ? "worried" : "happy"}
              />
              <Bubble
                y={-size - 4}
                text={
                  i === 0
                    ? "I check:\nplenty of time!"
                    : `My write\n${isAccepted ? "gets in" : "fails"}.`
                }
                hue={i > 0 && isLate ? "bad" : "good"}
                size={font}
              />
            </At>
          ),
      )}
      {checked !== null && arrived !== null && (
        <>
          <Arrow
            from={[xOf(checked), 0.9 * height]}
            to={[xOf(arrived), 0.9 * height]}
            hue="ink"
            width={4}
          />
          <Chip
            x={xOf((checked + arrived) / 2)}
            y={0.9 * height}
            text={`${((arrived - checked) / 1e6).toFixed(1)} s later`}
            size={font}
          />
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { ended, arrived } }) =>
    arrived === null
      ? "The write hasn’t arrived yet."
      : `The write arrived ${ended !== null && ended < arrived ? "after" : "before"} the lease ended.`,
  Picture,
} satisfies Drawing<Gap>;
