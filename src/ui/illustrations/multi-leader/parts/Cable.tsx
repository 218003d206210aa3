import type { ComponentProps } from "react";
import { along, color, Link, useEnvironment } from "../../kit/index.ts";

/** Draws a link that is dark enough to stand out on the sea. */
export function Cable(link: ComponentProps<typeof Link>) {
  const { a, b, from, to, bend } = link;
  const isCut = useEnvironment().isCutEitherWay(a, b);
  const points = Array.from({ length: 17 }, (_, i) => along(from, to, i / 16, bend));
  return (
    <>
      {!isCut && (
        <polyline
          points={points.join(" ")}
          strokeWidth={2}
          style={{ fill: "none", stroke: color("gray") }}
        />
      )}
      <Link {...link} isBare />
    </>
  );
}
