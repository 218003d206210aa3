import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import { At, Emblem, Explained, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { totalOf } from "./Details.tsx";

const COLUMNS = 10;

/** Draws a lone agent's work, centered on the origin: the dishes that it has translated, its pay, or a baker's finished cakes. */
export function Workbench({
  facts: { dishes, contractors, state, detail, charges },
  width,
  height,
}: PictureProps<Restaurant>) {
  const { isForChild, nodeOf } = useEnvironment();
  const { id, tickets } = contractors[0]!;
  const size = Math.max(20, height);
  const cakes = isForChild ? tickets.filter((ticket) => ticket.state === "completed") : [];
  if (cakes.length > 0)
    return cakes.map(({ number }, i) => (
      <Emblem
        key={number}
        name="birthday-cake"
        x={1.1 * size * (i - (cakes.length - 1) / 2)}
        size={size}
      />
    ));
  // In a small picture, the dishes appear only where the work in progress matters.
  const isSmall = height < 30 || (width < 200 && detail !== "states" && detail !== "disks");
  if (isSmall && detail === "bill" && charges.length > 0) {
    const coins = totalOf({ charges });
    const pitch = Math.min(22, width / coins);
    return Array.from({ length: coins }, (_, i) => (
      <Emblem key={i} name="coin" x={pitch * (i - (coins - 1) / 2)} size={20} />
    ));
  }
  // The open menu already shows every dish, so the bench holds the agent's tools instead.
  if (isSmall || detail === "menu")
    return (
      isForChild ? ["egg", "butter", "glass-of-milk"] : ["books", "laptop", "hot-beverage"]
    ).map((name, i) => (
      <Emblem key={name} name={name} x={0.3 * width * (i - 1)} size={Math.max(18, 0.8 * height)} />
    ));
  // Unfinished work is only in memory, so a crash erases it.
  const isLost = state === "failed" || (state !== "completed" && nodeOf(id)?.status === "crashed");
  const step = Math.min(width / COLUMNS, height / 2);
  return dishes.map(({ emblem, result }, i) => {
    const isDone = result !== null && !isLost;
    return (
      <At
        key={i}
        x={step * ((i % COLUMNS) - (COLUMNS - 1) / 2)}
        y={step * (Math.floor(i / COLUMNS) - 0.5)}
        opacity={isDone ? 1 : 0.2}
      >
        <Explained as={isDone && "Dish in full color: already translated"}>
          <Emblem name={emblem} size={0.92 * step} />
        </Explained>
      </At>
    );
  });
}
