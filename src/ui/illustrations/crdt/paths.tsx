/** One row per replica, with each state that its counter went through. */
import type { Paths } from "../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  Panel,
  Person,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueOfReplica } from "./parts/Contents.tsx";

/** A row has room for this many states. */
const MAX_STATES = 4;
const WRITERS = ["n1", "n2"];

interface StateProps {
  readonly state: Point;
  readonly isWide: boolean;
}

/** Draws a small board with a counter's two entries. */
function State({ state, isWide }: StateProps) {
  const sign = useEnvironment().isForChild ? " " : " = ";
  const [x, y] = isWide ? [54, 36] : [25, 24];
  return (
    <>
      <Panel x={-x} y={-y} width={2 * x} height={2 * y} />
      {WRITERS.map((id, i) => (
        <At key={id} y={(i - 0.5) * 0.85 * y}>
          <Text
            x={isWide ? -24 : 0}
            text={`${id}${sign}${state[i]}`}
            hue={state[i] ? hueOfReplica(id) : "gray"}
            weight={state[i] ? 800 : 400}
            size={isWide ? 17 : 13}
          />
          {isWide &&
            Array.from({ length: Math.min(2, state[i]!) }, (_, k) => (
              <Emblem key={k} name="red-heart" x={14 + 22 * k} size={22} />
            ))}
        </At>
      ))}
    </>
  );
}

/** Draws the people whose likes are new in a state. */
function Fans({ before, state, isWide }: StateProps & { readonly before: Point }) {
  const fans = ["c1", "c2"].filter((_, i) => state[i] !== before[i]);
  const size = isWide ? 62 : 38;
  return fans.map((id, i) => (
    <Person
      key={id}
      id={id}
      mood="happy"
      x={(i - (fans.length - 1) / 2) * size}
      y={-size / 2 - 2}
      size={size}
    />
  ));
}

function Picture({ facts, width, height, messages }: PictureProps<Paths>) {
  const paths = Object.entries(facts).map(([id, path]) => ({
    id,
    states: path.slice(-MAX_STATES),
  }));
  const isWide = width > 500;
  const [margin, gap, size] = isWide ? [74, 58, 17] : [36, 27, 13];
  const row = height / paths.length;
  const isAgreed = new Set(paths.map(({ states }) => states.at(-1)?.join())).size === 1;
  const likesAt = (id: string) => facts[id]?.at(-1)?.reduce((a, b) => a + b) ?? 0;
  const isBehind = (id: string) => paths.some((other) => likesAt(other.id) > likesAt(id));
  const yOf = (id: string) => (paths.findIndex((path) => path.id === id) + 0.6) * row;
  return (
    <>
      {paths.map(({ id }, i) => (
        <rect
          key={id}
          y={i * row + 2}
          width={width}
          height={row - 4}
          rx={10}
          style={{ fill: tint(hueOfReplica(id), 0.16) }}
        />
      ))}
      {isAgreed && (
        <At x={width - margin}>
          <Panel x={-gap - 5} y={4} width={2 * gap + 10} height={height - 8} hue="good" />
          <Text y={0.18 * row} text="Same!" hue="good" size={1.2 * size} />
          {paths.slice(1).map(({ id }, i) => (
            <Text key={id} y={(i + 1.1) * row} text="=" hue="good" size={2.4 * size} />
          ))}
        </At>
      )}
      {messages
        .filter(
          ({ fate, from, to, label }) =>
            fate === "flying" && label !== "ack" && to in facts && likesAt(from) > likesAt(to),
        )
        .map(({ id, from, to, progress }) => (
          <Envelope
            key={id}
            x={width - margin}
            y={yOf(from) + (yOf(to) - yOf(from)) * (0.3 + 0.7 * progress)}
            hue={hueOfReplica(from)}
            size={2 * size}
          />
        ))}
      {paths.map(({ id, states }) => {
        // A replica that is behind keeps the last column free for the merge that it still needs.
        const step = (width - 2 * margin) / Math.max(1, states.length - (isBehind(id) ? 0 : 1));
        const [hue, own] = [hueOfReplica(id), WRITERS.indexOf(id)];
        return (
          <At key={id} y={yOf(id)}>
            <Chip
              x={margin - gap + 3}
              y={-0.41 * row}
              anchor="start"
              text={`${id}’s path`}
              hue={hue}
              look="solid"
              size={size}
            />
            {states.map((state, k) => (
              <At key={k} x={margin + k * step}>
                {k > 0 && (
                  <>
                    <Arrow
                      from={[-step, 0]}
                      to={[0, 0]}
                      gap={gap}
                      hue={hue}
                      width={isWide ? 4 : 3}
                    />
                    <At x={-step / 2 - 4}>
                      <Fans before={states[k - 1]!} state={state} isWide={isWide} />
                    </At>
                    <Text
                      x={-step / 2 - 2}
                      y={size + 2}
                      text={state[own] === states[k - 1]![own] ? "merge" : "like"}
                      size={size}
                    />
                  </>
                )}
                <State state={state} isWide={isWide} />
              </At>
            ))}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    Object.entries(facts)
      .map(
        ([id, path]) =>
          `${id} went through ${path.map((state) => state.join(" + ")).join(", then ")}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Paths>;
