/** The final challenge's plan: how one phone gossips in each half of the night. */
import {
  Arrow,
  At,
  Emblem,
  Handle,
  Head,
  hueOf,
  Panel,
  Text,
  useEnvironment,
} from "../../kit/index.ts";

/** The options of each question, in the order that `final-challenge.md` lists them. */
const FAN_OUTS = [1, 2, 5];
const MODES = [
  { name: "push", verb: "Tell" },
  { name: "pull", verb: "Ask" },
  { name: "both", verb: "Tell or ask" },
] as const;

const HALVES = ["First", "Second"] as const;
type HalfName = (typeof HALVES)[number];

function choicesFor(half: HalfName, plan: readonly number[]) {
  const [modeIndex = 0, peersIndex = 0] = plan.slice(half === "First" ? 0 : 2);
  return { mode: MODES[modeIndex]!, count: FAN_OUTS[peersIndex]! };
}

export const describePlaybook = (plan: readonly number[]): string =>
  HALVES.map((half) => {
    const { mode, count } = choicesFor(half, plan);
    return `${half} half: ${mode.verb} ${count} peer${count > 1 ? "s" : ""} per round.`;
  }).join(" ");

function Half({ half, isWide }: { readonly half: HalfName; readonly isWide: boolean }) {
  const { plan = [], dialFor } = useEnvironment();
  const { mode, count } = choicesFor(half, plan);
  const [modeSetting, peersSetting] = [`${half} mode`, `${half} fan-out`];
  const [hasMode, hasPeers] = [dialFor(modeSetting) !== null, dialFor(peersSetting) !== null];
  const [width, height, size, font] = isWide ? [210, 232, 30, 17] : [114, 172, 18, 13];
  // The panel closes up around a control that is still locked.
  const lift = hasMode ? 0 : isWide ? 44 : 38;
  const [toggle, phone, row, slider] = isWide
    ? [60 - lift, 117 - lift, 185 - lift, 216 - lift]
    : [50 - lift, 92 - lift, 130 - lift, 158 - lift];
  const pitch = width / 5.6;
  const modeAt = (i: number) => 0.32 * width * (i - 1);
  const peersAt = (i: number) => (FAN_OUTS[i]! - 3) * pitch;
  return (
    <At y={(lift - height) / 2} opacity={hasPeers ? 1 : 0.6}>
      <Panel x={-width / 2} y={0} width={width} height={hasPeers ? height - lift : row + 10} />
      <Text y={font} text={`${half} half`} size={font} />
      <Text
        y={toggle + 1.6 * font}
        text={`${mode.verb} ${count}${isWide ? ` peer${count > 1 ? "s" : ""}` : ""}`}
        size={font}
      />
      <Emblem name="mobile-phone" y={phone - 4} size={size} />
      {!hasPeers && <Emblem name="locked" x={0.35 * width} y={phone - 4} size={size} />}
      {[0, 1, 2, 3, 4].map((i) => {
        const x = (i - 2) * pitch;
        const isQuestion = mode.name === "pull";
        const path = { from: [0.2 * x, phone + size / 2], to: [x, row - 1.15 * size] } as const;
        return (
          <At key={i} opacity={i < count ? 1 : 0.2}>
            {i < count && (
              <Arrow {...path} hue={isQuestion ? "orange" : hueOf("Oslo")} width={2.5} />
            )}
            {i < count && mode.name === "both" && (
              <Arrow {...path} hue="orange" width={2.5} isDashed />
            )}
            <Head look={i + 1} x={x} y={row - 0.55 * size} size={size} mood="neutral" />
          </At>
        );
      })}
      {hasPeers &&
        FAN_OUTS.map((peers, i) => (
          <Text
            key={peers}
            x={peersAt(i)}
            y={slider - 21}
            text={`${peers}`}
            size={13}
            hue={peers === count ? "blue" : "gray"}
          />
        ))}
      <Handle setting={peersSetting} at={(i) => [peersAt(i), slider]} />
      {hasMode &&
        MODES.map(({ name }, i) => (
          <Text
            key={name}
            x={modeAt(i)}
            y={toggle - 21}
            text={isWide && name === "both" ? "push-pull" : name}
            size={13}
            hue={name === mode.name ? "blue" : "gray"}
          />
        ))}
      <Handle setting={modeSetting} at={(i) => [modeAt(i), toggle]} />
    </At>
  );
}

/** Draws both halves side by side, around the origin. */
export function Playbook({ isWide }: { readonly isWide: boolean }) {
  return HALVES.map((half, i) => (
    <At key={half} x={(i - 0.5) * (isWide ? 222 : 118)}>
      <Half half={half} isWide={isWide} />
    </At>
  ));
}
