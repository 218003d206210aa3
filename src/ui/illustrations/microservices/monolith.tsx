/** The store as one program and as four services. The learner tries the same events on both designs. */
import { useState, type ReactNode } from "react";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Explained,
  Mark,
  Panel,
  Text,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Database, EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";

/** Each event's button, what it does to the monolith and to the services, and whether the services do better. */
const EVENTS = {
  update: ["Update\nPayments", "Redeploy the\nwhole store", "Redeploy only\nPayments", true],
  scale: ["Scale up\nInventory", "Copy the\nwhole store", "Copy only\nInventory", true],
  cut: [
    "Cut the\nnetwork",
    "Local calls\nstill work",
    "The Shop can’t reach\nthe other services",
    false,
  ],
  decline: [
    "Decline\na card",
    "One transaction\nundoes it all",
    "The item stays reserved\nuntil a saga releases it",
    false,
  ],
} as const;
type Event = keyof typeof EVENTS;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Draws the Shop's calls across the gaps between buildings of this size. The origin is the Shop's corner. */
function Calls({
  width,
  height,
  gap,
  isCut,
}: Size & { readonly gap: number; readonly isCut: boolean }) {
  const routes = [
    [width, height / 2, gap, 0],
    [width / 2, height, 0, gap],
    [width, height, gap, gap],
  ] as const;
  return routes.map(([x, y, dx, dy], i) => (
    <At key={i} x={x} y={y}>
      <Arrow from={[0, 0]} to={[dx, dy]} hue={isCut ? "gray" : "blue"} width={3} />
      {isCut && <Mark kind="cross" x={0.42 * dx} y={0.42 * dy} size={gap > 40 ? 30 : 18} />}
      {!isCut && gap > 40 && (
        <Explained as="Call: a message that crosses the network">
          <Envelope x={0.42 * dx} y={0.42 * dy} size={30} />
        </Explained>
      )}
    </At>
  ));
}

/** Draws a program's building, with its copies behind it, or closed for an update. */
function Program({
  event,
  hue,
  children,
  ...size
}: Size & { readonly event: Event | null; readonly hue: Hue; readonly children: ReactNode }) {
  const { width, height } = size;
  return (
    <>
      {[2, 1].map((copy) => {
        const shift = event === "scale" ? copy * (height > 90 && width > 135 ? 9 : 4) : 0;
        return (
          <At key={copy} x={-shift} y={-shift} opacity={shift ? 1 : 0}>
            <Storefront {...size} hue={hue} />
          </At>
        );
      })}
      <Storefront {...size} hue={hue} isAlarmed={event === "update"} />
      {children}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const { isForChild } = useEnvironment();
  const [tried, setTried] = useState<Event | null>(null);
  const event = isForChild ? null : tried;
  const isWide = width > 500;
  const [size, label] = isWide ? [18, 16] : [13, 13];
  const [top, tall] = [0.14 * height, (isForChild ? 0.8 : 0.55) * height];
  const [one, four] = [isWide ? 28 : 16, (isWide ? 0.42 : 0.43) * width];
  const whole = { width: four - one - (isWide ? 64 : 28), height: tall };
  const lot = (width - four - 14) / 2;
  const gap = isWide ? 56 : 20;
  const part = { width: lot - gap / 2 - 2, height: (tall - gap) / 2 };
  const icon = isWide ? 44 : isForChild ? 42 : 28;
  const [pitch, button] = [(width - 8) / 4, isWide ? 54 : 44];
  const target = event === "update" ? "pay" : event === "scale" ? "stock" : null;
  /** Draws what a part of the store is doing. Among the services, undoing a declined order is a separate step. */
  const contents = (id: string, emblem: string, isAlone: boolean) =>
    event === "decline" && id === "pay" ? (
      <Chip text="declined" hue="bad" look="solid" size={label} />
    ) : event === "decline" && id === "stock" && isAlone ? (
      <>
        <Chip
          y={-0.14 * part.height}
          text="1. reserved"
          hue="warning"
          look="solid"
          size={isWide ? 14 : 13}
        />
        <Chip
          y={0.14 * part.height}
          text="2. released"
          hue="good"
          look="solid"
          size={isWide ? 14 : 13}
        />
      </>
    ) : event === "decline" && id === "stock" ? (
      <Chip text="released" hue="good" look="solid" size={label} />
    ) : (
      <Emblem
        name={event === "update" && (!isAlone || id === target) ? "construction" : emblem}
        size={icon}
      />
    );
  return (
    <>
      <Floor width={width} height={height} />
      <Text x={one + whole.width / 2} y={0.38 * top} text="Monolith" size={1.2 * size} />
      <Text x={four + (isWide ? lot : 48)} y={0.38 * top} text="Microservices" size={1.2 * size} />
      <ExampleTag x={width - 6} y={0.34 * top} anchor="end" size={13} />
      <At x={one} y={top}>
        <Program {...whole} hue="orange" event={event}>
          {!isForChild && (
            <Explained as="Database: where a program keeps its data">
              <Database x={whole.width / 2} y={0.53 * tall} scale={icon / 22} />
            </Explained>
          )}
          {Object.entries(EMBLEMS).map(([id, emblem], i) => (
            <At key={id} x={(i % 2 ? 0.71 : 0.29) * whole.width} y={(i < 2 ? 0.26 : 0.8) * tall}>
              {contents(id, emblem, false)}
            </At>
          ))}
        </Program>
      </At>
      <Arrow
        from={[one + whole.width + 5, top + tall / 2]}
        to={[four - 5, top + tall / 2]}
        width={isWide ? 7 : 3}
      />
      {Object.entries(EMBLEMS).map(([id, emblem], i) => {
        const hasNews = event === "decline" && (id === "pay" || id === "stock");
        return (
          <At
            key={id}
            x={four + (part.width + gap) * (i % 2) + 4}
            y={top + Math.floor(i / 2) * (part.height + gap)}
          >
            <Program
              {...part}
              hue={id === "shop" ? "orange" : hueAt(id)}
              event={id === target ? event : null}
            >
              <Text
                x={part.width / 2}
                y={isWide ? 28 : 23}
                text={id === "recs" && !isWide && !isForChild ? "Recs" : id}
                size={label}
              />
              <At x={(isForChild || hasNews ? 0.5 : 0.3) * part.width} y={0.68 * part.height}>
                {contents(id, emblem, true)}
              </At>
              {!isForChild && !hasNews && (
                <Database x={0.72 * part.width} y={0.68 * part.height} scale={icon / 36} />
              )}
            </Program>
          </At>
        );
      })}
      <At x={four + 4} y={top}>
        <Calls {...part} gap={gap} isCut={event === "cut"} />
      </At>
      {!isForChild && (
        <>
          <g aria-live="polite">
            {event ? (
              ([1, 2] as const).map((side) => (
                <At key={side} x={(side === 1 ? one : four + 4) + 0.7 * size} y={0.765 * height}>
                  <Mark
                    kind={EVENTS[event][3] === (side === 2) ? "check" : "cross"}
                    size={1.5 * size}
                  />
                  <Text x={1.2 * size} anchor="start" text={EVENTS[event][side]} size={size} />
                </At>
              ))
            ) : (
              <Text
                x={width / 2}
                y={0.775 * height}
                text="Pick an event. Which design handles it better?"
                size={size}
              />
            )}
          </g>
          {(Object.keys(EVENTS) as Event[]).map((name, i) => (
            <At key={name} x={4 + pitch * (i + 0.5)} y={height - button / 2 - 8}>
              <Pressable label={EVENTS[name][0].replace("\n", " ")} onPress={() => setTried(name)}>
                <Panel
                  x={4 - pitch / 2}
                  y={-button / 2}
                  width={pitch - 8}
                  height={button}
                  hue={name === event ? "orange" : "blue"}
                />
                <Text
                  text={isWide ? EVENTS[name][0].replace("\n", " ") : EVENTS[name][0]}
                  size={isWide ? 17 : 13}
                />
              </Pressable>
            </At>
          ))}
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
  describe: () =>
    "One program with one database becomes four services, each with its own. They can be updated and scaled separately, but their calls cross the network, and no transaction covers them all.",
  Picture,
} satisfies Drawing<null>;
