/** The final challenge's controls: a request's attempts as envelopes, and a button for each unlocked defense. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  At,
  Clickable,
  Emblem,
  Envelope,
  Handle,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { hueFor, SECOND } from "./Charts.tsx";
import { attemptsLabel, DEMAND } from "./Demand.tsx";

/** The row has room for the handle and seven attempts, because final-challenge.md offers up to six retries. */
const PLACES = 8;

/** Draws the controls below the origin, as a panel or as a single line. */
export function Plan({ facts: { retries, clients, config }, width, height }: PictureProps<Store>) {
  const { actionOn } = useEnvironment();
  const { breaker, budget } = clients[0]!;
  const isPanel = height > DEMAND;
  const [button, size] = width > 500 ? [130, 17] : [94, 13];
  const left = isPanel ? 12 : 5.4 * size;
  const row = isPanel ? 0.12 * height : 0;
  const tall = isPanel ? height - 24 : height - 3;
  const openTime = `${config.sleepWindow / SECOND} s`;
  const defenses = [
    { label: "Budget", emblem: "coin", isOn: budget !== null, value: "on" },
    { label: "Breaker", emblem: "high-voltage", isOn: breaker !== null, value: openTime },
  ].filter(({ label }) => actionOn({ type: "choice", label }));
  const pitch = (width - defenses.length * button - 26 - left) / PLACES;
  return (
    <At y={height / 2 + (isPanel ? 0 : 3)}>
      <Text x={12} y={-2 * row} anchor="start" size={size} text={attemptsLabel(retries, isPanel)} />
      <Handle setting="set retries" at={(count) => [left + pitch * (count + 1) + 12, row]} />
      <g pointerEvents="none">
        {Array.from({ length: 1 + retries }, (_, i) => (
          <Envelope
            key={i}
            x={left + pitch * (i + 0.5)}
            y={row}
            size={Math.min(height, 0.88 * pitch)}
            hue={hueFor(i > 0)}
          />
        ))}
      </g>
      {defenses.map(({ label, emblem, isOn, value }, i) => (
        <At key={label} x={width - 4 - (defenses.length - 0.5 - i) * (button + 6)}>
          <Clickable
            subject={{ type: "choice", label }}
            x={-button / 2}
            y={-tall / 2}
            width={button}
            height={tall}
          >
            {isPanel && (
              <At y={-row} opacity={isOn ? 1 : 0.25}>
                <Emblem name={emblem} size={0.5 * tall} />
              </At>
            )}
            <Text y={2.2 * row} text={`${label} ${isOn ? value : "off"}`} size={size} />
          </Clickable>
        </At>
      ))}
    </At>
  );
}
