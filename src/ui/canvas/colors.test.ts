import { readFileSync } from "node:fs";
import { lab } from "d3";
import { describe, expect, it } from "vitest";
import { bestContrast, fillFor, luminance } from "./colors.ts";

const css = readFileSync("src/ui/app/tokens.css", "utf8");
const tokens = [...css.matchAll(/--term-[^5]: light-dark\((#\w+), (#\w+)\)/g)];

function contrast(a: string, b: string): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

describe.each([
  ["light", "#ffffff", tokens.map((token) => token[1]!), fillFor],
  ["dark", "#161b22", tokens.map((token) => token[2]!), (color: string) => color],
])("the colors of values in the %s theme", (_, surface, edges, toFill) => {
  const fills = edges.map(toFill);

  it("are far apart", () => {
    const points = fills.map((fill) => lab(fill));
    const gaps = points.flatMap((p, i) =>
      points.slice(i + 1).map((q) => Math.hypot(p.l - q.l, p.a - q.a, p.b - q.b)),
    );
    expect(points).toHaveLength(7);
    expect(Math.min(...gaps)).toBeGreaterThan(25);
  });

  it("meet WCAG AA as lines and under text", () => {
    for (const edge of edges) expect(contrast(edge, surface)).toBeGreaterThanOrEqual(3);
    for (const fill of fills)
      expect(contrast(fill, bestContrast(fill, ["#fff", "#0b0e12"]))).toBeGreaterThanOrEqual(4.5);
  });
});
