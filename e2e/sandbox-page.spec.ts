import { expect, test } from "@playwright/test";
import { EXAMPLES } from "../src/sandbox/content/examples.ts";
import { pack } from "../src/ui/store/link.ts";
import { SandboxEditor, WEB_SHOP, WEB_SHOP_WIRES } from "./pages/sandbox-editor.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

const EXAMPLE = EXAMPLES[0]!.id;
const SHARED = "scenario sandbox\nadd fans users\nadd shop service\nwire fans shop\nuntil 1s\n";

let sandbox: SandboxEditor;
test.beforeEach(({ page }) => void (sandbox = new SandboxEditor(page)));
test.afterEach(() => expect(sandbox.consoleErrors).toEqual([]));

test("a visitor builds a system with the mouse, and finds it after a reload", async ({ page }) => {
  await page.goto("./#/");
  await page.getByRole("link", { name: "Build your own" }).click();
  await sandbox.ready("sandbox");
  await sandbox.expectHealthy();
  await sandbox.button("New design").click();
  for (const name of WEB_SHOP) await sandbox.button(name).click();
  await expect.poll(() => sandbox.wires()).toEqual(WEB_SHOP_WIRES);
  await sandbox.expectHealthy();
  await expect(sandbox.metric("per hour")).toHaveText("$9");

  await sandbox
    .button("Add Queue")
    .dragTo(page.locator("#stage"), { targetPosition: { x: 200, y: 560 } });
  await expect.poll(() => sandbox.saved()).toMatch(/^place jobs /m);
  expect(await sandbox.wires()).toEqual(WEB_SHOP_WIRES);

  await page.evaluate(() => window.netsplit.do("crash db.1"));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.reload();
  await sandbox.ready("sandbox");
  const { time, nodes } = await sandbox.state();
  expect(time).toBe(0);
  expect(nodes.map(({ id }) => id)).toEqual(expect.arrayContaining(["cache.1", "jobs"]));
  expect(nodes.filter(({ status }) => status !== "up")).toEqual([]);
});

test("the keyboard adds, wires, configures, and deletes", async ({ page }) => {
  await sandbox.visit();
  await sandbox.button("Add Cache").press("Enter");
  await sandbox.button("API → Cache").press("Enter");
  await sandbox.button("Delete this wire").press("Enter");
  await expect(sandbox.details).toBeHidden();
  await sandbox.button(/^Node Cache/).press("Enter");
  await expect(sandbox.details).toContainText("gets no requests");
  await sandbox.button("Connect from…").press("Enter");
  await page
    .getByRole("group", { name: "Connect from…" })
    .getByRole("button", { name: "API" })
    .press("Enter");
  await sandbox.button("API → Cache").press("Enter");
  await expect(sandbox.details.getByRole("heading", { name: "API → Cache" })).toBeFocused();
  await sandbox.type("Timeout", "50 ms");
  await expect.poll(() => sandbox.wires()).toContain("wire api cache timeout=50ms");
  await sandbox.button("Go to API").press("Enter");
  await expect(sandbox.details).toContainText("Looks in Cache.On a miss, reads from Database.");
  await sandbox.button("Delete API").press("Enter");
  await expect.poll(() => sandbox.wires()).toEqual(["wire users lb"]);
  await page.keyboard.press("Control+z");
  await expect.poll(() => sandbox.wires()).toHaveLength(4);

  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Search or run a command" }).fill("add raft store");
  await page.getByRole("option", { name: "Add Raft store", exact: true }).waitFor();
  await page.keyboard.press("Enter");
  await expect.poll(() => sandbox.nodeIds()).toContain("raft.3");
});

test("a bad value changes nothing, a drag is one line, and a store’s size restarts the run", async ({
  page,
}) => {
  await sandbox.visit();
  await sandbox.pause();
  await sandbox.goTo(3);
  await sandbox.button("Add Raft store").click();
  await expect.poll(() => sandbox.saved()).toContain("add raft");
  const before = await sandbox.saved();
  await sandbox.type("Nodes", "99");
  await expect(sandbox.details.getByRole("alert")).toHaveText(
    /^Nodes can’t be “99”.*nearest valid value is 7\.$/,
  );
  await sandbox.type("Nodes", "5;remove db");
  await expect(sandbox.details.getByRole("alert")).toContainText("can’t be “5;remove");
  expect(await sandbox.saved()).toBe(before);
  expect(await axeViolations(page)).toEqual([]);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await sandbox.type("Nodes", "5");
  await expect(page.getByText("so the run restarted")).toBeVisible();
  await expect.poll(() => sandbox.nodeIds()).toContain("raft.5");
  expect((await sandbox.state()).time).toBe(0);
  await sandbox.button(/^Undo/).click();
  await expect.poll(() => sandbox.saved()).toBe(before);
  expect((await sandbox.state()).time).toBe(3_000_000);
  await sandbox.button(/^Undo add raft/).click();
  await expect.poll(() => sandbox.nodeIds()).not.toContain("raft.1");
  await sandbox.button(/^Redo/).click();
  await expect.poll(() => sandbox.saved()).toBe(before);

  const { x, y } = await sandbox.centerOf(
    page.getByRole("slider", { name: "Traffic", exact: true }),
  );
  await page.mouse.move(x - 20, y);
  await page.mouse.down();
  await page.mouse.move(x + 20, y, { steps: 8 });
  await page.mouse.up();
  await sandbox.button("Share").click();
  await expect(page.locator("dialog pre").getByText("set users.rate")).toHaveCount(1);
});

test("links, examples, and new designs never destroy the user’s own design", async ({ page }) => {
  await sandbox.visit();
  await sandbox.button("Add CDN").click();
  await expect.poll(() => sandbox.saved()).toContain("add cdn");
  const own = await sandbox.saved();

  await page.goto(`./#/sandbox?run=${await pack(SHARED)}`);
  await expect.poll(() => sandbox.nodeIds()).toEqual(["fans", "shop.1"]);
  await sandbox.button("Add Log").click();
  await expect(page).toHaveURL(/#\/sandbox\?copy=1$/);
  await page.reload();
  await sandbox.ready("sandbox");
  expect(await sandbox.nodeIds()).toEqual(["fans", "shop.1", "events"]);
  await page.goBack();
  await expect.poll(() => sandbox.nodeIds()).toContain("cdn");

  await visit(page, `#/sandbox?example=${EXAMPLE}`);
  await expect(page.locator("#root").getByRole("banner")).toContainText("Example:");
  await sandbox.button("Add Raft store").click();
  await expect.poll(() => sandbox.saved(`example.${EXAMPLE}`)).toContain("add raft");
  await sandbox.button("Share").click();
  await expect(page.getByLabel("Link to this run")).toHaveValue(
    new RegExp(`run=.*&example=${EXAMPLE}$`),
  );
  await page.keyboard.press("Escape");
  await sandbox.button("My designs").click();
  await sandbox
    .button(/^Start over/)
    .last()
    .click();
  await expect.poll(() => sandbox.saved(`example.${EXAMPLE}`)).toBe("");
  expect(await sandbox.saved()).toBe(own);

  await sandbox.button("New design").click();
  await expect.poll(() => sandbox.nodeIds()).toEqual(["users"]);
  await sandbox.button("My designs").click();
  await sandbox.button(/^Replaced.*Database, CDN$/).click();
  await expect.poll(() => sandbox.saved()).toBe(own);
});

test("damaged links and damaged or full storage leave a working system", async ({ page }) => {
  await page.addInitScript(() => {
    localStorage.setItem("netsplit.design.own", "scenario sandbox\nadd x mainframe");
    Storage.prototype.setItem = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  });
  await sandbox.visit();
  await expect(page.getByText(/Couldn’t open this saved design: line 2/)).toBeVisible();
  await sandbox.button("Add CDN").click();
  await expect(page.getByText("your design isn’t being saved")).toBeVisible();
  await sandbox.visit("?run=broken");
  await expect(page.getByText("This link is damaged")).toBeVisible();
  await sandbox.visit("?challenge=nope");
  await expect(page.getByText("There is no challenge named “nope.”")).toBeVisible();
  await sandbox.expectHealthy();
});

test("the tools, a comparison, and a presentation work with a design", async ({ page }) => {
  await sandbox.open("cap");
  await page.getByRole("link", { name: "Sandbox", exact: true }).click();
  await sandbox.ready("sandbox");
  await sandbox.pause();
  await sandbox.goTo(2);
  await page.getByRole("radio", { name: "Break" }).click();
  await sandbox.node("db.2").click({ button: "right" });
  await page.getByRole("menuitem", { name: "Inspect" }).click();
  await expect(sandbox.details.getByRole("heading", { name: "Database 2" })).toBeVisible();
  await sandbox.button("More tools").click();
  for (const name of ["Faults", "Inspector", "Settings"]) await sandbox.button(name).click();
  await sandbox.type("Network latency", "2ms");
  for (const name of ["Event log", "State machine", "Script"])
    await page.getByRole("tab", { name }).click();
  const script = page.getByRole("textbox", { name: "The design’s script" });
  await expect(script).toHaveValue(/set network.latency 2ms/);
  await script.fill(`${await script.inputValue()}wire api lb`);
  await sandbox.button("Run script").click();
  await expect(page.getByRole("alert").filter({ hasText: /^Line 11: .*cycle/ })).toBeVisible();

  await sandbox.button(/^Compare/).click();
  await page.getByLabel("Component or wire").selectOption("api");
  await page.getByLabel("Other value").fill("5");
  await sandbox.button("Compare settings").click();
  await expect(page.getByRole("row", { name: /Instances: 2/ })).toContainText("$9");
  await expect(page.getByRole("row", { name: /Instances: 5/ })).toContainText("$12");
  await sandbox.button("Stop comparing").click();

  await page.keyboard.press("f");
  await expect(sandbox.button("Show the tools")).toBeVisible();
  await expect(sandbox.metric("per hour")).toHaveText("$9");
  await page.keyboard.press("f");
  await page.goBack();
  await sandbox.ready("cap");
  await expect(sandbox.button("Heal all")).toBeVisible();
});

test("a design survives a crash of its worker, and an embedded one saves nothing", async ({
  page,
}) => {
  await sandbox.visit();
  await sandbox.button("Add CDN").click();
  await expect.poll(() => sandbox.saved()).toContain("add cdn");
  const simulation = page.workers().find((worker) => worker.url().includes("simulation"))!;
  await simulation.evaluate(() => reportError(new Error("test crash")));
  await expect(page.getByText("your run was restored")).toBeVisible();
  await sandbox.button("Add Log").click();
  await expect.poll(() => sandbox.saved()).toMatch(/add cdn.*add events/s);
  sandbox.consoleErrors.length = 0;

  await sandbox.visit(`?run=${await pack(SHARED)}&embed=1`);
  await expect.poll(() => sandbox.nodeIds()).toEqual(["fans", "shop.1"]);
  await page.evaluate(() => window.netsplit.do("set shop.instances 2"));
  await expect(sandbox.metric("per hour")).toHaveText("$2");
  expect(await sandbox.saved("copy")).toBe("");
});

test("the Back button returns from the Sandbox to a lesson", async ({ page }) => {
  await page.goto("./#/cap");
  await sandbox.ready("cap");
  await expect(page.locator("[data-node]").first()).toBeAttached();
  await sandbox.visit();
  await expect(sandbox.node("db.1")).toBeAttached();
  await page.goBack();
  await sandbox.ready("cap");
  await expect(page.locator("[data-node]").first()).toBeAttached();
});

test("a cycle is refused by name, and an emptied design says what it needs", async ({ page }) => {
  await sandbox.visit();
  await sandbox.pause();
  await sandbox.button(/^Node API 1/).press("Enter");
  await sandbox.button("Connect to…").click();
  await page.getByRole("group", { name: "Connect to…" }).getByText("Balancer").click();
  await expect(page.getByText("cycle of calls: API → Balancer → API")).toBeVisible();
  await sandbox.button(/^Node Users/).press("Enter");
  await sandbox.button("Delete Users").click();
  await expect(page.getByRole("heading", { name: "There’s no traffic" })).toBeVisible();
  await sandbox.button("Find a way to break my design").click();
  await expect(page.getByText("There’s nothing to break yet.")).toBeVisible();
  await sandbox.button(/^Undo/).click();
  await expect(page.getByText("Undone: deleting Users")).toBeVisible();
});

test("editing after a rewind says what became of the later edits, and Undo restores them", async ({
  page,
}) => {
  await page.goto("./#/sandbox");
  await sandbox.ready("sandbox");
  await sandbox.pause();
  await sandbox.goTo(5);
  await sandbox.button("Add Cache").click();
  await expect.poll(() => sandbox.saved()).toMatch(/^add \S+ cache/m);
  await sandbox.goTo(1);
  await sandbox.button("Add Queue").click();
  await expect(page.getByText("your later edits stayed on the old branch")).toBeVisible();
  await sandbox.button(/^Undo/).first().click();
  await expect.poll(() => sandbox.saved()).toMatch(/^add \S+ cache/m);
});
