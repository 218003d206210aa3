import { Link2 } from "lucide-react";
import { Button } from "../../components/Button.tsx";
import { useLab } from "../../components/lab-context.ts";
import { shareRun } from "../files/share.ts";

/** Shares the open run. A phone's header has room only for an icon. */
export function ShareButton({ phone }: { readonly phone: boolean }) {
  const lab = useLab();
  return (
    <Button variant="plain" aria-haspopup="dialog" aria-label="Share" onClick={() => shareRun(lab)}>
      {phone ? <Link2 aria-hidden="true" /> : "Share"}
    </Button>
  );
}
