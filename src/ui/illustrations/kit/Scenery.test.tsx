import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { SCENERY } from "./colors.ts";
import { Scenery } from "./Scenery.tsx";

const matchesIn = (markup: string, pattern: RegExp) =>
  [...markup.matchAll(pattern)].map(([, found]) => found);

test("each area uses its own gradient and texture, even when two share a color", () => {
  const markup = renderToStaticMarkup(
    <svg>
      <Scenery fill={SCENERY.sky} width={100} height={40} />
      <Scenery fill={SCENERY.sky} y={50} width={100} height={40} />
      <Scenery fill={SCENERY.grass} y={90} width={100} height={40} />
    </svg>,
  );
  const defined = matchesIn(markup, / id="([^"]+)"/g);
  expect(new Set(defined).size).toBe(6);
  expect(matchesIn(markup, /url\(#([^)]+)\)/g)).toEqual(defined);
});

test("a color that has no texture is one plain rectangle", () => {
  expect(renderToStaticMarkup(<Scenery fill="var(--paper)" width={100} height={40} />)).toBe(
    '<rect width="100" height="40" style="fill:var(--paper)"></rect>',
  );
});

test("a texture doesn't inherit the outline of the shapes around it", () => {
  expect(renderToStaticMarkup(<Scenery fill={SCENERY.stone} width={100} height={40} />)).toMatch(
    /<path [^>]*stroke="none"/,
  );
});
