import { ArrowLeft } from "lucide-react";
import { useLab, usePage } from "../components/lab-context.ts";
import { nextTheme, themeName } from "../features/header/theme.ts";
import { Check } from "../features/checker/check/Check.tsx";
import { Button } from "../components/Button.tsx";
import { LevelSwitch } from "../features/explain/LevelSwitch.tsx";
import styles from "./CheckPage.module.css";

/** The consistency checker page, where users check histories from their own systems. */
export function CheckPage() {
  const lab = useLab();
  const theme = usePage((page) => page.theme);
  return (
    <>
      <header className={styles.header}>
        <a href={lab.loader.address}>
          <ArrowLeft aria-hidden="true" />
          Netsplit home
        </a>
        <LevelSwitch />
        <Button
          variant="plain"
          aria-label={`Theme: ${themeName(theme)}`}
          onClick={() => lab.appearance.setTheme(nextTheme(theme))}
        >
          {`Theme: ${themeName(theme)}`}
        </Button>
      </header>
      <Check />
    </>
  );
}
