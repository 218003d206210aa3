import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

test.describe("canvas interactions", () => {
  // These tests have many steps, and each one reruns the simulation.
  test.slow();
  let lab: Lab;
  test.beforeEach(async ({ page }) => {
    lab = new Lab(page);
    await lab.open("raft-election");
    await lab.goTo(9.3);
  });
  test.afterEach(() => {
    expect(lab.consoleErrors).toEqual([]);
  });

  const hash = async () => (await lab.state()).hash;
  const status = async (id: string) =>
    (await lab.state()).nodes.find((node) => node.id === id)?.status;
  const first = async () => (await lab.messages())[0]!;

  test("a message arrives before its duplicate when dragged forward, and after it when dragged back", async () => {
    const id = await first();
    const usual = await lab.arrivalOf(id);
    expect(await lab.drag(id, await lab.pointNearMessage(id, 25, 0))).toMatch(`move m${id} `);
    await expect.poll(async () => lab.script()).toMatch(new RegExp(`at 9.3s +move m${id} \\d+%`));
    const sooner = await lab.arrivalOf(id);
    expect(sooner).toBeLessThan(usual);
    await lab.goTo((sooner + usual) / 2);
    expect(await lab.messages()).not.toContain(id);
    await lab.goTo(9.3);
    await lab.page.keyboard.press("Control+z");
    await expect.poll(async () => lab.arrivalOf(id)).toBe(usual);
    await lab.goTo((sooner + usual) / 2);
    expect(await lab.messages()).toContain(id);
    await lab.goTo(9.3);
    expect(await lab.drag(id, await lab.pointNearMessage(id, -25, 0))).toMatch(`move m${id} `);
    await expect.poll(async () => lab.arrivalOf(id)).toBeGreaterThan(usual);
  });

  test("dragging a message to its receiver delivers it, off its link drops it, and with Alt or onto ×2 duplicates it", async ({
    page,
  }) => {
    const [one, two, three] = (await lab.messages()) as [number, number, number];
    const leader = await lab.centerOf(lab.node("n3"));
    expect(await lab.drag(one, leader)).toBe(`deliver m${one}`);
    await expect(lab.message(one)).toHaveCount(0);

    expect(await lab.drag(two, await lab.pointNearMessage(two, 0, 52))).toMatch(
      /^(drop|duplicate) m/,
    );
    await page.keyboard.press("Control+z");
    await expect(lab.message(two)).toHaveCount(1);
    expect(await lab.drag(two, await lab.pointNearMessage(two, 30, -110))).toBe(`drop m${two}`);
    await expect(lab.message(two)).toHaveCount(0);

    const before = await lab.messages();
    expect(await lab.drag(three, await lab.pointNearMessage(three, 8, 0), "Alt")).toBe(
      `duplicate m${three}`,
    );
    await expect.poll(async () => (await lab.messages()).length).toBe(before.length + 1);
    // The “×2” target, which duplicates a message dragged onto it, can be on either side of the link, so try both.
    const sides = [
      await lab.pointNearMessage(three, 0, 69),
      await lab.pointNearMessage(three, 0, -69),
    ];
    const intents = [];
    for (const side of sides) {
      intents.push(await lab.drag(three, side));
      await page.keyboard.press("Control+z");
      await expect(lab.message(three)).toHaveCount(1);
    }
    expect(intents.sort()).toEqual([`drop m${three}`, `duplicate m${three}`]);
    const script = await lab.script();
    for (const line of [`deliver m${one}`, `drop m${two}`, `duplicate m${three}`])
      expect(script).toContain(line);
  });

  test("a message can overtake another by dragging or with its button", async ({ page }) => {
    const id = await first();
    await page.evaluate((line) => window.netsplit.do(line), `duplicate m${id}; move m${id} 10%`);
    const duplicate = (await lab.messages()).at(-1)!;
    const at = async () => [await lab.arrivalOf(id), await lab.arrivalOf(duplicate)] as const;
    // Find out whether the original message or its duplicate will arrive later.
    const [mine, other] = await at();
    const [behind, ahead] = mine > other ? [id, duplicate] : [duplicate, id];
    await lab.arrivalOf(behind);
    await page.getByRole("button", { name: "Reorder" }).click();
    await expect
      .poll(async () => (await lab.arrivalOf(behind)) - (await lab.arrivalOf(ahead)))
      .toBeLessThanOrEqual(0);
    await expect.poll(async () => lab.script()).toContain(`delay m${behind} -`);
    await page.keyboard.press("Control+z");
    await expect
      .poll(async () => (await lab.arrivalOf(behind)) > (await lab.arrivalOf(ahead)))
      .toBe(true);
    await lab.drag(behind, await lab.pointBeforeReceiver(behind, 10));
    await expect
      .poll(async () => (await lab.arrivalOf(behind)) < (await lab.arrivalOf(ahead)))
      .toBe(true);
  });

  test("Escape cancels a message drag, and a click cuts the message's link", async ({ page }) => {
    const id = await first();
    const before = await hash();
    const from = await lab.centerOf(lab.message(id));
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(from.x, from.y + 90, { steps: 4 });
    await page.keyboard.press("Escape");
    await page.mouse.up();
    expect(await hash()).toBe(before);
    await page.mouse.click(from.x, from.y);
    await expect(lab.button(/^Undo cut /)).toBeVisible();
    expect(await lab.script()).not.toContain(`m${id}`);
  });

  test("pressing a message during playback starts a drag and pauses the run", async ({ page }) => {
    await page.evaluate(() => window.netsplit.do("hold all"));
    await lab.goTo(9.6);
    const id = await first();
    const from = await lab.centerOf(lab.message(id));
    await lab.play();
    await expect.poll(async () => (await lab.state()).time).toBeGreaterThan(9_620_000);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await expect.poll(async () => (await lab.state()).playing).toBe(false);
    await page.mouse.move(from.x - 10, from.y, { steps: 2 });
    await page.keyboard.press("Escape");
    await page.mouse.up();
  });

  test("the keyboard can advance, rewind, duplicate, drop, and deliver a message", async ({
    page,
  }) => {
    const [one, two] = (await lab.messages()) as [number, number];
    const usual = await lab.arrivalOf(one);
    await lab.message(one).focus();
    await page.keyboard.press("Shift+ArrowRight");
    await expect.poll(async () => lab.arrivalOf(one)).toBeLessThan(usual);
    await lab.message(one).focus();
    await page.keyboard.press("Shift+ArrowLeft");
    await page.keyboard.press("Shift+ArrowLeft");
    await expect.poll(async () => lab.arrivalOf(one)).toBeGreaterThan(usual);
    const count = (await lab.messages()).length;
    await lab.message(one).focus();
    await page.keyboard.press("2");
    await expect.poll(async () => (await lab.messages()).length).toBe(count + 1);
    await page.keyboard.press("Delete");
    await expect(lab.message(one)).toHaveCount(0);
    await lab.message(two).focus();
    await page.keyboard.press("d");
    await expect(lab.message(two)).toHaveCount(0);
    const script = await lab.script();
    for (const line of [`duplicate m${one}`, `drop m${one}`, `deliver m${two}`])
      expect(script).toContain(line);
    expect(script.match(/ move m/g)).toHaveLength(3);
  });

  test("the cut tool cuts one direction near a link's end, and both at its middle", async ({
    page,
  }) => {
    const [a, b] = [await lab.centerOf(lab.node("n2")), await lab.centerOf(lab.node("n5"))];
    const cutAt = async (share: number) =>
      page.mouse.click(a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share);
    await page.keyboard.press("x");
    await cutAt(0.3);
    await expect(lab.link("n2", "n5")).toHaveAccessibleName(/cut from B to E only/);
    await cutAt(0.3);
    await expect(lab.link("n2", "n5")).not.toHaveAccessibleName(/cut/);
    await cutAt(0.7);
    await expect(lab.link("n2", "n5")).toHaveAccessibleName(/cut from E to B only/);
    await cutAt(0.5);
    await expect(lab.link("n2", "n5")).toHaveAccessibleName("Link B to E, cut");
    const script = await lab.script();
    for (const line of ["cut n2>n5", "heal n2>n5", "cut n5>n2", "cut n2-n5"])
      expect(script).toContain(line);
  });

  test("a link's five conditions can be changed and reset to the lesson's defaults", async ({
    page,
  }) => {
    const before = await hash();
    await lab.inspect(lab.link("n1", "n3"));
    const pane = page.getByRole("region", { name: "Inspector" });
    const set = async (label: string, text: string) => {
      await pane.getByLabel(label, { exact: true }).first().fill(text);
      await page.keyboard.press("Enter");
    };
    await set("Latency", "400ms");
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/changed: to C: 400ms/);
    await set("Jitter", "100ms");
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/300ms–500ms/);
    await set("Loss rate", "20");
    await set("Duplication rate", "10%");
    await pane.getByRole("radio", { name: "FIFO" }).first().check({ force: true });
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(
      /changed: to C: 300ms–500ms, 20% loss, 10% duplicated, FIFO/,
    );
    await pane.getByRole("button", { name: "Reset to default" }).click();
    await expect(lab.link("n1", "n3")).not.toHaveAccessibleName(/changed/);
    const script = await lab.script();
    for (const line of [
      "latency n1>n3 300ms..500ms",
      "loss n1>n3 20%",
      "duplication n1>n3 10%",
      "order n1>n3 fifo",
    ])
      expect(script).toContain(line);
    const actions = ["latency", "latency", "loss", "duplication", "order", "the reset"];
    for (const _ of actions) {
      const now = await hash();
      await page.keyboard.press("Control+z");
      await expect.poll(hash).not.toBe(now);
    }
    expect(await hash()).toBe(before);
  });

  test("dragging a slider sets its final value once", async ({ page }) => {
    await lab.inspect(lab.link("n1", "n3"));
    const slider = page.getByRole("slider", { name: "Loss rate, slider" }).first();
    await slider.focus();
    await page.keyboard.press("End");
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/100% loss/);
    expect((await lab.script()).match(/loss n1>n3/g)).toHaveLength(1);
  });

  test("the context menu opens with the mouse or the keyboard", async ({ page }) => {
    await lab.node("n5").click({ button: "right" });
    const menu = page.getByRole("menu", { name: "E" });
    await expect(menu.getByRole("menuitem").first()).toBeFocused();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await expect.poll(() => status("n5")).toBe("paused");
    await expect(menu).toBeHidden();

    await lab.node("n5").focus();
    await page.keyboard.press("ContextMenu");
    await menu.getByRole("menuitem", { name: "Resume" }).press("Enter");
    await expect.poll(() => status("n5")).toBe("up");
    await page.keyboard.press("Shift+F10");
    await page.keyboard.press("Escape");
    await expect(menu).toBeHidden();
    await expect(lab.node("n5")).toBeFocused();

    await lab.node("n5").press("ContextMenu");
    await menu.getByRole("menuitem", { name: "Crash" }).click();
    await expect.poll(() => status("n5")).toBe("crashed");
    await lab.node("n5").click({ button: "right" });
    await menu.getByRole("menuitem", { name: "Wipe disk and restart" }).click();
    await expect.poll(() => status("n5")).toBe("up");
    expect(await lab.script()).toContain("restart n5 wiped");
  });

  test("the user can slow a node down, offset a clock, and speed one up", async ({ page }) => {
    await lab.inspect(lab.node("n4"));
    const pane = page.getByRole("region", { name: "Inspector" });
    const set = async (label: string, text: string) => {
      await pane.getByLabel(label, { exact: true }).fill(text);
      await page.keyboard.press("Enter");
    };
    await set("Per event", "80ms");
    await expect(lab.node("n4")).toHaveAccessibleName(/slow/);
    await set("Clock offset", "+250ms");
    await set("Clock rate (1× is accurate)", "1.1");
    const script = await lab.script();
    for (const line of ["slow n4 80ms", "clock n4 +250ms", "drift n4 1.1"])
      expect(script).toContain(line);
    await lab.openPanel("Faults");
    await lab.button("Clear all faults").click();
    await expect(lab.node("n4")).not.toHaveAccessibleName(/slow/);
    await lab.openPanel("Inspector");
    await expect(pane).toContainText("0 µs");
  });

  test("partition presets work on any network", async ({ page }) => {
    await lab.openPanel("Faults");
    const presets = page.getByRole("region", { name: "Partition presets" });
    const split = (name: string) => presets.getByRole("button", { name, exact: true }).click();
    const cut = async () =>
      (
        await page
          .locator("[data-link]")
          .evaluateAll((all) => all.map((one) => one.getAttribute("aria-label") ?? ""))
      ).filter((name) => name.includes("cut"));
    const { nodes, names } = await lab.state();
    const leader = names[nodes.find((node) => node.role === "leader")!.id];
    await split(`Isolate ${leader}`);
    await expect.poll(async () => (await cut()).length).toBe(5);
    await split("Ring topology");
    await expect.poll(async () => (await cut()).join()).not.toContain("Alice");
    await expect.poll(async () => (await cut()).length).toBe(5);
    await split(`${leader} can’t receive`);
    await expect
      .poll(async () => (await cut()).every((name) => new RegExp(`to ${leader} only`).test(name)))
      .toBe(true);
    await split("Split brain");
    await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
    await split(`Bridged by ${leader}`);
    await expect
      .poll(async () => (await cut()).some((name) => new RegExp(`\\b${leader}\\b`).test(name)))
      .toBe(false);
    // The “Pick nodes…” dialog can cut the link between any two nodes.
    await split("Pick nodes…");
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("combobox", { name: /^Nodes/ }).selectOption("n4");
    await dialog.getByLabel("and").selectOption("n5");
    await dialog.getByRole("button", { name: "Cut D–E" }).click();
    await expect.poll(cut).toEqual(["Link D to E, cut"]);
    expect(await lab.script()).toContain("partition");
  });

  test("additional lines split the groups further", async ({ page }) => {
    await lab.drawPartition(["n1", "n2"], ["n3", "n4"]);
    await lab.openPanel("Faults");
    await page.getByRole("switch", { name: "Each line adds another partition" }).click();
    const box = (await lab.canvas.boundingBox())!;
    const [n3, n4] = [await lab.centerOf(lab.node("n3")), await lab.centerOf(lab.node("n4"))];
    const y = (n3.y + n4.y) / 2;
    await page.mouse.move(box.x + 8, y);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2, y, { steps: 6 });
    await page.mouse.move(box.x + box.width - 8, y, { steps: 6 });
    await page.mouse.up();
    await expect(lab.link("n3", "n4")).toHaveAccessibleName(/cut/);
    await expect(lab.link("n1", "n2")).toHaveAccessibleName(/cut/);
    expect((await lab.script()).match(/partition .*\|.*\|.*\|/)).not.toBeNull();
  });

  test("chaos mode records its faults in the script, and all of them can be cleared", async ({
    page,
  }) => {
    await lab.openPanel("Faults");
    const chaos = page.getByRole("group", { name: "Chaos mode" });
    await chaos.getByRole("radio", { name: "High" }).check({ force: true });
    for (let i = 0; i < 4; i++) await page.keyboard.press("]");
    await lab.play();
    await expect
      .poll(async () => (await lab.state()).time, { timeout: 25_000 })
      .toBeGreaterThan(16_000_000);
    await lab.pause();
    const lines = (await lab.script()).split("\n").filter((line) => /^at (?!0s)/.test(line));
    expect(lines.length).toBeGreaterThan(2);
    const then = (await lab.state()).time / 1_000_000;
    const ended = await hash();
    await lab.goTo(9.3);
    await lab.goTo(then);
    expect(await hash()).toBe(ended);
    await lab.button("Clear all faults").click();
    await expect
      .poll(async () => (await lab.state()).nodes.every((node) => node.status === "up"))
      .toBe(true);
    await expect(lab.link("n1", "n3")).not.toHaveAccessibleName(/cut/);
    await expect(chaos.getByRole("radio", { name: "Off" })).toBeChecked();
  });

  test("undo and redo restore exactly the same runs", async ({ page }) => {
    const whole = await hash();
    await page.evaluate(() => window.netsplit.do("crash n3"));
    const crashed = await hash();
    await page.evaluate(() => window.netsplit.do("cut n1-n2; slow n4 50ms"));
    const both = await hash();
    await lab.button(/^Undo cut A-B/).click();
    await expect.poll(hash).toBe(crashed);
    await expect(page.getByText(/^Undone: cut A-B/)).toBeVisible();
    await page.keyboard.press("Control+z");
    await expect.poll(hash).toBe(whole);
    await page.keyboard.press("Control+Shift+z");
    await expect.poll(hash).toBe(crashed);
    await page.keyboard.press("Control+y");
    await expect.poll(hash).toBe(both);
    await lab.moreTools();
    await expect(lab.button("Redo")).toBeDisabled();
  });
});
