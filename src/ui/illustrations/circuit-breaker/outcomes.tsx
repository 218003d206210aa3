/** Every finished request: a guitar for each page that loaded, and an unhappy shopper for each error. */
import { memo } from "react";
import type { Totals } from "../../../protocols/circuit-breaker/totals.ts";
import {
  At,
  Emblem,
  Head,
  Panel,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

interface GridProps {
  readonly count: number;
  readonly isOk: boolean;
  readonly width: number;
  readonly height: number;
}

/** Fills a panel from its top left corner. The panel's title counts whatever doesn't fit. */
const Grid = memo(function Grid({ count, isOk, width, height }: GridProps) {
  const { isForChild } = useEnvironment();
  const [columns, rows] = width > 250 ? (isOk ? [18, 6] : [10, 3]) : isOk ? [12, 9] : [6, 5];
  const [across, down] = [width / columns, height / rows];
  const size = Math.min(across, down);
  return Array.from({ length: Math.min(count, columns * rows) }, (_, i) => {
    const place = { x: across * ((i % columns) + 0.5), y: down * (Math.floor(i / columns) + 0.5) };
    return isOk ? (
      <Emblem key={i} {...place} name={isForChild ? "pancakes" : "guitar"} size={size} />
    ) : (
      <Head key={i} {...place} look={3 + 5 * i} mood="sad" size={0.86 * size} />
    );
  });
});

function Picture({ facts, width, height }: PictureProps<Totals>) {
  const { isForChild } = useEnvironment();
  const size = width > 500 ? 20 : 14;
  const half = width / 2;
  const sides = [
    [true, facts.served, isForChild ? "got a pancake" : "got the page"],
    [false, facts.failed, isForChild ? "went hungry" : "got an error"],
  ] as const;
  return sides.map(([isOk, count, text], i) => (
    <At key={text} x={half * i}>
      <Panel x={3} y={2} width={half - 6} height={height - 4} hue={isOk ? "good" : "bad"} />
      <Text x={half / 2} y={size + 2} text={`${count} ${text}`} size={size} weight={800} />
      <At x={10} y={2 * size}>
        <Grid count={count} isOk={isOk} width={half - 20} height={height - 2 * size - 8} />
      </At>
    </At>
  ));
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `Requests that succeeded: ${facts.served}. Failed: ${facts.failed}.`,
  Picture,
} satisfies Drawing<Totals>;
