import type { Request } from "../../../../lessons/consistency-models/requests.ts";
import { color, EDGE, Explained, FAINT, Panel, Text } from "../../kit/index.ts";
import { WAIT_LIMIT } from "./reaction.ts";

/** Bob's two writes and Carol's four reads each have a slot. */
const GROUPS = [
  { client: "c2", first: 0, count: 2 },
  { client: "c3", first: 2.5, count: 4 },
];
const SLOTS = 6.5;
/** The wait of a bar that fills the chart, in µs. */
const LONGEST = 550_000;

interface WaitsProps extends Readonly<Record<"width" | "height" | "size", number>> {
  readonly requests: readonly Request[];
}

/** Charts how long each request about the food took. The origin is the top left corner. */
export function Waits({ requests, width, height, size }: WaitsProps) {
  const waits = requests.flatMap(({ client, key, sentAt, answeredAt }) =>
    key === "y" && answeredAt !== undefined ? [{ client, wait: answeredAt - sentAt! }] : [],
  );
  const average = waits.reduce((sum, { wait }) => sum + wait, 0) / waits.length;
  const [left, floor] = [2.9 * size, height - 1.6 * size];
  const pitch = (width - left - 6) / SLOTS;
  const riseOf = (wait: number) => Math.min(1, wait / LONGEST) * (floor - 2 * size);
  const limit = floor - riseOf(WAIT_LIMIT);
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text
        x={width / 2}
        y={size}
        text={waits.length > 0 ? `Average: ${(average / 1_000_000).toFixed(2)} s` : "Waits"}
        hue={waits.length === 0 ? "ink" : average > WAIT_LIMIT ? "bad" : "good"}
        size={size}
      />
      {GROUPS.map(({ client, first, count }) => {
        const own = waits.filter((one) => one.client === client);
        return (
          <g key={client}>
            {Array.from({ length: count }, (_, i) => {
              const wait = own[i]?.wait;
              const rise = wait === undefined ? 3 : riseOf(wait);
              return (
                <Explained key={i} as={wait !== undefined && "Bar: how long one request took"}>
                  <rect
                    x={left + (first + i + 0.12) * pitch}
                    y={floor - rise}
                    width={0.76 * pitch}
                    height={rise}
                    rx={2}
                    style={{
                      fill:
                        wait === undefined ? FAINT : color(wait > WAIT_LIMIT ? "warning" : "good"),
                    }}
                  />
                </Explained>
              );
            })}
            <Text
              x={left + (first + count / 2) * pitch}
              y={floor + 0.75 * size}
              text={client}
              size={size}
            />
          </g>
        );
      })}
      <path
        d={`M${left} ${limit} H${width - 5}`}
        strokeWidth={1.5}
        strokeDasharray="5 4"
        style={{ stroke: EDGE }}
      />
      <Text
        x={left / 2 + 1}
        y={limit}
        text={`goal\n${WAIT_LIMIT / 1_000_000} s`}
        hue="gray"
        size={size}
      />
    </>
  );
}
