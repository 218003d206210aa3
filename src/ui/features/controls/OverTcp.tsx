import { useLab, usePage } from "../../components/lab-context.ts";
import { Switch } from "../../components/Switch.tsx";

/**
 * The TCP mode switch, which makes cuts and partitions stall messages instead of dropping them. Hidden if the lesson
 * doesn't support stalls, and in the lesson player, where the exercise sets the mode.
 */
export function OverTcp() {
  const lab = useLab();
  const offered = usePage((page) => page.manifest?.stalls === true && page.route.type !== "scenes");
  const overTcp = usePage((page) => page.overTcp);
  if (!offered) return null;
  return (
    <Switch on={overTcp} onChange={(on) => lab.tools.setOverTcp(on)}>
      TCP mode (delay instead of drop)
    </Switch>
  );
}
