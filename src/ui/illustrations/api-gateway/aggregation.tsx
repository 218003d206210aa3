/** This what-if shows a gateway that merges two services' responses into one for a phone's screen. */
import {
  Arrow,
  At,
  ExampleTag,
  EDGE,
  Emblem,
  Machine,
  Panel,
  SCENERY,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const SERVICES = [
  { name: "Tickets", emblem: "admission-tickets", side: -1 },
  { name: "Films", emblem: "clapper-board", side: 1 },
];

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <rect width={width} height={height} rx={6} style={{ fill: SCENERY.wall }} />
      <At y={height / 2}>
        <rect x={10} y={-52} width={58} height={104} rx={12} style={{ fill: EDGE }} />
        <Panel x={13} y={-44} width={52} height={88} />
        <Arrow from={[156, 0]} to={[74, 0]} hue="blue" width={4} />
        <Text x={114} y={-28} text={"One\nresponse"} />
        <Machine id="Gateway" x={194} width={70} height={62} hue="orange" />
        {SERVICES.map(({ name, emblem, side }) => (
          <g key={name}>
            <Machine id={name} x={315} y={56 * side} width={70} height={58}>
              <Emblem name={emblem} size={26} />
            </Machine>
            <Arrow from={[276, 50 * side]} to={[233, 12 * side]} hue="blue" />
            <Emblem name={emblem} x={194 + 15 * side} y={12} size={26} />
            <Emblem name={emblem} x={39} y={19 * side} size={34} />
          </g>
        ))}
      </At>
      <ExampleTag x={10} y={20} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [[360, 225]],
  describe: () =>
    "This is an example, not this run. A backend for frontend merges the responses from Tickets and Films, and sends the phone one response.",
  Picture,
} satisfies Drawing<null>;
