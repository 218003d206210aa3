import { Button } from "../../../components/Button.tsx";
import { useLab } from "../../../components/lab-context.ts";

export function MermaidButton() {
  const lab = useLab();
  return (
    <Button
      variant="plain"
      aria-haspopup="dialog"
      title="Import or export a Mermaid diagram"
      onClick={() => lab.overlays.setOverlay("mermaid")}
    >
      Mermaid
    </Button>
  );
}
