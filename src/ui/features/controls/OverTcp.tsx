import { useLab, usePage } from "../../components/lab-context.ts";
import { Switch } from "../../components/Switch.tsx";

/**
 * The TCP mode switch. In TCP mode, cuts and partitions delay messages instead of dropping them. The switch appears
 * only in the lab, and only if the lesson supports this mode.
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
