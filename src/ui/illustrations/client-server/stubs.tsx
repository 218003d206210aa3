/** The inside of Alice's phone and the booth, where one stub packs her call and another unpacks it. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  hueOf,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Ends, SIDE } from "./parts/Ends.tsx";
import { Note } from "./parts/props.tsx";

function Picture({ width, height, messages }: PictureProps<null>) {
  const request = messages.find(({ to }) => to === "s1");
  const hasArrived = request?.fate === "arrived";
  const size = width > 500 ? 21 : 13;
  const [box, call, stub] = [SIDE * width - 12, 0.32 * height, 0.61 * height];
  const [left, right, wire] = [SIDE * width + 14, (1 - SIDE) * width - 14, 0.73 * height];
  const progress = hasArrived ? 1 : (request?.progress ?? 0);
  const hue = hueOf("request");
  return (
    <>
      <Ends width={width} height={height} moods={["happy", hasArrived ? "happy" : "neutral"]}>
        {(isPhone) => {
          const [from, to] = isPhone ? [call + 0.18 * height, stub] : [stub, call + 0.18 * height];
          return (
            <>
              <Panel x={-box / 2} y={call} width={box} height={0.18 * height} />
              {(isPhone || hasArrived) && (
                <>
                  <Emblem name="shark" y={call + 0.06 * height} size={0.1 * height} />
                  <Text y={call + 0.14 * height} text="buy(Jaws)" size={size} hue={hue} />
                </>
              )}
              {(isPhone ? request : hasArrived) && (
                <Arrow from={[0, from]} to={[0, to]} hue={hue} width={4} gap={3} />
              )}
              <Panel x={-box / 2} y={stub} width={box} height={0.24 * height} />
              <Emblem name="package" y={stub + 0.09 * height} size={0.13 * height} />
              <Text
                y={stub + 0.195 * height}
                text={isPhone ? "Stub packs" : "Stub unpacks"}
                size={size}
              />
            </>
          );
        }}
      </Ends>
      <Arrow from={[left, wire]} to={[right, wire]} hue={hue} width={4} isDashed={!hasArrived} />
      {request && (
        <At x={left + 3 * size + (right - left - 6.6 * size) * progress} y={wire}>
          <Note size={3 * size} isRetry={false} />
          <Chip y={-2.2 * size} text="buy, Jaws" size={size} hue={hue} />
        </At>
      )}
      <ExampleTag x={width - 14} y={0.94 * height} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "The app calls buy(Jaws). Its stub packs the call into a message, and the server’s stub unpacks it into the same call.",
  Picture,
} satisfies Drawing<null>;
