/** Keeps docs/sandbox-settings.md in step with the tables of settings. Run Vitest with `--update` to rewrite it. */
import { expect, test } from "vitest";
import { describeRange } from "../../sim/parameter-range.ts";
import { KINDS, NETWORK } from "./kinds.ts";
import type { SettingTable } from "./settings.ts";
import { wireDefaults } from "./wires.ts";

function section(title: string, introduction: string, table: SettingTable): string {
  const items = Object.entries(table).map(([id, setting]) => {
    const { label, help, values, range, atStart } = setting;
    const words = values.filter(({ value }) => !range || setting.read(value) === Infinity);
    const accepted = [
      ...(range ? [describeRange(range)] : []),
      ...words.map(
        (word) => `\`${word.value}\`${word.label === word.value ? "" : ` (${word.label})`}`,
      ),
    ];
    const when = atStart ? " It can't change during a run." : "";
    return `- \`${id}=${values[0]!.value}\`: ${label}. ${help} Takes ${accepted.join(" or ")}.${when}`;
  });
  return `## ${title}\n\n${introduction}\n\n${items.join("\n")}\n`;
}

test("the reference lists every setting", async () => {
  const sections = [
    "# Sandbox settings\n\nThese are the settings of [Sandbox](sandbox.md) designs, each with its default. This page is generated from `src/sandbox/design/kinds.ts` and `src/sandbox/design/wires.ts`.\n",
    ...Object.entries(KINDS).map(([kind, { label, help, cost, settings }]) =>
      section(
        `${label} (\`${kind}\`)`,
        cost > 0 ? `${help} Cost per node and hour: ${cost}.` : help,
        settings,
      ),
    ),
    section(
      "Wires",
      "A wire accepts only the settings that have an effect between its two components. The default timeout is 3s from users, 1s from a service, 200ms to a cache or a registry, and 2s otherwise. A service's wire to a queue or a log defaults to `on=write`.",
      wireDefaults("service", "service"),
    ),
    section("Network", "Write these as `set network.latency 1ms`.", NETWORK),
  ];
  await expect(sections.join("\n")).toMatchFileSnapshot("../../../docs/sandbox-settings.md");
});
