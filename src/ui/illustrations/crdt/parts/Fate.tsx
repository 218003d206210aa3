/** What a merge did with a client's update. Each origin is level with the client, who is `size` tall. */
import type { Item } from "../../../../protocols/crdt/party.ts";
import { Chip, Emblem, Mark } from "../../kit/index.ts";
import { emblemOfWord, Theme } from "./Emblems.tsx";

interface FateProps {
  readonly size: number;
  readonly font: number;
}

export function Lost({ value, size, font }: FateProps & { readonly value: string }) {
  return (
    <>
      <Theme title={value} y={-0.26 * size} size={0.5 * size} />
      <Emblem name="wastebasket" y={0.1 * size} size={0.66 * size} />
      <Chip y={0.5 * size + 7} text={`${value} lost`} hue="bad" look="solid" size={font} />
    </>
  );
}

export function Kept({ item: { text, count }, size, font }: FateProps & { readonly item: Item }) {
  const isLike = text === "like";
  const emblems = isLike ? Math.min(2, count) : 1;
  const name = isLike ? `${count} ${count === 1 ? "like" : "likes"}` : text;
  return (
    <>
      {Array.from({ length: emblems }, (_, i) => (
        <Emblem
          key={i}
          name={emblemOfWord(text) ?? "red-heart"}
          x={0.5 * size * (i - (emblems - 1) / 2)}
          y={0.08 * size}
          size={0.56 * size}
        />
      ))}
      <Mark kind="check" x={0.25 * size * emblems} y={-0.18 * size} size={0.3 * size} />
      <Chip y={0.5 * size + 7} text={`${name} kept`} hue="good" look="solid" size={font} />
    </>
  );
}
