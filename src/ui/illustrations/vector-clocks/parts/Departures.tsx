/** The signs by the roads, on which the learner sets each text's time in the final challenge. */
import { At, Handle, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { placesOf, type Props } from "./store-layout.ts";
import { hueFor } from "./Vectors.tsx";

export function Departures(props: Props) {
  const { dialFor } = useEnvironment();
  const { isLarge, top, ceiling } = placesOf(props);
  const [half, height] = isLarge ? [66, 50] : [34, 44];
  const curb = top + (isLarge ? -2 : 24);
  // These match the questions in final-challenge.md, each of which has three options.
  const signs = [
    { from: "q", to: "r", x: props.width / 2, bottom: ceiling + (isLarge ? 40 : 56) },
    { from: "q", to: "p", x: half + 3, bottom: curb },
    { from: "r", to: "p", x: props.width - half - 3, bottom: curb },
  ];
  return signs.map(({ from, to, x, bottom }) => {
    const setting = `text ${from}>${to}`;
    const dial = dialFor(setting);
    return (
      dial && (
        <At key={setting} x={x} y={bottom}>
          <Panel x={-half} y={-height} width={2 * half} height={height} hue={hueFor(from)} />
          <Text
            y={isLarge ? -37 : -35}
            text={`${isLarge ? `To ${to} at` : "at"} ${dial.format(dial.value)}`}
            size={isLarge ? 15 : 13}
          />
          <Handle
            setting={setting}
            at={(time) => [(half - 14) * (dial.stops.indexOf(time) - 1), -14]}
          />
        </At>
      )
    );
  });
}
