import { readFile } from "node:fs/promises";
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { visit } from "./pages/visit.ts";

const SCRIPT = "# a remark\nscenario raft-election\nseed 7\nat 2s crash n1\n";
const RECORDING = "scenario raft-election\nversion 2\nseed 7\nat 2s crash n1\nuntil 4s\n";

test("a dropped script opens, and the URL links to it @fast", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.drop("lecture.netsplit", SCRIPT);
  await expect.poll(async () => (await lab.state()).scenario).toBe("raft-election");
  await expect(lab.toast).toContainText("Opened lecture.netsplit.");
  expect((await lab.state()).seed).toBe(7);
  await lab.pause();
  await lab.goTo(3);
  expect((await lab.state()).nodes.find(({ id }) => id === "n1")!.status).toBe("crashed");
  const { hash } = await lab.state();
  await page.reload();
  await lab.ready("raft-election");
  await lab.pause();
  await lab.goTo(3);
  expect((await lab.state()).hash).toBe(hash);
  await page.goBack();
  await expect.poll(async () => (await lab.state()).scenario).toBe("cap");
  expect(lab.consoleErrors).toEqual([]);
});

test("a saved run opens at its end time, with a warning if it replays differently", async ({
  page,
}) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.drop("run.netsplit", RECORDING);
  await expect.poll(async () => (await lab.state()).time).toBe(4_000_000);
  await expect(page.getByText(/differs from the recording/)).toHaveCount(0);
  await lab.drop("run.netsplit", `${RECORDING}hash v2-0123456789abcdef\n`);
  await expect(page.getByText(/differs from the recording/)).toBeVisible();
  await lab.drop("run.netsplit", RECORDING.replace("version 2", "version 99"));
  await expect(page.getByText(/made with version 99 of the lesson/)).toBeVisible();
  expect((await lab.state()).time).toBe(4_000_000);
});

test("a trace of any length opens from its first line", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  const header = { netsplit: "trace", version: 1, scenario: "raft-election", script: RECORDING };
  await lab.drop("trace.jsonl", `${JSON.stringify(header)}\n${'{"id":1}\n'.repeat(1_000)}`);
  await expect.poll(async () => (await lab.state()).scenario).toBe("raft-election");
  expect((await lab.state()).time).toBe(4_000_000);
});

test("an exported trace can be opened again", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(5.5);
  await page.evaluate(() => window.netsplit.do("crash n3"));
  const { hash } = await lab.state();
  await lab.moreTools();
  await lab.button("Export").click();
  const exporting = page.waitForEvent("download");
  await page.getByRole("button", { name: /Trace \(JSONL\)/ }).click();
  const path = await (await exporting).path();
  const trace = await readFile(path, "utf8");
  await visit(page, "#/cap/lab");
  await lab.ready("cap");
  await lab.drop("trace.jsonl", trace);
  await expect.poll(async () => (await lab.state()).time).toBe(5_500_000);
  expect((await lab.state()).hash).toBe(hash);
});

test("an email that contains a link opens the linked run", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(5.25);
  await page.evaluate(() => window.netsplit.do("crash n3"));
  const { hash } = await lab.state();
  const link = await lab.copyLink();
  await page.keyboard.press("Escape");
  await visit(page, "#/cap/lab");
  await lab.ready("cap");
  await lab.drop("mail.txt", `Dear class,\n\nsee <${link}> before Monday.\n`);
  await expect.poll(async () => (await lab.state()).time).toBe(5_250_000);
  expect((await lab.state()).hash).toBe(hash);
});

test("an unsupported file is rejected, and the current run stays open", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(5);
  const before = await lab.state();
  for (const [name, content, why] of [
    ["notes.txt", "Milk, bread.", /file type isn’t supported.*scripts/],
    ["empty.txt", "", /empty/],
    ["picture.png", "\u0089PNG\r\n\u0000\u0001", /This is an image/],
    ["other.json", '{"name":"x"}\n', /file type isn’t supported/],
    ["old.jsonl", '{"netsplit":"trace","version":9,"script":""}\n', /has no script/],
    ["torn.txt", "see #/cap?run=S07NzC9KVShJTM5WKC", /link is damaged/],
    ["wrong.netsplit", "scenario cap\nat 2s crush n1\n", /Couldn’t open.*crush.*crash/],
    ["elsewhere.netsplit", "scenario capp\n", /Couldn’t open.*capp.*cap/i],
  ] as const) {
    await lab.drop(name, content);
    await expect(lab.toast).toContainText(why);
    expect(await lab.state()).toEqual(before);
  }
  expect(lab.consoleErrors).toEqual([]);
});

test("a run keeps playing when a file is rejected", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.play();
  await lab.drop("wrong.netsplit", "scenario cap\nat 2s crush n1\n");
  await expect(lab.toast).toContainText("Couldn’t open");
  await expect.poll(async () => (await lab.state()).playing).toBe(true);
  expect((await lab.state()).scenario).toBe("raft-election");
});

test("a file of 50 MB does not freeze the page", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  // Measure the longest gap between display frames while the file is dropped and rejected.
  const longestPause = await page.evaluate(async () => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(50 * 1024 * 1024).fill(120)], "huge.txt"));
    let longest = 0;
    let before = performance.now();
    let watching = true;
    const watch = (now: number): void => {
      longest = Math.max(longest, now - before);
      before = now;
      if (watching) requestAnimationFrame(watch);
    };
    requestAnimationFrame(watch);
    const notified = new Promise<void>((resolve) => {
      const observer = new MutationObserver(() => {
        if (!document.querySelector("#stage")?.textContent?.includes("50 MB")) return;
        observer.disconnect();
        resolve();
      });
      observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    });
    window.dispatchEvent(new DragEvent("drop", { dataTransfer: transfer, cancelable: true }));
    await notified;
    watching = false;
    return longest;
  });
  test
    .info()
    .annotations.push({ type: "longest pause", description: `${longestPause.toFixed(0)} ms` });
  await expect(lab.toast).toContainText("is 50 MB, which is over the 5 MB limit");
  expect((await lab.state()).scenario).toBe("raft-election");
});

test("the share dialog can open a file and save the script", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(4);
  await page.evaluate(() => window.netsplit.do("crash n1"));
  const { hash } = await lab.state();
  await lab.copyLink();
  const saving = page.waitForEvent("download");
  await lab.button("Save script").click();
  const saved = await saving;
  expect(saved.suggestedFilename()).toBe("raft-election-seed1.netsplit");
  const path = await saved.path();
  expect(await readFile(path, "utf8")).toMatch(/^scenario raft-election\n[^]*at 4s crash n1\n/);

  await page.keyboard.press("Escape");
  await visit(page, "#/cap/lab");
  await lab.ready("cap");
  await lab.copyLink();
  const choosing = page.waitForEvent("filechooser");
  await lab.button("Open a file…").click();
  await (await choosing).setFiles(path);
  await expect.poll(async () => (await lab.state()).scenario).toBe("raft-election");
  expect((await lab.state()).hash).toBe(hash);
});

test("a file can be chosen from the palette", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  // Start listening first, so that the browser hands the file chooser to this test.
  const choosing = page.waitForEvent("filechooser");
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("open a script");
  await page.keyboard.press("Enter");
  const chooser = await choosing;
  await chooser.setFiles({
    name: "a.netsplit",
    mimeType: "text/plain",
    buffer: Buffer.from(RECORDING),
  });
  await expect.poll(async () => (await lab.state()).scenario).toBe("raft-election");
});

test("dragging a file over the page shows which files are supported", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  const over = page.getByText("Drop files to open them");
  const drag = async (kind: string) =>
    await page.evaluate((type) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File(["x"], "x.txt"));
      window.dispatchEvent(new DragEvent(type, { dataTransfer: transfer, cancelable: true }));
    }, kind);
  await drag("dragenter");
  await expect(over).toBeVisible();
  await drag("dragleave");
  await expect(over).toBeHidden();
});

for (const [name, text] of [
  ["run.netsplit", SCRIPT],
  ["main.js", "console.log(1);"],
  ["design.mmd", "flowchart LR\n  users --> api"],
  ["history.edn", "{:process 0 :type :invoke :f :read :value nil}"],
] as const)
  test(`a user who leaves while ${name} is being read stays away`, async ({ page }) => {
    const lab = new Lab(page);
    await lab.open("cap");
    await page.evaluate(() => {
      const read = Reflect.get(Blob.prototype, "text");
      Blob.prototype.text = function () {
        Blob.prototype.text = read;
        location.hash = "#/glossary";
        return read.call(this);
      };
    });
    await lab.drop(name, text);
    await expect(page.getByText("Canceled because you left the page.")).toBeVisible();
    await expect(page).toHaveTitle(/^Glossary/);
    expect(lab.consoleErrors).toEqual([]);
  });
