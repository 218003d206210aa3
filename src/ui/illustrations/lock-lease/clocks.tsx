/** The first client's lease as the lock service counts it, and as her own clock does. */
import type { Depot } from "../../../protocols/lease-lock/depot.ts";
import { At, Text, Timer, type Drawing, type PictureProps } from "../kit/index.ts";
import { leftOn, seconds } from "./parts/Props.tsx";

function dialsOf({ facts: { service, riders, ending }, time }: PictureProps<Depot>) {
  const rider = riders[0]!;
  const dials = [
    { id: "lock", countdown: service.holder === rider.id ? service.countdown : null },
    rider,
  ];
  const endings = {
    lock: ending ?? "over",
    [rider.id]: ending === null ? "over" : ending === "released" ? "in time" : "too late",
  };
  return dials.map(({ id, countdown }) => ({
    id,
    share: countdown ? leftOn(countdown, time) / countdown.span : 0,
    text: countdown ? `${seconds(leftOn(countdown, time))} left` : endings[id]!,
    speed: countdown ? `speed × ${countdown.rate.toFixed(1)}` : "",
  }));
}

function Picture(props: PictureProps<Depot>) {
  const { width, height } = props;
  const dials = dialsOf(props);
  const [dial, size] = width > 500 ? [112, 20] : [62, 13];
  return dials.map(({ id, share, text, speed }, i) => {
    const { ending } = props.facts;
    const hue = ending === "released" ? "good" : ending === "expired" ? "bad" : "orange";
    return (
      <At key={id} x={(i * width) / 2 + (width > 500 ? 100 : 40)} y={0.55 * height}>
        <Timer left={share} size={dial} hue={hue} />
        <At x={0.62 * dial}>
          <Text y={-1.7 * size} anchor="start" text={id} size={size} />
          <Text anchor="start" text={text} size={1.4 * size} hue={hue} weight={800} />
          <Text y={1.7 * size} anchor="start" text={speed} size={size} hue="gray" />
        </At>
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 170],
    [360, 115],
  ],
  describe: (props) =>
    dialsOf(props)
      .map(({ id, text }) => `${id}: ${text}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Depot>;
