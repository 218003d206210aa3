/** Eve's key next to the keys that the gateway accepts. The origin is the panel's top left corner. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Explained,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";

/** Draws the valid keys, or an open lock if the gateway doesn't check them. The origin is the top center. */
export function ValidKeys({
  keys,
  height,
  size,
}: Pick<Theater, "keys"> & Record<"height" | "size", number>) {
  return (
    <>
      <Text
        y={0.15 * height}
        text={keys ? "Valid keys" : "No key check!"}
        size={size}
        hue={keys ? undefined : "bad"}
      />
      {!keys && <Emblem name="unlocked" y={0.6 * height} size={0.5 * height} />}
      {Object.entries(keys ?? {}).map(([owner, key], i) => (
        <At key={owner} y={(0.44 + 0.29 * i) * height}>
          <Explained as="API key: a client’s password, sent with every request">
            <Emblem name="key" x={-3.2 * size} size={1.3 * size} />
          </Explained>
          <Text x={-2.2 * size} anchor="start" text={`${owner}: ${key}`} size={size} />
        </At>
      ))}
    </>
  );
}

/** Draws Eve's key, the check that it faces, and the check's result. */
export function KeyCheck({ facts: { keys, visits, gates }, width, height }: PictureProps<Theater>) {
  const { isForChild } = useEnvironment();
  const visit = visits["eve"];
  // The result shows when the gateway decides, before the response reaches Eve.
  const isRefused = visit?.status === "401" || (visit?.status === "waiting" && gates[0]!.isShut);
  const isLetIn = visit?.forwardedAt !== undefined;
  const size = width > 500 ? 19 : 13;
  const hue = isRefused ? "good" : isLetIn ? "bad" : "gray";
  const result = isRefused ? "No match!" : isLetIn ? "Come on in!" : keys && "Any match?";
  return (
    <>
      <At x={0.18 * width}>
        <Text y={0.15 * height} text={isForChild ? "eve’s card" : "eve’s key"} size={size} />
        <At y={0.6 * height} opacity={visit ? 1 : 0.3}>
          <Emblem name="key" x={-1.9 * size} size={2.8 * size} />
          {visit && <Chip anchor="start" text={visit.apiKey} size={size} />}
        </At>
      </At>
      <Arrow
        from={[0.39 * width, 0.64 * height]}
        to={[0.59 * width, 0.64 * height]}
        hue={hue}
        width={4}
      />
      {result && (
        <Chip x={0.49 * width} y={0.38 * height} text={result} hue={hue} look="solid" size={size} />
      )}
      <At x={0.79 * width}>
        <ValidKeys keys={keys} height={height} size={size} />
      </At>
    </>
  );
}
