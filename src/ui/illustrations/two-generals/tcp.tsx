/** The learner captures messages of a TCP handshake, until only one side believes that it's connected. */
import { useState } from "react";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { handshake, type Handshake, type Trip } from "./parts/handshake.ts";
import { Captives, Messenger } from "./parts/Messenger.tsx";

/** The picture keeps room for this many trips, so that the first ones stay in place after a capture. */
const MIN_ROWS = 5;

/** TCP's own name for each message. */
const TCP_NAMES: Readonly<Record<string, string>> = {
  request: "SYN",
  "ack 1": "SYN-ACK",
  "ack 2": "ACK",
};

function verdictOn({ trips, isClientOpen, isServerOpen }: Handshake): { text: string; hue: Hue } {
  if (!isClientOpen) return { text: "Neither connects, so they still agree.", hue: "warning" };
  if (!isServerOpen) return { text: "Got her! Alice is connected to no one.", hue: "good" };
  return trips.some(({ isCaptured }) => isCaptured)
    ? { text: "A retry got through. Keep going!", hue: "warning" }
    : { text: "Pick a messenger to capture.", hue: "blue" };
}

interface RoadProps {
  readonly trip: Trip;
  readonly width: number;
  readonly height: number;
  readonly font: number;
}

/** Draws one message's trip. The origin is the middle of the road. */
function Road({ trip: { name, isFromClient, isCaptured }, width, height, font }: RoadProps) {
  const direction = isFromClient ? 1 : -1;
  const hue = name.startsWith("request") ? "orange" : "blue";
  const tcpName = TCP_NAMES[name.replace(" again", "")]!;
  // Six rows on a phone are too thin for a second line.
  const hasRoom = height > 44;
  const end = (direction * (width - 16)) / 2;
  return (
    <>
      <Panel
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        hue={isCaptured ? "bad" : undefined}
      />
      <Chip x={end * -0.48} y={hasRoom ? -0.6 * font : 0} text={name} hue={hue} size={font} />
      {hasRoom && (
        <Text x={end * -0.48} y={0.95 * font} text={tcpName} size={Math.max(13, font - 3)} />
      )}
      {!isCaptured && <Arrow from={[0.6 * end, 0]} to={[end, 0]} hue={hue} width={4} />}
      <At x={0.3 * end} y={0.4 * height} scale={height / 68}>
        {isCaptured ? (
          <Captives count={1} hue={hue} direction={direction} isCaptured />
        ) : (
          <Messenger hue={hue} direction={direction} />
        )}
      </At>
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [captured, setCaptured] = useState<readonly string[]>([]);
  const outcome = handshake(captured);
  const { trips, isClientOpen, isServerOpen } = outcome;
  const [font, size, side] = width > 500 ? [19, 116, 170] : [13, 60, 88];
  const [top, ground] = [34, 0.62 * height];
  const row = (height - top - 2.8 * font) / Math.max(MIN_ROWS, trips.length);
  const isAsked = trips.some(({ isFromClient }) => !isFromClient);
  const bankSays = isServerOpen
    ? "We’re\nconnected!"
    : isAsked
      ? "No answer.\nI give up."
      : "Nobody\ncalled.";
  // A move changes everything after it, so the later captures are forgotten.
  const toggle = (index: number) =>
    setCaptured(
      trips
        .slice(0, index + 1)
        .filter(({ isCaptured }, i) => isCaptured !== (i === index))
        .map(({ name }) => name),
    );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={ground} width={width} height={height - ground} fill={SCENERY.grass} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <At x={side / 2 + 2} y={ground - 0.3 * size}>
        <Person id="g1" size={size} mood={isClientOpen ? "happy" : "sad"} />
        <Emblem name="mobile-phone" x={0.42 * size} y={0.28 * size} size={0.42 * size} />
        <Bubble
          y={-0.56 * size}
          text={isClientOpen ? "We’re\nconnected!" : "No answer.\nI give up."}
          hue={isClientOpen ? "good" : "bad"}
          size={font}
        />
        <Chip y={size / 2 + font} text="g1" hue="cyan" look="solid" size={font} />
      </At>
      <At x={width - side / 2 - 2} y={ground - 0.3 * size}>
        <Emblem name="bank" size={size} />
        <Bubble y={-0.56 * size} text={bankSays} hue={isServerOpen ? "good" : "bad"} size={font} />
        <Chip y={size / 2 + font} text="Bank" hue="indigo" look="solid" size={font} />
      </At>
      {trips.map((trip, i) => (
        <At key={i} x={width / 2} y={top + (i + 0.5) * row}>
          <Pressable
            label={`${trip.isCaptured ? "Release" : "Capture"} ${trip.name}`}
            onPress={() => toggle(i)}
          >
            <Road trip={trip} width={width - 2 * side - 12} height={row - 5} font={font} />
          </Pressable>
        </At>
      ))}
      <Chip
        x={width / 2}
        y={height - 1.4 * font}
        size={font}
        look="solid"
        {...verdictOn(outcome)}
      />
      <Cheer when={isClientOpen && !isServerOpen} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice’s phone sends a request, the bank sends ack 1, and her phone sends ack 2. Each side retries once.",
  Picture,
} satisfies Drawing<null>;
