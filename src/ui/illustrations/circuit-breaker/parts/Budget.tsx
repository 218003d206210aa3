/** The first client's retry budget fills up with each request and pays for each retry. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  Arrow,
  At,
  EDGE,
  Emblem,
  Envelope,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { hueFor } from "./Charts.tsx";

export function Budget({ facts: { clients, config }, width, height }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const budget = clients[0]!.budget ?? 0;
  const coins = Math.floor(budget);
  const price = Math.round(1 / config.ratio);
  const progress = Math.round((budget - coins) * price);
  const [coin, note, size] = width > 500 ? [58, 27, 17] : [30, 15, 13];
  const [earn, spend] = [0.14 * width, 0.87 * width];
  const half = (config.saved * coin) / 2;
  const [y, low] = [0.42 * height, 0.78 * height];
  const unit = isForChild ? "sticker" : "coin";
  return (
    <>
      <Text x={width / 2} y={0.13 * height} text={`c1’s ${unit}s`} size={size} />
      {Array.from({ length: price }, (_, i) => (
        <At
          key={i}
          x={earn + note * ((i % 5) - 2)}
          y={y + 0.8 * note * (Math.floor(i / 5) - 0.5)}
          opacity={i < progress ? 1 : 0.3}
        >
          <Envelope size={0.9 * note} hue={hueFor(false)} />
        </At>
      ))}
      <Text
        x={earn}
        y={low}
        text={`${price} ${isForChild ? "orders" : "requests"}\nearn 1 ${unit}`}
        size={size}
      />
      <Arrow from={[earn + 2.5 * note, y]} to={[width / 2 - half, y]} gap={2} hue={hueFor(false)} />
      {Array.from({ length: config.saved }, (_, i) => (
        <At key={i} x={width / 2 - half + coin * (i + 0.5)} y={y}>
          <At opacity={i < coins ? 1 : 0.2}>
            <Emblem name="coin" size={coin} />
          </At>
          {i >= coins && (
            <circle
              r={0.42 * coin}
              strokeWidth={2}
              strokeDasharray="4 5"
              style={{ fill: "none", stroke: EDGE }}
            />
          )}
        </At>
      ))}
      <Text
        x={width / 2}
        y={low}
        text={coins > 0 ? `${coins} left` : "None left!"}
        hue={coins > 0 ? "good" : "bad"}
        size={1.3 * size}
      />
      <Arrow from={[width / 2 + half, y]} to={[spend - 1.2 * note, y]} gap={2} hue={hueFor(true)} />
      <At x={spend} y={y} opacity={coins > 0 ? 1 : 0.3}>
        <Envelope size={2 * note} hue={hueFor(true)} />
      </At>
      <Text
        x={spend}
        y={low}
        text={isForChild ? "1 extra note\ncosts 1" : "1 retry\ncosts 1 coin"}
        size={size}
      />
    </>
  );
}
