import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { createRename } from "../../sim/text/rename.ts";
import { NamesContext } from "./names-context.ts";

const rename = createRename(new Map([["c1", "Alice"]]));
const render = (children: ReactNode) =>
  renderToStaticMarkup(<NamesContext value={rename}>{children}</NamesContext>);

test("text and labels show names, while data and scripts keep IDs", () => {
  expect(
    render(
      <p title="c1 waits" data-node="c1">
        {["c1"]} runs{" "}
        <code>
          crash <b>c1</b>
        </code>
      </p>,
    ),
  ).toBe('<p title="Alice waits" data-node="c1">Alice runs <code>crash <b>c1</b></code></p>');
});

test("an option shows the name and keeps the ID as its value", () => {
  expect(render(<option>c1</option>)).toBe('<option value="c1">Alice</option>');
});
