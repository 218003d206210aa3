/** Checks what the Workshop adds to a visit. Every response counts, whether the page or a worker asked for it. */
import { expect } from "@playwright/test";
import { test } from "./pages/hosted.ts";
import { Workshop } from "./pages/workshop.ts";

/** The limit in gzipped bytes, including an estimate for each response's headers. */
const BUDGET = 600_000;

/** TypeScript and imports need the transpiler, and a failing test also opens its shortest run. */
const PROGRAM = {
  "main.ts": `import { node, on, reply, send } from "netsplit";
import { seen } from "./seen.ts";
on("broadcast", (body: { message: number; msg_id?: number }, request) => {
  if (!seen.has(body.message))
    for (const peer of node.neighbors) send(peer, { type: "broadcast", message: body.message });
  seen.add(body.message);
  if (body.msg_id !== undefined) reply(request);
});
on("read", (_, request) => reply(request, { messages: [...seen] }));
`,
  "seen.ts": "export const seen = new Set<number>();",
};

test("opening the Workshop, writing TypeScript, and running its tests stay within the budget", async ({
  page,
  host,
  site,
}) => {
  const workshop = new Workshop(page, { offline: true });
  await page.goto(site);
  await workshop.ready("cap");
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
  expect(host.sent.filter(({ path }) => /wasm|editor|workshop/i.test(path))).toEqual([]);
  host.sent.length = 0;

  await page.getByRole("link", { name: /Write your own protocol/ }).click();
  await workshop.button("My code").click();
  const chooser = page.waitForEvent("filechooser");
  await workshop.button(/^Open files/).click();
  const picked = Object.entries(PROGRAM).map(([name, text]) => ({
    name,
    mimeType: "text/plain",
    buffer: Buffer.from(text),
  }));
  await (await chooser).setFiles(picked);
  await expect(workshop.editor).toContainText("./seen.ts");
  await workshop.editor.press("ControlOrMeta+End");
  await page.keyboard.type("see");
  await page.getByRole("option", { name: "seen", exact: true }).click();
  await workshop.button("Run the tests").click();
  await expect(workshop.markedLine("source")).toBeVisible({ timeout: 120_000 });
  await expect(workshop.failure).toBeVisible();
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  expect(host.sent.filter(({ path }) => /\.wasm|transpile/.test(path))).toHaveLength(2);
  const files = host.sent.map(({ path, bytes }) => `${bytes} ${path}`).join("\n");
  test.info().annotations.push({ type: "bytes", description: String(host.bytes) });
  expect(host.bytes, files).toBeLessThan(BUDGET);
});
