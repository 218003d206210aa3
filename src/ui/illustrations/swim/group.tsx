/** The game as the lab shows it, with all of its traffic. */
import type { Table } from "../../../protocols/swim/table.ts";
import {
  along,
  Arrow,
  Chip,
  Envelope,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { OneWayCut } from "./parts/Cuts.tsx";
import { Game, game, placesOf } from "./parts/Game.tsx";
import { HUES } from "./parts/hues.ts";
import { DETOUR_LENGTH, hueOfMessage, type MessagesProps } from "./parts/Messages.tsx";

const LEGEND = ["ping", "ack", "ping-req"] as const;

/** Returns the messages of one recent indirect probe, through one helper, or else the latest lost message. */
function failingProbeIn(messages: readonly Traveler[]): readonly Traveler[] {
  const losses = messages.filter(({ fate }) => fate === "lost");
  const request = messages.find(({ label, fate }) => label.includes("for me") && fate !== "lost");
  if (!request) return losses.slice(-1);
  const { from: prober, to: helper } = request;
  const target = request.label.split(" ")[1];
  const detour = messages.filter(
    ({ id, from, to }) =>
      id >= request.id &&
      [from, to].includes(helper) &&
      [from, to].some((end) => end === prober || end === target),
  );
  return [
    ...losses.filter(({ from, to }) => from === prober && to === target).slice(-1),
    ...detour.slice(0, DETOUR_LENGTH),
  ];
}

/** Draws the lab's messages: arrows for one probe that is failing, and an envelope for any other message in flight. */
function Traffic({ messages, width, pathOf }: MessagesProps) {
  const failing = failingProbeIn(messages);
  return messages.map((message) => {
    const { id, from, to, label, fate, progress } = message;
    const [path, hue] = [pathOf(from, to), hueOfMessage(label)];
    if (failing.includes(message)) {
      const isLost = fate === "lost";
      const length = isLost ? Math.max(0.3, 0.85 * progress) : progress;
      return <Arrow key={id} {...path} hue={hue} width={3} isLost={isLost} progress={length} />;
    }
    if (fate !== "flying") return null;
    const [x, y] = along(path.from, path.to, progress, path.bend);
    return <Envelope key={id} x={x} y={y} hue={hue} size={width < 500 ? 14 : 20} />;
  });
}

function Picture(props: PictureProps<Table>) {
  const { isNarrow, seats, depth, pathOf } = placesOf(props);
  return (
    <Game
      {...props}
      under={
        <>
          <Traffic {...props} pathOf={pathOf} />
          {!isNarrow &&
            LEGEND.map((kind, i) => (
              <Chip
                key={kind}
                x={props.width - 56}
                y={depth + 78 + 25 * i}
                width={68}
                text={kind}
                hue={HUES[kind]}
                size={13}
              />
            ))}
        </>
      }
      markOf={(a, b, path) => (
        <OneWayCut key={a + b} a={a} b={b} path={path} isNamed={!isNarrow && seats.length < 8} />
      )}
    />
  );
}

export default { ...game, Picture } satisfies Drawing<Table>;
