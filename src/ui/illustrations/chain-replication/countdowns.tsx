/** The race between the last server's lease and the master's timeout, each on its own clock. */
import type { Airport } from "../../../protocols/chain-replication/airport.ts";
import { At, Text, Timer, type Drawing, type PictureProps } from "../kit/index.ts";

function dialsOf({ facts: { boards, now }, time }: PictureProps<Airport>) {
  const { id, lease, timeout } = boards.at(-1)!;
  const dials = [
    { name: `${id}’s lease`, countdown: lease, over: "expired" },
    { name: "master’s timeout", countdown: timeout, over: `${id} removed` },
  ];
  return dials.map(({ name, countdown, over }) => {
    const left = countdown ? countdown.left - (time - now) * countdown.rate : 0;
    return {
      name,
      share: left / (countdown?.span ?? 1),
      text: left > 0 ? `${(left / 1e6).toFixed(1)} s left` : over,
      speed: countdown ? `speed × ${countdown.rate.toFixed(1)}` : "",
    };
  });
}

function Picture(props: PictureProps<Airport>) {
  const { width, height } = props;
  const dials = dialsOf(props);
  const hue = dials[0]!.share > 0 && dials[1]!.share <= 0 ? "bad" : "orange";
  const [dial, size, margin] = width > 500 ? [112, 20, 90] : [54, 13, 30];
  return dials.map(({ name, share, text, speed }, i) => (
    <At key={name} x={i * 0.47 * width + margin} y={0.55 * height}>
      <Timer left={share} size={dial} hue={hue} />
      <At x={0.62 * dial}>
        <Text y={-1.7 * size} anchor="start" text={name} size={size} />
        <Text anchor="start" text={text} size={1.4 * size} hue={hue} weight={800} />
        <Text y={1.7 * size} anchor="start" text={speed} size={size} hue="gray" />
      </At>
    </At>
  ));
}

export default {
  sizes: [
    [720, 170],
    [360, 115],
  ],
  describe: (props) =>
    dialsOf(props)
      .map(({ name, text }) => `${name}: ${text}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Airport>;
