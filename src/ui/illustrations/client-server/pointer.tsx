/** A puzzle in which the learner packs a call that has a pointer as its argument. */
import { useState } from "react";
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
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Ends, SIDE } from "./parts/Ends.tsx";
import {
  isRightMovie,
  movieFor,
  PHONE,
  POINTER,
  SERVER,
  type Argument,
} from "./parts/marshaling.ts";
import { Note, Ticket } from "./parts/props.tsx";

const POSTERS: Readonly<Record<string, string>> = {
  Jaws: "shark",
  Cars: "racing-car",
  Frozen: "snowflake",
  "WALL-E": "robot",
};

/** Explains the ticket that came back. */
function verdictOf(argument: Argument): string {
  if (argument === POINTER) return `${SERVER[POINTER]}?! That’s\nthe server’s\naddress ${POINTER}.`;
  return isRightMovie(movieFor(argument))
    ? "Jaws! Send\nthe data, not\nthe pointer."
    : `${argument}?!\nAlice wanted\n${PHONE[POINTER]}.`;
}

function Picture({ width, height }: PictureProps<null>) {
  const [{ argument, isSent }, setCall] = useState({
    argument: POINTER as Argument,
    isSent: false,
  });
  const isWide = width > 500;
  const size = isWide ? 20 : 13;
  const slot = { width: SIDE * width - 12, height: 0.26 * height };
  const [left, right, wire] = [SIDE * width + 14, (1 - SIDE) * width - 14, 0.73 * height];
  const hue = hueOf("request");
  const movie = movieFor(argument);
  const isSolved = isSent && isRightMovie(movie);
  const mood = !isSent ? "neutral" : isSolved ? "happy" : "sad";
  return (
    <>
      <Ends width={width} height={height} moods={[mood, "neutral"]}>
        {(isPhone) =>
          Object.entries(isPhone ? PHONE : SERVER).map(([address, title], i) => {
            const poster = (
              <>
                <Text y={-0.34 * slot.height} text={`address ${address}`} size={size} hue="gray" />
                <Emblem name={POSTERS[title]!} size={0.42 * slot.height} />
                <Text y={0.34 * slot.height} text={title} size={size} />
              </>
            );
            return (
              <At key={address} y={(0.45 + 0.28 * i) * height}>
                {isPhone ? (
                  <Button
                    label={`Pack ${title}, from address ${address}`}
                    {...slot}
                    onPress={() => setCall({ argument: title, isSent: false })}
                  >
                    {poster}
                  </Button>
                ) : (
                  <>
                    <Panel
                      x={-slot.width / 2}
                      y={-slot.height / 2}
                      {...slot}
                      hue={isSent && Number(address) === argument ? "bad" : undefined}
                    />
                    {poster}
                  </>
                )}
              </At>
            );
          })
        }
      </Ends>
      <Cheer when={isSolved} />
      <g aria-live="polite">
        {isSent && (
          <At x={width / 2}>
            <Chip
              y={0.17 * height}
              text={verdictOf(argument)}
              size={size}
              hue={isSolved ? "good" : "bad"}
            />
            <Ticket x={-1.6 * size} y={0.4 * height} size={4.4 * size} />
            <Emblem name={POSTERS[movie]!} x={2.4 * size} y={0.4 * height} size={3 * size} />
          </At>
        )}
      </g>
      <Arrow from={[left, wire]} to={[right, wire]} hue={hue} width={4} isDashed={!isSent} />
      <At x={isSent ? right - 3.8 * size : left + 3.4 * size} y={wire}>
        <Note size={3 * size} isRetry={false} />
        <Chip
          y={-3 * size}
          text={`buy,\n${argument === POINTER ? `address ${POINTER}` : argument}`}
          size={size}
          hue={hue}
        />
      </At>
      <At x={width / 2} y={0.915 * height}>
        <Button
          label={isSent ? "Start over" : "Send"}
          width={isWide ? 150 : 104}
          height={isWide ? 46 : 42}
          onPress={() => setCall({ argument: isSent ? POINTER : argument, isSent: !isSent })}
        >
          <Text text={isSent ? "Start over" : "Send"} size={size + 3} hue="blue" />
        </Button>
      </At>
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
    `In this example, you’re the app’s stub. The app passes address ${POINTER}, which holds “${PHONE[POINTER]}” on the phone and “${SERVER[POINTER]}” on the server.`,
  Picture,
} satisfies Drawing<null>;
