import { readFile } from "node:fs/promises";
import { expect, test } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { MAX_MISSED_PINGS } from "../src/ui/store/watchdog.ts";
import { axeViolations } from "./pages/scan.ts";
import { ECHO, Workshop } from "./pages/workshop.ts";

let workshop: Workshop;
test.beforeEach(({ page }) => void (workshop = new Workshop(page)));
test.afterEach(() => expect(workshop.consoleErrors).toEqual([]));

test("a visitor finds the Workshop, solves the first challenge, and keeps the code", async ({
  page,
}) => {
  const requested: string[] = [];
  page.context().on("request", (request) => requested.push(request.url()));
  await page.goto("./#/");
  await workshop.ready("cap");
  expect(requested.filter((url) => /wasm|CodeEditor|WorkshopLayout/.test(url))).toEqual([]);
  await page.getByRole("link", { name: /Write your own protocol/ }).click();
  await page.getByRole("link", { name: "First challenge: Echo" }).click();
  await expect(workshop.region("Log")).toContainText("received");
  await workshop.button("Run the tests").click();
  await expect(workshop.failure).toContainText("Is anybody there?");
  await expect(workshop.region("Tests")).toContainText("no faults, 1 request");
  await expect(workshop.button("Details")).toHaveAttribute("aria-expanded", "false");
  await workshop.button("Library").click();
  await expect(workshop.region("Task")).toContainText("reply(message");
  await expect(workshop.region("Run")).not.toContainText("100%");
  await workshop.button("Hint").click();
  await expect(page.getByRole("status", { name: "Hint" })).toContainText("first argument");
  expect(await axeViolations(page)).toEqual([]);

  await workshop.write(ECHO);
  await expect(workshop.region("Tests")).toContainText("out of date");
  await page.keyboard.press("ControlOrMeta+Shift+Enter");
  await expect(workshop.region("Tests")).toContainText("Solved!");
  await page.getByRole("link", { name: "Next challenge: Unique IDs" }).click();
  await expect(workshop.editor).toContainText("generate");
  await page.goBack();
  await page.reload();
  await expect(workshop.editor).toContainText("body.echo");
  await workshop.button("Challenges").click();
  await expect(page.getByRole("link", { name: /Echo.*Solved/ })).toBeVisible();
});

test("a message shows the line that sent it, and a partition breaks the first program", async ({
  page,
}) => {
  await workshop.visit();
  await workshop.pause();
  await workshop.goTo(4);
  await expect(page.getByText("c1 is Alice")).toBeVisible();
  await workshop.clickMessage();
  await expect(workshop.markedLine("source")).toContainText("send(peer");
  await expect(page.getByRole("status", { name: "Selected message" })).toContainText("main.js:14");
  await workshop.editor.press("ControlOrMeta+Home");
  await page.keyboard.press("Enter");
  await expect(workshop.markedLine("source")).toContainText("send(peer");
  await expect(page.getByRole("status", { name: "Selected message" })).toContainText("main.js:15");

  await workshop.button("Run the tests").click();
  await expect(workshop.failure).toContainText(
    /sent “broadcast \d+” to n\d, but the link was cut\. n\d didn’t send it again\. main\.js:15/,
  );
  await expect(workshop.moment("Lost message")).toHaveAttribute("aria-pressed", "true");
  // A number on the timeline would look like the number of a moment.
  await expect(page.locator("[data-several=true]").first()).toHaveText("");
  await expect(workshop.region("Explanation")).toContainText("still missing");
  const clients = page.locator('[data-node^="c"]');
  await expect(clients).toHaveCount(2);
  const note = (await workshop.failure.boundingBox())!;
  const canvas = (await page.getByRole("group", { name: "Canvas", exact: true }).boundingBox())!;
  expect(canvas.y + canvas.height).toBeLessThanOrEqual(note.y + 1);
  await expect(workshop.markedLine("source")).toContainText("send(peer");
  await expect(workshop.region("Tests")).toContainText(
    /Healthy network Passes.*1 fault, 1 request/,
  );

  await workshop.moment("Wrong answer").click();
  await expect(workshop.failure).toContainText(/still missing from [A-Z][a-z]+’s read/);
  await expect(workshop.markedLine("source")).toContainText("messages: [...seen]");
  expect(await axeViolations(page)).toEqual([]);
  await page.evaluate(() => window.netsplit.do("crash n0"));
  await expect(workshop.failure).toBeHidden();
  await expect(clients).toHaveCount(5);
});

test("a crash opens as the cause of a duplicate ID, with the hint that is about crashes", async ({
  page,
}) => {
  await workshop.visit("unique-ids");
  await workshop.write(`import { node, on, reply } from "netsplit";
let count = 0;
on("generate", (body, message) => reply(message, { id: node.id + count++ }));`);
  await workshop.button("Run the tests").click();
  await expect(workshop.failure).toContainText("crashed", { timeout: 60_000 });
  await expect(workshop.region("Log")).toHaveCount(0);
  await workshop.moment("Request").click();
  await expect(workshop.failure).toContainText("“generate” succeeded");
  await workshop.button("Hint").click();
  await expect(page.getByRole("status", { name: "Hint" })).toContainText("disk.set");
  await page.keyboard.press("b");
  await expect(workshop.region("Task")).toBeVisible();
});

test("errors point at their line, and the log follows the playhead", async ({ page }) => {
  await workshop.visit("echo");
  await workshop.write(`${ECHO}\nconst = 1;`);
  await workshop.button("Run this code").click();
  await expect(workshop.markedLine("error")).toHaveText("const = 1;");
  await expect(workshop.region("Nothing is running")).toContainText("main.js:3");

  await workshop.write(
    'import { log, on } from "netsplit";\non("echo", () => {\n  log("got here");\n  missing();\n});',
  );
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(workshop.markedLine("error")).toContainText("missing();");
  await expect(page.getByRole("alert", { name: "Error" })).toContainText("missing is not defined");
  await expect(
    page.getByRole("heading", { name: "Your program stopped with an error" }),
  ).toBeVisible();
  await expect(workshop.region("Log").locator("[aria-current=true]").first()).toContainText(
    "n0 got here",
  );
  await workshop.button("Step back").click();
  await expect(workshop.region("Log")).not.toContainText("got here");
  await expect(workshop.markedLine("error")).toHaveCount(0);

  for (const [code, error] of [
    ["for (;;);", "a loop that never ends"],
    ["for (const all = []; ; ) all.push(new Array(1e5).fill(1));", "more than 16 MB"],
  ] as const) {
    await workshop.write(`import { on } from "netsplit";\non("echo", () => { ${code} });`);
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect(page.getByRole("alert", { name: "Error" })).toContainText(error);
    await expect(workshop.markedLine("error")).toContainText(code);
  }
});

test("completion imports from the library, and a program can have TypeScript files", async ({
  page,
}) => {
  await workshop.visit("echo");
  await workshop.button("New file").click();
  await page.getByRole("textbox", { name: "File name" }).fill("greet.ts");
  await page.keyboard.press("Enter");
  await workshop.write("export const greet = (): string => ");
  await page.keyboard.type("nod");
  await page.getByRole("option", { name: "node", exact: true }).click();
  await page.keyboard.type(".pe");
  await page.getByRole("option", { name: "peers" }).click();
  await page.keyboard.insertText('.length + " peers";');
  await expect(workshop.editor).toContainText('import { node } from "netsplit";');
  await page.keyboard.press("ControlOrMeta+f");
  await page.getByRole("textbox", { name: "Find" }).press("Escape");
  await expect(workshop.editor).toBeFocused();
  await page.getByRole("tab", { name: "main.js" }).click();
  await workshop.write(
    `${ECHO}\nimport { greet } from "./greet.ts";\non("init", () => console.log(greet()));`,
  );
  await workshop.button("Run this code").click();
  await expect(workshop.region("Log")).toContainText("n0 0 peers");

  await workshop.button("My code").click();
  const downloaded = page.waitForEvent("download");
  await workshop.button(/^Download/).click();
  const files = unzipSync(await readFile(await (await downloaded).path()));
  await workshop.button("My code").click();
  await workshop.button(/^Start over/).click();
  await expect(page.getByRole("tab", { name: "greet.ts" })).toBeHidden();
  await workshop.button("My code").click();
  await expect(workshop.button(/^Restore main.js, greet.ts/)).toBeVisible();
  const chooser = page.waitForEvent("filechooser");
  await workshop.button(/^Open files/).click();
  await (
    await chooser
  ).setFiles(
    Object.entries(files)
      .toReversed()
      .map(([name, bytes]) => ({
        name,
        mimeType: "text/plain",
        buffer: Buffer.from(strFromU8(bytes)),
      })),
  );
  await expect(workshop.region("Log")).toContainText("n0 0 peers");
});

test("a link's code waits for a click, replays exactly, and leaves the user's own alone", async ({
  page,
}) => {
  await workshop.visit("echo");
  await workshop.write(`${ECHO}\nconsole.log("theirs");`);
  await workshop.button("Run this code").click();
  await expect(workshop.region("Log")).toContainText("theirs");
  await workshop.pause();
  await workshop.goTo(2);
  const { hash } = await workshop.state();
  const link = await workshop.share();
  await workshop.write("// mine");

  await page.goto("about:blank");
  const requested: string[] = [];
  page.context().on("request", (request) => requested.push(request.url()));
  await page.goto(`${link}&play=1`);
  await expect(workshop.editor).toContainText("theirs");
  await page.evaluate(() => window.netsplit.ready);
  expect((await workshop.state()).scenario).toBeNull();
  expect(requested.filter((url) => url.includes(".wasm"))).toEqual([]);
  await workshop.button("Run the shared code").click();
  await expect.poll(async () => (await workshop.state()).hash).toBe(hash);

  await workshop.write("// theirs, edited");
  await page.reload();
  await expect(workshop.editor).toHaveText("// theirs, edited");
  await expect(workshop.button("Run the shared code")).toBeVisible();
  await page.getByRole("link", { name: "Your own program" }).click();
  await expect(workshop.editor).toHaveText("// mine");
});

test("a worker that stops answering is ended, and the code survives", async ({ page }) => {
  // The stub stands in for a stuck program: while the flag is set, no worker receives anything.
  await page.addInitScript(() => {
    const post = Reflect.get(Worker.prototype, "postMessage") as (message: unknown) => void;
    Worker.prototype.postMessage = function (message: unknown) {
      if (!("isStuck" in window)) post.call(this, message);
    };
  });
  await page.clock.install();
  await workshop.visit("echo");
  await workshop.write(ECHO);
  await page.evaluate(() => Reflect.set(window, "isStuck", true));
  await workshop.button("Run this code").click();
  await page.clock.runFor((MAX_MISSED_PINGS + 2) * 1_000);
  await expect(workshop.region("Nothing is running")).toContainText("didn’t respond");
  await expect(workshop.editor).toContainText("body.echo");

  await page.evaluate(() => Reflect.deleteProperty(window, "isStuck"));
  await workshop.button("Run again").click();
  await expect.poll(async () => (await workshop.state()).playing).toBe(true);
});

test("the tests show their progress and can be canceled", async ({ page }) => {
  // The testers never get their work, so the test can't finish before the click.
  await page.addInitScript(() => {
    const post = Reflect.get(Worker.prototype, "postMessage") as (message: unknown) => void;
    Worker.prototype.postMessage = function (message: { type?: string }) {
      if (message.type !== "test") post.call(this, message);
    };
  });
  await workshop.visit();
  await page.getByRole("combobox", { name: "Nodes" }).selectOption("2");
  await expect(workshop.node("n2")).toHaveCount(0);
  await expect(workshop.node("n1")).toBeAttached();
  const { length } = page.workers();
  await workshop.button("Run the tests").click();
  await expect(page.getByRole("progressbar", { name: "Test progress" })).toBeVisible();
  await workshop.button("Cancel").click();
  await expect(workshop.region("Tests")).toContainText("Canceled.");
  await expect.poll(() => page.workers().length).toBe(length);
});
