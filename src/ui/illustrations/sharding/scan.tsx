/** The counters with the packages of a range scan, and the customer's list, which fills up as they answer. */
import { useState } from "react";
import type { Sorting } from "../../../protocols/sharding/crowds.ts";
import {
  Arrow,
  At,
  Bubble,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Booth, Card, extraLook, hueOfShard, Room } from "./parts/Booth.tsx";
import { PANDA } from "./parts/index-writes.ts";

function Scan({ facts, width, height, messages }: PictureProps<Sorting>) {
  const { counters, parcels, isHashed } = facts;
  const [crashed, setCrashed] = useState<string | null>(null);
  const isWide = width > 500;
  const [booth, size, card, tall] = isWide ? [212, 17, 62, 30] : [172, 13, 37, 21];
  const [track, slot] = [width / 4, isWide ? 76 : 56];
  const [list, customer] = isWide ? [height - 46, 322] : [height - 26, 259];
  const keysOn = (id: string) => parcels.filter(({ owner }) => owner === id);
  const between = (a: string, b: string) =>
    messages.findLast(({ from, to }) => from === a && to === b);
  const hasAnswered = (id: string) =>
    id !== crashed &&
    (between(id, "web")?.progress ?? (between("web", id) === undefined ? 1 : 0)) === 1;
  const asked = counters.filter(({ id }) => keysOn(id).length > 0).length;
  const missing = crashed === null ? 0 : keysOn(crashed).length;
  const isComplete = parcels.every(({ owner }) => hasAnswered(owner));
  const outcome = missing > 0 ? "bad" : isComplete && asked === 1 ? "good" : undefined;
  return (
    <>
      <Room width={width} height={height} floor={booth + 4} outcome={outcome} />
      {counters.map(({ id, ranges }, i) => {
        const own = keysOn(id);
        const isDown = id === crashed;
        const [x, hue] = [track * (i + 0.5), hueOfShard(id)];
        const start = [width / 2 + (i - 1.5) * 14, customer - 2.3 * size] as const;
        const end = [x, booth + 18] as const;
        const [request, reply] = [between("web", id), between(id, "web")];
        const way = reply ? 1 - reply.progress : (request?.progress ?? 0);
        const action = isDown ? "Restart" : "Crash";
        return (
          <g key={id}>
            <g opacity={isDown ? 0.4 : 1}>
              <Booth
                id={id}
                x={x}
                y={12}
                width={track - (isWide ? 16 : 4)}
                height={booth}
                mood={isDown || own.length === 0 ? "asleep" : "happy"}
              >
                <Text
                  y={isWide ? 12 : 18}
                  text={`${isHashed ? "hashes" : "keys"}${isWide ? " " : "\n"}${ranges[0]?.text ?? ""}`}
                  size={isWide ? 15 : 13}
                  hue={hue}
                />
                {own.map(({ key, slot: hash }, n) => (
                  <At
                    key={key}
                    x={isHashed ? 0 : ((n % 2) - 0.5) * (card + 3)}
                    y={(isWide ? 42 : 46) + (tall + 2) * (isHashed ? n : Math.floor(n / 2))}
                  >
                    <Card
                      text={isHashed ? `${key} → ${hash}` : String(key)}
                      width={isHashed ? 2 * card + 3 : card}
                      height={tall}
                      size={size}
                      hue={hue}
                    />
                  </At>
                ))}
              </Booth>
            </g>
            <At x={x + (isWide ? 24 : 0)} y={booth - (isWide ? 20 : 11)}>
              <Button
                label={`${action} ${"ABCD".charAt(i)}`}
                width={isWide ? 78 : 62}
                height={isWide ? 32 : 26}
                onPress={() => setCrashed(isDown ? null : id)}
              >
                <Text text={action} hue="blue" size={isWide ? 15 : 13} />
              </Button>
            </At>
            {own.length > 0 && (
              <Arrow from={start} to={end} hue={isDown ? "bad" : hue} width={3.5} />
            )}
            {own.length > 0 && isDown && <Mark kind="alert" x={x} y={booth + 26} size={24} />}
            {own.length > 0 && !isDown && way > 0 && (
              <Envelope
                x={start[0] + way * (end[0] - start[0])}
                y={start[1] + way * (end[1] - start[1])}
                hue={hue}
                size={1.7 * size}
              />
            )}
          </g>
        );
      })}
      <Person
        look={extraLook(4)}
        shirt="blue"
        mood={missing > 0 ? "sad" : !isComplete ? "neutral" : asked > 1 ? "worried" : "happy"}
        x={width / 2}
        y={customer}
        size={3.8 * size}
      />
      <Text
        x={width / 2 - 3 * size}
        y={customer}
        anchor="end"
        text={`${asked} request${asked > 1 ? "s" : ""}`}
        size={isWide ? 23 : 16}
      />
      <Bubble
        x={width / 2 + 2 * size}
        y={customer}
        side="right"
        text={
          missing > 0
            ? `I’m missing ${missing}!`
            : !isComplete
              ? "Still waiting…"
              : crashed !== null
                ? `I didn’t need ${crashed}!`
                : asked > 1
                  ? "I asked everyone!"
                  : "All in one stop!"
        }
        hue={outcome}
        size={size}
      />
      <At x={width / 2} y={list}>
        <Panel
          x={(-slot * parcels.length) / 2 - 6}
          y={-0.36 * slot - 2}
          width={slot * parcels.length + 12}
          height={0.72 * slot + 4}
          hue="gray"
        />
        {parcels.map(({ key, owner }, i) => (
          <At key={key} x={slot * (i - (parcels.length - 1) / 2)}>
            <Card
              text={hasAnswered(owner) ? String(key) : "?"}
              width={slot - 8}
              height={0.56 * slot}
              size={size + 2}
              hue={hasAnswered(owner) ? hueOfShard(owner) : undefined}
              isDashed={!hasAnswered(owner)}
            />
            {String(key) === PANDA && hasAnswered(owner) && (
              <Emblem name="panda" x={-0.36 * slot} y={-0.42 * slot} size={0.42 * slot} />
            )}
          </At>
        ))}
      </At>
      {crashed !== null && (
        <ExampleTag
          x={isWide ? width - 6 : 6}
          y={isWide ? height - 16 : customer - 16}
          anchor={isWide ? "end" : "start"}
          size={13}
        />
      )}
    </>
  );
}

/** Starts each way of sharding with every shard running. */
const Picture = (props: PictureProps<Sorting>) => (
  <Scan key={String(props.facts.isHashed)} {...props} />
);

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.parcels.map(({ key, owner }) => `${key} is on ${owner}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Sorting>;
