/** A puzzle in which the learner gives spares to two services, to cut checkout's downtime. */
import { useState } from "react";
import {
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button } from "../kit/Button.tsx";
import { EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";

const SERVICES = [
  { id: "shop", up: 99.9 },
  { id: "stock", up: 99 },
  { id: "pay", up: 99.99 },
  { id: "recs", up: 90 },
] as const;
type Service = (typeof SERVICES)[number];
const SPARES = 2;
/** The length of a year, and the downtime that's allowed in it, in hours. */
const [YEAR, GOAL] = [365 * 24, 2];

const downOf = ({ up }: Service, hasSpare: boolean) => (1 - up / 100) ** (hasSpare ? 2 : 1);

function perYear(down: number): string {
  const hours = down * YEAR;
  if (hours >= 1) return `${hours.toFixed(hours < 10 ? 1 : 0)} hours`;
  return hours < 1 / 60 ? "under 1 min" : `${Math.round(60 * hours)} min`;
}

interface LotProps {
  readonly service: Service;
  readonly hasSpare: boolean;
  readonly size: number;
  readonly text: number;
}

/** Draws a service next to the place for its spare. */
function Lot({ service, hasSpare, size, text }: LotProps) {
  const { id, up } = service;
  const odds = `${Number((100 - up).toFixed(2))}%`;
  const rate = hasSpare ? `${odds} × ${odds} down` : `${up}% up`;
  const shortRate = `${up}%${hasSpare && id !== "recs" ? " each" : ""}`;
  const area = { width: 1.6 * size, height: size };
  return (
    <>
      <Text
        y={-0.5 * size - text - 3}
        text={`${id}: ${size > 50 ? rate : shortRate}`}
        size={text}
      />
      {[true, hasSpare].map((isBuilt, i) => (
        <At key={i} x={size * (1.9 * i - 1.75)} y={-size / 2}>
          {isBuilt ? (
            <Storefront {...area} hue={id === "shop" ? "orange" : hueAt(id)} />
          ) : (
            <Panel x={0} y={0} {...area} hue="blue" isDashed />
          )}
          {isBuilt ? (
            <Emblem name={EMBLEMS[id]} x={0.8 * size} y={size / 2 + 5} size={0.66 * size} />
          ) : (
            <Text x={0.8 * size} y={size / 2} text="+ spare" hue="blue" size={text} />
          )}
        </At>
      ))}
      <Text
        y={0.5 * size + text}
        text={`down ${perYear(downOf(service, hasSpare))} a year`}
        size={text}
        weight={500}
        hue={hasSpare ? "good" : undefined}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [spares, setSpares] = useState<readonly string[]>([]);
  const [size, text] = width > 500 ? [72, 18] : [42, 13];
  const down =
    1 -
    SERVICES.filter(({ id }) => id !== "recs").reduce(
      (up, one) => up * (1 - downOf(one, spares.includes(one.id))),
      1,
    );
  const isWon = down * YEAR <= GOAL;
  const remark = spares.includes("recs")
    ? "Orders don’t need recs!"
    : `The goal is under ${GOAL} hours.`;
  const toggle = (id: string) =>
    setSpares(
      spares.includes(id) ? spares.filter((one) => one !== id) : [...spares, id].slice(-SPARES),
    );
  const { nameOf } = useEnvironment();
  return (
    <>
      <Floor width={width} height={height} />
      <Text
        x={14}
        y={20}
        anchor="start"
        text={`Spares left: ${SPARES - spares.length}`}
        size={text}
      />
      <Cheer when={isWon} />
      <ExampleTag x={width - 10} y={20} anchor="end" size={13} />
      {SERVICES.map((service, i) => (
        <At
          key={service.id}
          x={width * (0.255 + 0.49 * (i % 2))}
          y={38 + height * (i < 2 ? 0.165 : 0.51)}
        >
          <Button
            label={`${spares.includes(service.id) ? "Remove the" : "Add a"} spare for ${nameOf(service.id)}`}
            width={0.475 * width}
            height={0.325 * height}
            onPress={() => toggle(service.id)}
          >
            <Lot service={service} hasSpare={spares.includes(service.id)} size={size} text={text} />
          </Button>
        </At>
      ))}
      <At x={0.16 * width} y={0.89 * height}>
        <Person look={2} size={1.2 * size} mood={isWon ? "happy" : "sad"} />
        <g aria-live="polite">
          <Bubble
            x={0.6 * size}
            side="right"
            text={`Checkout is down ${perYear(down)} a year.\n${isWon ? "You met the goal!" : remark}`}
            hue={isWon ? "good" : "bad"}
            size={width > 500 ? 22 : 13}
          />
        </g>
        {isWon && <Emblem name="party-popper" x={-0.9 * size} size={0.8 * size} />}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, two services can get a spare. Availabilities: ${SERVICES.map(({ id, up }) => `${id} ${up}%`).join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
