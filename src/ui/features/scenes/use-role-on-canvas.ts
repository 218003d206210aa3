import { useEffect } from "react";
import type { Decision } from "../../../lessons/catalog/lesson-scenes.ts";
import { useLab } from "../../components/lab-context.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/**
 * Connects a role-play to the canvas. The node `you` gets a tag, and a click on a node that is one of the choices makes
 * that choice. `decision` is undefined once the role-play is solved.
 */
export function useRoleOnCanvas(you: string | undefined, decision: Decision | undefined): void {
  const lab = useLab();
  const player = useLessonPlayer();
  useEffect(() => {
    if (!decision) return;
    return lab.page.subscribe(({ selected }, before) => {
      if (selected === before.selected || selected?.type !== "node") return;
      const choice = decision.choices.findIndex(({ text }) => text === selected.id);
      if (choice < 0 || !player.role?.isAsking) return;
      lab.page.setState({ selected: null });
      void player.role.choose(choice);
    });
  }, [lab, player, decision]);
  useEffect(() => {
    // The canvas owns the nodes' buttons and replaces them freely, so a style rule is the way to reach one.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`[data-node="${CSS.escape(you ?? "")}"] { --tag: "You"; }`);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== sheet);
    };
  }, [you]);
}
