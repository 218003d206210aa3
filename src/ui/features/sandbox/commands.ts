import { KINDS, type Kind } from "../../../sandbox/design/kinds.ts";
import type { Designs } from "../../store/designs.ts";
import type { Lab } from "../../store/lab.ts";
import type { PaletteCommand } from "../palette/commands.ts";

/** Returns the commands that edit the design, or none outside the Sandbox. */
export function designCommands(lab: Lab): readonly PaletteCommand[] {
  const { manifest, route, sandboxMode } = lab.page.getState();
  if (!manifest?.design || route.type !== "lesson") return [];
  const command = (
    label: string,
    keywords: string,
    act: (designs: Designs) => unknown,
  ): PaletteCommand => ({
    id: `design ${label}`,
    group: "Design",
    label,
    keywords: [keywords],
    // The palette also opens outside the Sandbox, where it shouldn't load the designs.
    run: () => void import("../../store/designs.ts").then(({ getDesigns }) => act(getDesigns(lab))),
  });
  const mermaid = (direction: "import" | "export") => async () => {
    (await import("./mermaid/importer.ts")).setDirection(direction);
    lab.overlays.setOverlay("mermaid");
  };
  const isBuilding = sandboxMode === "build";
  return [
    ...(Object.keys(KINDS) as Kind[]).map((kind) =>
      command(`Add ${KINDS[kind].label}`, `component ${kind}`, (designs) => designs.add(kind)),
    ),
    {
      ...command(`Switch to ${isBuilding ? "Break" : "Build"}`, "mode", () =>
        lab.sandbox.setMode(isBuilding ? "break" : "build"),
      ),
      aside: "B",
    },
    command("Restart the design", "time zero", (designs) => designs.restart()),
    command("New design", "empty blank", (designs) => designs.startNew()),
    command("Import a Mermaid diagram", "flowchart architecture C4 paste", mermaid("import")),
    command("Export as a Mermaid flowchart", "diagram copy download", mermaid("export")),
    command("Start over", "reset original", (designs) => designs.startOver()),
  ];
}
