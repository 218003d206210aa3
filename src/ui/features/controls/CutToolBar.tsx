import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./CutToolBar.module.css";
import { OverTcp } from "./OverTcp.tsx";

/** While the canvas is in link-cutting mode, this bar explains the mode and offers a way out. */
export function CutToolBar() {
  const lab = useLab();
  const isCutting = usePage((page) => page.tool === "cut");
  if (!isCutting) return null;
  return (
    <div role="group" aria-label="Cut links" className={styles.bar}>
      <p>Click a link to cut it, or near one end to cut one direction. Drag to cut several.</p>
      <OverTcp />
      <Button small onClick={() => lab.tools.setTool("point")}>
        Done
      </Button>
    </div>
  );
}
