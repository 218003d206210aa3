import { useLab, usePage } from "../../components/lab-context.ts";
import { Switch } from "../../components/Switch.tsx";

/** Whether cuts and partitions are stalls; nothing in a lesson that offers none, or where a turn decides it. */
export function OverTcp() {
  const lab = useLab();
  const offered = usePage((page) => page.manifest?.stalls === true && page.place.type !== "scenes");
  const overTcp = usePage((page) => page.overTcp);
  if (!offered) return null;
  return (
    <Switch on={overTcp} onChange={(on) => lab.tools.setOverTcp(on)}>
      TCP mode (delay instead of drop)
    </Switch>
  );
}
