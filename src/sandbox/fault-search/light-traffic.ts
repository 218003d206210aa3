import type { Intervention, Script } from "../../sim/intervention.ts";
import { settingsOf, type Design } from "../design/design.ts";

/**
 * Returns a script whose users send a fraction of their traffic and have the same fraction of their stock.
 * @param design - The design that the script's header builds.
 */
export function withLightTraffic(script: Script, design: Design, fraction: number): Script {
  const users = design.components.filter(({ kind }) => kind === "users");
  const set = (name: string, id: "rate" | "stock", full: number): Intervention => ({
    type: "edit",
    line: `set ${name}.${id} ${Math.ceil(full * fraction)}`,
  });
  const scaled = (what: Intervention): Intervention => {
    const [, name, rate] =
      (what.type === "edit" && /^set (\w+)\.rate ([\d.]+)/.exec(what.line)) || [];
    return name === undefined ? what : set(name, "rate", Number(rate));
  };
  return {
    ...script,
    initially: [
      ...(script.initially ?? []),
      ...users.flatMap((one) => {
        const { rate, stock } = settingsOf(one, "users");
        return [set(one.name, "rate", rate), set(one.name, "stock", stock)];
      }),
    ],
    steps: script.steps.map(({ at, what }) => ({ at, what: scaled(what) })),
  };
}
