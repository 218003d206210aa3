/** A puzzle inside Alice's phone and the booth, in which the learner packs a call that has a pointer as its argument. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  ExampleTag,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  isRightMovie,
  movieFor,
  PHONE,
  POINTER,
  SERVER,
  type Argument,
} from "./parts/marshaling.ts";
import { Awning, Cards, Note, Ticket } from "./parts/props.tsx";

/** Explains the ticket that came back. */
function verdictOf(argument: Argument): string {
  if (argument === POINTER) return `Bambi?! The\nserver read its\nown address ${POINTER}.`;
  return isRightMovie(movieFor(argument))
    ? "Jaws! Send\nthe data, not\nthe pointer."
    : `${argument}?! That’s\nnot what’s at\naddress ${POINTER}.`;
}

interface MemoryProps {
  readonly slots: typeof PHONE;
  readonly width: number;
  readonly height: number;
  readonly size: number;
  /** The address that the server read by mistake. */
  readonly misread?: Argument | undefined;
  readonly onPack?: (movie: string) => void;
}

/** Draws a computer's memory around the origin. With `onPack`, each slot is a button. */
function Memory({ slots, width, height, size, misread, onPack }: MemoryProps) {
  const slot = { width: width / 2 - 3, height };
  return (
    <>
      <Text y={-height / 2 - 0.8 * size} text="Memory" size={size} />
      {Object.entries(slots).map(([address, movie], i) => {
        const words = <Text text={`${address}\n${movie}`} size={size} />;
        const hue = Number(address) === misread ? "bad" : undefined;
        return (
          <At key={address} x={(i - 0.5) * (slot.width + 4)}>
            {onPack ? (
              <Button
                label={`Pack ${movie}, from address ${address}`}
                {...slot}
                onPress={() => onPack(movie)}
              >
                {words}
              </Button>
            ) : (
              <>
                <Panel x={-slot.width / 2} y={-height / 2} {...slot} hue={hue} />
                {words}
              </>
            )}
          </At>
        );
      })}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [{ argument, isSent }, setCall] = useState({
    argument: POINTER as Argument,
    isSent: false,
  });
  const isWide = width > 500;
  const [size, side] = isWide ? [18, 210] : [13, 114];
  const [top, code, stub, tall] = [0.04 * height, 0.46 * height, 0.7 * height, 0.15 * height];
  const [left, right] = [side + 14, width - side - 14];
  const [there, back] = [stub + 0.1 * tall, stub + 0.85 * tall];
  const hues = [hueOf("request"), "orange"] as const;
  const movie = movieFor(argument);
  const isSolved = isSent && isRightMovie(movie);
  const packed = argument === POINTER ? `address ${POINTER}` : `“${argument}”`;
  const memory = { width: side - 10, height: 0.125 * height, size };
  const sides = [
    { title: "App", does: `buy(address ${POINTER})`, stub: "packs the call" },
    { title: "Server", does: isSent ? `sells ${movie}` : "waits", stub: "unpacks it" },
  ];
  return (
    <>
      <Cards rows={1} width={width} height={height} />
      <Cheer when={isSolved} />
      {sides.map((one, i) => (
        <At key={i} x={i === 0 ? 12 + side / 2 : width - 12 - side / 2}>
          <rect
            x={-side / 2}
            y={top}
            width={side}
            height={0.835 * height}
            rx={i === 0 ? 14 : 5}
            strokeWidth={3}
            style={{ fill: i === 0 ? SCENERY.metal : SCENERY.velvet, stroke: EDGE }}
          />
          {i === 1 && (
            <At y={top - 6}>
              <Awning width={side + 10} drop={4} />
            </At>
          )}
          <Person
            id={i === 0 ? "c1" : "s1"}
            look={4}
            mood={!isSent ? "neutral" : isSolved ? "happy" : i === 0 ? "sad" : "worried"}
            y={0.165 * height}
            size={0.16 * height}
          />
          <At y={0.375 * height}>
            {i === 0 ? (
              <Memory
                slots={PHONE}
                {...memory}
                onPack={(title) => setCall({ argument: title, isSent: false })}
              />
            ) : (
              <Memory slots={SERVER} {...memory} misread={isSent ? argument : undefined} />
            )}
          </At>
          {[
            { y: code, name: one.title, text: one.does },
            { y: stub, name: i === 0 ? "Stub (you)" : "Stub", text: one.stub },
          ].map(({ y, name, text }) => (
            <At key={name} y={y}>
              <Panel x={5 - side / 2} y={0} width={side - 10} height={tall} />
              <Text y={0.3 * tall} text={name} size={size + 2} />
              <Text y={0.7 * tall} text={text} size={size} hue={hues[0]} />
            </At>
          ))}
          {hues.map((hue, k) => {
            if (!isSent && i + k > 0) return null;
            const [from, to] = k === i ? [code + tall, stub] : [stub, code + tall];
            const x = (0.4 * k - 0.2) * side;
            return <Arrow key={k} from={[x, from]} to={[x, to]} hue={hue} width={4} gap={3} />;
          })}
        </At>
      ))}
      {!isSent && (
        <>
          <Text x={width / 2} y={code - 0.6 * size} text={"How it looks\nto the app"} size={size} />
          <Arrow from={[left, code + 0.3 * tall]} to={[right, code + 0.3 * tall]} isDashed />
        </>
      )}
      <g aria-live="polite">
        {isSent && (
          <Chip
            x={width / 2}
            y={0.3 * height}
            text={verdictOf(argument)}
            size={isWide ? 22 : 13}
            hue={isSolved ? "good" : "bad"}
          />
        )}
      </g>
      <Chip
        x={width / 2}
        y={there - (isWide ? 46 : 40)}
        text={`buy,${isWide ? " " : "\n"}${packed}`}
        size={size}
        hue={hues[0]}
      />
      <Arrow from={[left, there]} to={[right, there]} hue={hues[0]} width={4} isDashed={!isSent} />
      <At x={isSent ? right - 2.6 * size : left + 2 * size} y={there}>
        <Note size={2.6 * size} isRetry={false} />
      </At>
      {isSent && (
        <>
          <Arrow from={[right, back]} to={[left, back]} hue={hues[1]} width={4} />
          <Ticket x={width / 2} y={back} size={2.8 * size} />
        </>
      )}
      <At x={width / 2} y={0.925 * height}>
        <Button
          label={isSent ? "Start over" : "Send"}
          width={isWide ? 150 : 100}
          height={isWide ? 42 : 34}
          onPress={() => setCall({ argument: isSent ? POINTER : argument, isSent: !isSent })}
        >
          <Text text={isSent ? "Start over" : "Send"} size={size + 3} hue="blue" />
        </Button>
      </At>
      <Text x={12 + side / 2} y={0.93 * height} text="IDL: buy(movie)" size={size} hue="gray" />
      <ExampleTag x={width - 14} y={0.93 * height} anchor="end" size={13} />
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
