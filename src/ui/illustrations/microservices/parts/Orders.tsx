/** A customer, and how the latest orders ended. */
import type { Visit } from "../../../../protocols/microservices/pictures.ts";
import { Mark, Person, Text, useEnvironment } from "../../kit/index.ts";

const [COLUMNS, ROWS] = [5, 2];

interface Props {
  readonly recent: readonly Visit[];
  /** The distance between two marks. */
  readonly pitch: number;
  readonly font: number;
}

export function Orders({ recent, pitch, font }: Props) {
  const { isForChild } = useEnvironment();
  const areServed = recent
    .filter(({ isOrder }) => isOrder)
    .slice(-COLUMNS * ROWS)
    .map(({ result }) => result === "served");
  return (
    <>
      <Person
        look={2}
        y={-26}
        size={3.2 * pitch}
        mood={areServed.every(Boolean) ? "happy" : "sad"}
      />
      <Text y={pitch} text={isForChild ? "Lunches" : "Latest orders"} size={font} />
      {areServed.map((isServed, i) => (
        <Mark
          key={i}
          kind={isServed ? "check" : "cross"}
          x={((i % COLUMNS) - (COLUMNS - 1) / 2) * pitch}
          y={(2.1 + Math.floor(i / COLUMNS)) * pitch}
          size={pitch - 2}
        />
      ))}
    </>
  );
}
