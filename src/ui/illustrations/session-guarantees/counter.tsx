/** An example in which the learner picks the writes that B fetches, and each token is compared entry by entry. */
import { useState } from "react";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Booth } from "./parts/Booth.tsx";
import { GROUND, Ticket, Vector } from "./parts/Props.tsx";

type Entries = Readonly<Record<string, number>>;

const START: Entries = { n1: 1, n2: 2, n3: 0 };
const SERVERS = Object.keys(START);
const CLIENTS: readonly { readonly id: string; readonly token: Entries }[] = [
  { id: "c1", token: { n1: 3, n2: 2 } },
  { id: "c2", token: { n3: 6 } },
  { id: "c3", token: { n1: 2, n3: 3 } },
];
/** `writes` has the numbers of a server's writes. C skips 1 and 4, because it had already seen A1 and A4. */
const PEERS = [
  { id: "n1", name: "A", writes: [1, 2, 3, 4, 5] },
  { id: "n3", name: "C", writes: [2, 3, 5, 6, 7] },
];
const [GOAL, MAX_FETCHED] = [2, 4];

const covers = (seen: Entries, token: Entries): boolean =>
  Object.entries(token).every(([id, number]) => seen[id]! >= number);

function Client({
  id,
  token,
  seen,
  size,
}: (typeof CLIENTS)[number] & { readonly seen: Entries; readonly size: number }) {
  const isServed = covers(seen, token);
  const { nameOf } = useEnvironment();
  const missing = Object.entries(token).flatMap(([by, number]) =>
    seen[by]! < number ? `${nameOf(by)}${number}` : [],
  );
  const hues = Object.fromEntries(
    Object.entries(token).map(
      ([by, number]) => [by, seen[by]! >= number ? "good" : "warning"] as const,
    ),
  );
  return (
    <>
      <At scale={size / 13}>
        <Ticket />
        <Vector ids={SERVERS} vector={token} hues={hues} />
      </At>
      <Person id={id} mood={isServed ? "happy" : "worried"} y={3.6 * size} size={4.4 * size} />
      <Emblem
        name={isServed ? "party-popper" : "hourglass-not-done"}
        x={3 * size}
        y={4 * size}
        size={2 * size}
      />
      <Text
        y={6.5 * size}
        text={isServed ? "served" : `waits for ${missing.join(", ")}`}
        hue={isServed ? "good" : "warning"}
        size={Math.max(13, 0.8 * size)}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  const [seen, setSeen] = useState(START);
  const step = 0.116 * width;
  const xOf = (place: number) => 0.385 * width + step * place;
  const fetched = PEERS.flatMap(({ id, writes }) =>
    writes.filter((number) => number > START[id]! && number <= seen[id]!),
  ).length;
  const served = CLIENTS.filter(({ token }) => covers(seen, token)).length;
  const isWon = served >= GOAL && fetched <= MAX_FETCHED;
  const score = { y: height - 1.3 * size, size, look: isWon ? "solid" : "soft" } as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={isWon ? SCENERY.grass : GROUND} />

      <Scenery width={width} height={0.5 * height} rx={12} fill={SCENERY.sky} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      <At x={0.175 * width} y={0.29 * height} scale={size / 13}>
        <Booth
          counter={{ id: "n2", seen, copies: {}, isBehind: served < GOAL }}
          isHidden={false}
          clerk={5}
          hasCalendar={false}
        >
          <Vector ids={SERVERS} vector={seen} hues={{}} />
        </Booth>
      </At>
      {PEERS.map(({ id, name, writes }, row) => (
        <At key={id} y={(0.185 + 0.215 * row) * height}>
          <Text
            x={xOf(0) + 4}
            y={-1.7 * size}
            anchor="start"
            text={`Drag to fetch from ${name}`}
            size={size}
          />
          {writes.map((number, i) => (
            <Chip
              key={number}
              x={xOf(i + 0.5)}
              text={`${name}${number}`}
              width={step - 8}
              hue={number > START[id]! ? "blue" : "gray"}
              look={number <= seen[id]! ? "solid" : "open"}
              size={size}
            />
          ))}
          <Thumb
            dial={createDial(
              `The latest write from ${name}`,
              [START[id]!, ...writes.filter((number) => number > START[id]!)],
              [seen[id]!, (number) => setSeen((old) => ({ ...old, [id]: number }))],
            )}
            at={(number) => [xOf(writes.indexOf(number) + 1), 1.65 * size]}
          />
        </At>
      ))}
      {CLIENTS.map((client, i) => (
        <At
          key={client.id}
          x={(width * (i + 0.5)) / CLIENTS.length}
          y={(width > 500 ? 0.565 : 0.6) * height}
        >
          <Client {...client} seen={seen} size={size} />
        </At>
      ))}
      <Chip
        {...score}
        x={0.27 * width}
        text={`Served: ${served} (goal: ${GOAL})`}
        hue={served >= GOAL ? "good" : "gray"}
      />
      <Chip
        {...score}
        x={0.73 * width}
        text={`Fetched: ${fetched} (max ${MAX_FETCHED})`}
        hue={fetched > MAX_FETCHED ? "bad" : isWon ? "good" : "gray"}
      />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: B has A1 and B2. Alice’s token needs A3 and B2, Bob’s needs C6, and Carol’s needs A2 and C3. A has A1 to A5, and C has C2, C3, C5, C6, and C7. Serve two of them by fetching at most four writes.",
  Picture,
} satisfies Drawing<object>;
